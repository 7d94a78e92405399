/** The explorer, the elections and the traces, used by clicks and keys. */
import { readFileSync } from 'node:fs'
import { readScenario } from '../../src/check/files/counterexample-scenario.js'
import { variantModules } from '../../src/site/io/variant-modules.js'
import { readerTests } from './reader.js'

const throwing = variantModules('test/site/throwing-variant.ts')
/** As `zoospec check --out` writes it: the variant is named from the counterexample's folder. */
const found = readFileSync('docs/bugs/zookeeper-4643.txt', 'utf8').replace(
  /^variant .*$/m,
  'variant ../throwing-variant.ts',
)
const readerTest = readerTests((path) => (path === 'opened/found.txt' ? found : throwing(path)))

readerTest(
  'a counterexample is walked by its arrow keys, and says what it breaks',
  async (t, { go, page, complaints }) => {
    const { steps, violation } = readScenario(readFileSync('docs/bugs/zookeeper-4643.txt', 'utf8'), '4643')
    await go('explorer.html#file=zookeeper-4643.txt')
    t.is(await page.locator('[aria-label=State] h2').innerText().then(firstLine), 'At the start')
    await go(`explorer.html#file=zookeeper-4643.txt&at=${steps.length}`)
    t.true((await page.locator('.violation').innerText()).includes(violation.rule))
    await page.keyboard.press('ArrowLeft')
    t.is(
      await page.locator('[aria-label=State] h2').innerText().then(firstLine),
      `After step ${steps.length - 1} of ${steps.length}`,
    )
    t.regex(await page.locator('.violation').innerText(), new RegExp(`^violated after step ${steps.length}:`))
    await page.getByLabel('compare with the spec').check()
    t.regex(await page.locator('.remark').innerText(), new RegExp(`but not step ${steps.length}`))
    t.deepEqual(complaints(), [])
  },
)

readerTest(
  'a counterexample’s diagram is on the first screen, with its lit state',
  async (t, { go, page }) => {
    await page.setViewportSize({ width: 1280, height: 720 })
    for (const at of [0, 999]) {
      await go(`explorer.html#file=zookeeper-4643.txt&at=${at}`)
      const lit = (await page.locator('.is-current').boundingBox())!
      const frame = (await page.locator('.lit > div').boundingBox())!
      t.true(lit.y >= frame.y && lit.y + lit.height <= Math.min(720, frame.y + frame.height), `step ${at}`)
    }
  },
)

readerTest('the page checks a variant, and shows what it finds', async (t, { go, page, complaints }) => {
  await go('explorer.html#variant=zookeeper-4685')
  await page.getByRole('button', { name: 'Check every state' }).click()
  await page.locator('.violation').waitFor({ timeout: 60_000 })
  t.regex(await page.locator('.verdict').innerText(), /^violated: ensemble with /)
  t.regex(await page.locator('.violation').innerText(), /BROADCAST-/)
  t.deepEqual(complaints(), [])
})

readerTest('bounds say in the page what they mean, on a phone too', async (t, { go, page, barriers }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await go('explorer.html#model=ensemble')
  await page.getByText('bounds', { exact: true }).click()
  const crashes = page.getByLabel('crashes', { exact: true })
  const about = page.locator(`#${await crashes.getAttribute('aria-describedby')}`)
  t.is(await about.innerText(), 'crashes; a crashed server may restart')
  const { x, width } = (await about.boundingBox())!
  t.true(x > 0 && x + width < 390)
  t.deepEqual(await barriers(), [])
})

readerTest('steps that are clicked are in the address, which restores them', async (t, reader) => {
  const { go, page } = reader
  await go('explorer.html#model=ensemble')
  for (let step = 0; step < 4; step++) await page.locator('.allowed button').first().click()
  const path = await page.locator('.path').innerText()
  await page.goBack()
  await page.locator('.path li[value]').nth(3).waitFor({ state: 'detached' })
  t.is(await page.locator('.path li[value]').count(), 3)
  await page.goForward()
  await page.locator('.path li[value]').nth(3).waitFor()
  await reader.reopen()
  await page.locator('.path li[value]').last().waitFor()
  t.is(await page.locator('.path').innerText(), path)
  t.is(await page.locator('.path li[value]').count(), 4)
})

