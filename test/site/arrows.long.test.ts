/** From an arrow to its rule and back, and the marks on zoospec's own steps. */
import { readFileSync } from 'node:fs'
import { sitePages } from '../../src/site/site-pages.js'
import { readerTests } from './reader.js'

const test = readerTests()
const read = (name: string): string => readFileSync(`dist/site/${name}`, 'utf8')

/** Runs in the page: clicks each part of each drawing, and each rule that it offers. Returns the rules, and the addresses to which the browser would go. */
const clickAll = `(() => {
  let address
  const stay = (event) => {
    address = event.destination.url.replace(/^.*\\//, '')
    event.preventDefault()
  }
  navigation.addEventListener('navigate', stay)
  // Each dialog would lay out the entire page again, so it stays outside.
  let choice
  document.body.appendChild = (dialog) => ((choice = dialog), { showModal() {} })
  for (const fold of document.querySelectorAll('details')) fold.open = true
  const parts = [...document.querySelectorAll('svg [data-cites]')].filter((part) => part.closest('svg').clientWidth > 0)
  return parts.flatMap((part) => {
    address = ''
    choice = undefined
    part.dispatchEvent(new MouseEvent('click', { bubbles: true }))
    const addresses = [...(choice?.querySelectorAll('a') ?? [])].map((link) => link.href.replace(/^.*\\//, ''))
    return [...new Set(part.dataset.cites.match(/[A-Z]+-\\d+[a-z]?/g))].map((id, at) => [id, addresses[at] ?? address])
  })
})()`

test('each arrow of each page leads to each of its rules and clauses', async (t, { page, go }) => {
  t.timeout(600_000)
  const pages = new Map(
    ['index.html', ...sitePages.map(({ name }) => name)].map((name) => [name, read(name)]),
  )
  const addresses = new Map(
    [...pages].flatMap(([name, html]) =>
      [...html.matchAll(/<(?:section class="rule"|div class="clause") id="([^"]+)"/g)].map(([, id]) => [
        id!,
        `${name}#${id!}`,
      ]),
    ),
  )
  for (const [name, html] of pages) {
    if (!html.includes('data-cites')) continue
    await go(name)
    const clicks = await page.evaluate<readonly (readonly [string, string])[]>(clickAll)
    t.true(clicks.length > 0, name)
    t.deepEqual(clicks.filter(([id, address]) => addresses.get(id) !== address).slice(0, 3), [], name)
  }
})

test('an arrow of several transitions leads to the rule that they share, also by keyboard', async (t, {
  page,
  go,
}) => {
  for (const [name, rule] of [
    ['a change: one event', 'WATCHER-36'],
    ['a read sets a watch', 'WATCHER-20'],
  ] as const) {
    await go('diagrams.html')
    await page.getByRole('link', { name: new RegExp(`^${name.replaceAll(' ', ' ?')}`) }).press('Enter')
    await t.notThrowsAsync(page.waitForURL(`**/watcher.html#${rule}`))
  }
})

test('an arrow with several rules offers each with its text', async (t, { page, go }) => {
  await go('watcher.html')
  await page.getByRole('link', { name: /^reconnect, ?changed/ }).click()
  await page
    .getByRole('dialog')
    .getByRole('link', { name: /^WATCHER-63: .*child watch/ })
    .click()
  t.regex(page.url(), /#WATCHER-63$/)
  t.is(await page.locator('dialog[open]').count(), 0)
})

test('a rule opens its simplest picture, also one of another chapter', async (t, { page, go }) => {
  await go('session.html')
  await page.locator('#SESSION-46 .to-drawing').click()
  await page.locator('dialog .overview .is-marked').first().waitFor()
  await go('reconfiguration.html?drawing#RECONFIGURATION-47b')
  await page.locator('dialog .is-marked text', { hasText: 'a quorum has' }).click()
  await page.locator('.cited a', { hasText: 'BROADCAST-21' }).click()
  await t.notThrowsAsync(page.waitForURL(/broadcast\.html#BROADCAST-21$/))
})

test('Run and the search mark a repair', async (t, { page, go }) => {
  await go('run.html#poster=leader-and-follower&start=serving&path=follower-GIVE_UP.leader-CLOSED')
  t.regex(
    await page.locator('.last-step .apache-mark').innerText(),
    /zoospec’s repair\. Apache's leader still counts/,
  )
  await page.locator('.search input').fill('BROADCAST-41b')
  t.regex(await page.locator('.found a').first().innerText(), /zoospec’s repair/)
})

test('a click beside a thin arrow, or into a gap of a dashed one, still reaches it', async (t, {
  page,
  go,
}) => {
  await go('election.html')
  await page.locator('.is-wide .errors > path').first().scrollIntoViewIfNeeded()
  const { x, y, id } = await page.evaluate<{ x: number; y: number; id: string }>(`(() => {
    const path = document.querySelector('.is-wide .errors > path')
    const [a, b] = [30, 31].map((at) => path.getPointAtLength(at).matrixTransform(path.getScreenCTM()))
    return { x: a.x + 5 * (b.y - a.y), y: a.y - 5 * (b.x - a.x), id: path.parentNode.dataset.cites }
  })()`)
  await page.mouse.click(x, y)
  await t.notThrowsAsync(page.waitForURL(`**#${id}`, { timeout: 5000 }))
})