readerTest('the address has a step as soon as the page shows it', async (t, { go, page }) => {
  await go('explorer.html#model=ensemble&path=0.0')
  const address = await page.evaluate<string>(`new Promise((resolve) => {
    const whenShown = new MutationObserver(() => resolve(location.hash))
    whenShown.observe(document.querySelector('.path'), { childList: true, subtree: true })
    document.querySelector('.allowed button').click()
  })`)
  t.regex(address, /path=0\.0\.0$/)
})

readerTest('who skips to the content with a key keeps the path', async (t, { go, page }) => {
  await go('explorer.html#model=ensemble&path=0.0.0')
  await page.locator('.skip').focus()
  await page.keyboard.press('Enter')
  t.is(await page.evaluate('document.activeElement.id'), 'main')
  t.regex(page.url(), /path=0\.0\.0$/)
})

readerTest('a path is taken up to its first step that there is not', async (t, { go, page }) => {
  await go('explorer.html#model=ensemble&path=0.999.0')
  t.is(await page.locator('.path li[value]').count(), 1)
})

readerTest('who reads how servers agree can watch a write being committed', async (t, reader) => {
  const { go, page, complaints } = reader
  await go('how-servers-agree.html')
  await page.getByRole('link', { name: 'Step through the first write' }).click()
  const now = page.locator('[aria-label=State] h2')
  await now.waitFor()
  t.is(await now.innerText().then(firstLine), 'At the start')
  // While the servers only get going their steps are folded, but not for who is among them.
  for (let step = 0; step < 2; step++) await page.keyboard.press('ArrowRight')
  t.regex(await page.locator('.path [aria-current]').innerText(), /takes FOLLOWERINFO/)
  for (let step = 2; step < 20; step++) await page.keyboard.press('ArrowRight')
  t.is(await now.innerText().then(firstLine), 'After step 20 of 20')
  t.regex(await page.locator('.step').innerText(), /takes COMMIT/)
  t.is(await page.locator('.remark').count(), 0)
  t.deepEqual(complaints(), [])
})

readerTest('a file that is not there is said', async (t, { go, page }) => {
  await go('explorer.html#file=nowhere.txt')
  t.regex(await page.locator('.remark').innerText(), /nowhere\.txt: no such file/)
})

readerTest("a counterexample is walked on somebody's own variant", async (t, { go, page, complaints }) => {
  await go('explorer.html#file=found.txt&variant=test/site/throwing-variant.ts')
  t.is(await page.getByLabel('variant').inputValue(), 'test/site/throwing-variant.ts')
  t.regex(await page.locator('.violation').innerText(), /^failed after step \d+:[^]*not today/)
  t.deepEqual(complaints(), [])
})

readerTest('a variant that the model does not show is said', async (t, { go, page }) => {
  await go('explorer.html#model=tree&variant=zookeeper-4643')
  t.regex(await page.locator('.remark').innerText(), /changes no machine of the model tree/)
})

readerTest(
  'invalid bounds and steps in an address are left out, and an unknown model is refused',
  async (t, { go, page, complaints }) => {
    await go('explorer.html#servers=-4&path=9999.x.1&at=77')
    t.is(await page.getByLabel('model').inputValue(), 'ensemble')
    await go('explorer.html#model=nothing')
    t.regex(await page.locator('.remark').innerText(), /no model nothing/)
    t.deepEqual(complaints(), [])
  },
)

readerTest('a variant whose function throws is checked, and the step shown that fails', async (t, reader) => {
  const { go, page, complaints } = reader
  await go('explorer.html#variant=test/site/throwing-variant.ts')
  await page.getByRole('button', { name: 'Check every state' }).click()
  await page.locator('.allowed .broken').first().waitFor()
  t.regex(
    await page.locator('.allowed .broken').first().innerText(),
    /PROPOSAL in broadcast: Error: not today/,
  )
  t.deepEqual(complaints(), [])
})

readerTest('a path that is saved is a scenario', async (t, { go, page }) => {
  await go('explorer.html#model=ensemble')
  await page.locator('.allowed button').first().click()
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Save' }).click(),
  ])
  t.is(readScenario(readFileSync(await download.path(), 'utf8'), 'saved').steps.length, 1)
})

readerTest(
  'the worked examples of the election end as the rules say',
  async (t, { go, page, complaints }) => {
    await go('explorer.html?tab=play-election')
    await page.getByRole('button', { name: 'Two of three' }).click()
    await page.getByRole('button', { name: 'To the end' }).click()
    t.is(await leaderOn(page), '2 leading (2, 0)')
    await page.getByRole('button', { name: 'Five servers' }).click()
    await page.getByRole('button', { name: 'To the end' }).click()
    t.is(await leaderOn(page), '3 leading (3, 9)')
    await page.getByLabel('zxid of server 5').fill('7')
    await page.getByLabel('zxid of server 5').blur()
    for (const server of [3, 4, 5]) await page.getByRole('button', { name: `Start ${server}` }).click()
    await page.getByRole('button', { name: 'To the end' }).click()
    t.is(await leaderOn(page), '3 leading (3, 9)')
    t.deepEqual(complaints(), [])
  },
)

readerTest('zxids are given as ZooKeeper writes them, and votes name them so', async (t, { go, page }) => {
  await go('explorer.html?tab=play-election')
  const has = async (server: number, zxid: string) => {
    const field = page.getByLabel(`zxid of server ${server}`)
    await field.fill(zxid)
    await field.blur()
    return field.inputValue()
  }
  t.is(await has(1, '0x200000009'), '0x200000009')
  t.is(await has(2, '2, 8'), '0x200000008')
  t.is(await has(3, '99999999999999999999'), '99999999999999999999')
  t.is(await page.locator('.zxid:invalid').count(), 1)
  t.regex(page.url(), /zxids=0x200000009\.0x200000008\.0$/)
  for (const server of [1, 2]) await page.getByRole('button', { name: `Start ${server}` }).click()
  await page.getByRole('button', { name: 'To the end' }).click()
  t.is(await leaderOn(page), '1 leading (1, 0x200000009)')
  // A server in a later epoch is the better leader, whatever its zxid (ELECTION-13).
  await page.getByLabel('epoch of server 2').fill('3')
  await page.getByLabel('epoch of server 2').blur()
  for (const server of [1, 2]) await page.getByRole('button', { name: `Start ${server}` }).click()
  await page.getByRole('button', { name: 'To the end' }).click()
  t.is(await leaderOn(page), '2 leading (2, 0x200000008, epoch 3)')
})

readerTest('a shared election opens at its end, and continues from any step', async (t, { go, page }) => {
  await go('explorer.html?tab=play-election#zxids=9.0x200000008%3A3.0&path=0.2.2.3.0.0')
  t.is(await leaderOn(page), '2 leading (2, 0x200000008, epoch 3)')
  await page.getByRole('button', { name: '← Back' }).click()
  const table = (await page.locator('.candidates').boundingBox())!
  t.true(table.x + table.width < (await page.locator('.allowed').boundingBox())!.x)
  await page.locator('.allowed').getByRole('button', { name: 'server 1: it crashes' }).click()
  await page.waitForURL(/path=0\.2\.2\.3\.0\.1$/)
  await page.goBack()
  await page.waitForURL(/&at=5$/)
  await page.goBack()
  t.is(await leaderOn(page), '2 leading (2, 0x200000008, epoch 3)')
})

readerTest(
  'a trace shows its sessions, and the event that breaks a rule',
  async (t, { go, page, complaints }) => {
    await go('explorer.html?tab=play-trace')
    await page.getByRole('link', { name: 'an example' }).click()
    await page.locator('.violation').waitFor()
    t.regex(await page.locator('.violation').innerText(), /breaks TREE-59/)
    t.is(await page.locator('.violation tbody').innerText(), 'stat.version\t2\t1')
    t.regex(await page.locator('tr.broken').innerText(), /setData|reply/)
    t.true((await page.locator('.part h3').allInnerTexts()).includes('connection 1'))
    await page.keyboard.press('ArrowLeft')
    t.is(await page.locator('tr.broken[aria-current]').count(), 0)
    t.deepEqual(complaints(), [])
  },
)

const firstLine = (text: string): string => text.split('\n')[0]!.trim()

async function leaderOn(page: Parameters<Parameters<typeof readerTest>[1]>[1]['page']): Promise<string> {
  const row = page.locator('tr', { has: page.locator('.leading') })
  const cells = await row.locator('th, td').allInnerTexts()
  return [cells[0], cells[3], cells[4]].join(' ')
}

readerTest('the first click after editing a zxid starts its server', async (t, { go, page }) => {
  await go('explorer.html?tab=play-election')
  await page.getByLabel('zxid of server 1').fill('7')
  await page.getByRole('button', { name: 'Start 2' }).click()
  t.is(await page.getByRole('button', { name: 'Crash 2' }).count(), 1)
})
