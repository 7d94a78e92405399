/** The animation on the first page, used by clicks and keys. */
import { pathToFileURL } from 'node:url'
import type { Page } from 'playwright-core'
import { chapters } from '../../src/site/animation/chapters/index.js'
import { type Reader, readerTests } from './reader.js'

const readerTest = readerTests()
/** Opens the page, and waits for the animation to be drawn. */
async function watch({ go, page }: Reader, address: string): Promise<void> {
  await go(`index.html#${address}`)
  await page.locator('.stage').waitFor()
}
const play = (page: Page) => page.locator('.play')
const step = (page: Page) => page.locator('.film .step').innerText()
/** A server's button is drawn: the keyboard reaches it as well as the mouse. */
const server = (page: Page, sid: number) => page.getByRole('button', { name: `Server ${sid}:` })

readerTest(
  'the first page opens in the middle of a write, which plays unless motion is reduced',
  async (t, reader) => {
    const { page } = reader
    await page.setViewportSize({ width: 390, height: 664 })
    for (const [reducedMotion, button] of [
      ['no-preference', 'Pause'],
      ['reduce', 'Play'],
    ] as const) {
      await page.emulateMedia({ reducedMotion })
      await watch(reader, '')
      t.is(await play(page).innerText(), button)
      t.true(await page.getByRole('button', { name: 'Server 3: leads' }).isVisible())
      t.is(await page.evaluate<number>('scrollY'), 0)
    }
    t.is(await page.getByRole('button', { name: 'Message PROPOSAL' }).count(), 2)
  },
)

readerTest('the first screen says what zoospec is; legend and chapters appear on use', async (t, reader) => {
  const { page } = reader
  await watch(reader, '')
  t.true((await page.getByText('zoospec is its executable specification').boundingBox())!.y < 300)
  t.is(await page.locator(':is(.chapters, .legend, .logs):visible').count(), 0)
  await play(page).click()
  await page.locator('.legend').first().waitFor()
  await page.getByRole('link', { name: 'Explain it to me' }).click()
  await page.locator('.chapters').waitFor()
})

/** Runs in the page: whether the screen shows an element's top and bottom, with nothing over them. */
const isUncovered = (
  selector: string,
): string => `[...document.querySelectorAll('${selector}')].map((each) => {
  const { x, width, top, bottom } = each.getBoundingClientRect()
  return [top + 2, bottom - 2].every((y) => each.contains(document.elementFromPoint(x + width / 2, y)))
})`

readerTest('a chosen chapter leaves the list and the film’s buttons on the screen', async (t, reader) => {
  const { page } = reader
  await page.setViewportSize({ width: 1366, height: 768 })
  await watch(reader, '')
  await page.getByRole('link', { name: 'Explain it to me' }).click()
  await page.locator('.chapters').waitFor()
  t.deepEqual(await page.evaluate(isUncovered('.chapters, .play')), [true, true])
})

readerTest(
  'a link to any chapter leaves the list and the film’s buttons on the screen',
  async (t, { go, page }) => {
    await page.setViewportSize({ width: 1366, height: 768 })
    for (const { id } of chapters) {
      await go(`index.html#chapter=${id}`)
      await page.locator('.chapters').waitFor()
      t.deepEqual(await page.evaluate(isUncovered('.chapters, .play')), [true, true], id)
    }
  },
)

readerTest(
  'on a phone, the first page offers Run, and the caption is below the servers',
  async (t, reader) => {
    const { page } = reader
    await page.setViewportSize({ width: 390, height: 664 })
    await page.emulateMedia({ reducedMotion: 'reduce' })
    await watch(reader, '')
    t.deepEqual(await page.evaluate(isUncovered('.doors [href="run.html"]')), [true])
    const stage = (await page.locator('.stage').boundingBox())!
    t.true((await page.locator('.film .step').boundingBox())!.y >= stage.y + stage.height)
    await watch(reader, 'chapter=leader-fails&at=0.5')
    t.deepEqual(await page.evaluate(isUncovered('.stage-box, .film .step, .play')), [true, true, true])
  },
)

readerTest('a scene plays, stops at its end, and leads to the next one', async (t, reader) => {
  const { page, complaints } = reader
  await watch(reader, 'chapter=write')
  await page.getByLabel('Speed').selectOption('4')
  await page.keyboard.press('Space')
  t.is(await play(page).innerText(), 'Pause')
  await page.getByRole('button', { name: /^Next: / }).waitFor()
  t.regex(await step(page), /^Servers 1 and 2 apply the committed write/)
  t.is(await page.locator('.told h2').innerText(), 'A client writes')
  await page.getByRole('button', { name: /^Next: / }).click()
  t.is(await page.locator('.told h2').innerText(), 'A write with one server down')
  await page.getByRole('button', { name: 'Next chapter: The leader fails' }).click()
  t.is(await page.locator('.chapters [aria-current]').innerText(), '3 The leader fails')
  t.deepEqual(complaints(), [])
})

readerTest('the arrow keys go through the steps, and the address has the moment', async (t, reader) => {
  const { page } = reader
  await watch(reader, 'chapter=watch')
  for (let key = 0; key < 3; key++) await page.keyboard.press('ArrowRight')
  const third = await step(page)
  t.not(third, '')
  await page.keyboard.press('ArrowRight')
  t.not(await step(page), third)
  await page.keyboard.press('ArrowLeft')
  t.is(await step(page), third)
  await reader.reopen()
  await page.locator('.stage').waitFor()
  t.is(await step(page), third)
})

readerTest('the arrow keys work when a chapter is chosen again', async (t, reader) => {
  const { page } = reader
  await watch(reader, 'chapter=write&at=3')
  await page.getByRole('button', { name: '2 A write' }).click()
  await page.keyboard.press('ArrowRight')
  t.regex(await step(page), /^A client asks server 1/)
})

readerTest(
  'a server is crashed, and the others elect a leader, whoever opens the address',
  async (t, reader) => {
    const { page, complaints } = reader
    await watch(reader, 'chapter=write')
    await server(page, 3).press('Enter')
    await page.getByRole('button', { name: 'Crash', exact: true }).click()
    t.is(await page.locator('.told h2').innerText(), 'Your own animation')
    await page.getByLabel('Speed').selectOption('4')
    await page.getByRole('button', { name: 'Server 2: leads epoch 2' }).waitFor()
    await play(page).click()
    await reader.reopen()
    t.true(await page.getByRole('button', { name: 'Server 2: leads epoch 2' }).isVisible())
    await page.getByRole('button', { name: 'Back to the chapter' }).click()
    t.true(await server(page, 3).isVisible())
    t.is(await page.locator('.told h2').innerText(), 'A client writes')
    t.deepEqual(complaints(), [])
  },
)

readerTest('an address shows a message that its sender holds back', async (t, reader) => {
  const { page } = reader
  await watch(reader, 'chapter=write&at=1')
  await page.getByRole('button', { name: 'Message REQUEST 1' }).press('Enter')
  t.regex(
    await page.locator('.details').innerText(),
    /from server 1 to server 3[^]*A client asks me for this write/,
  )
  await page.getByRole('button', { name: 'Hold it back' }).click()
  const held = page.getByRole('button', { name: 'Message REQUEST 1, held back' })
  await held.waitFor()
  await reader.reopen()
  await held.waitFor()
  t.true(await held.isVisible())
})

readerTest('a lost write is named on the stage, and keeps its column in the table', async (t, reader) => {
  const { page } = reader
  await watch(reader, 'chapter=lost-write&at=999')
  t.is(await page.locator('.stage .table .title').textContent(), 'committed; lost: 2')
  t.deepEqual(await page.locator('.logs tr:last-child td').allInnerTexts(), ['✓', '✓ but lost'])
})

readerTest('a link is cut while the film plays', async (t, reader) => {
  const { page } = reader
  await watch(reader, 'chapter=write&at=1&plays=yes')
  await page.getByRole('button', { name: 'Cut the link between servers 1 and 3' }).press('Enter')
  await page.getByRole('button', { name: 'Restore the link between servers 1 and 3' }).waitFor()
  t.is(await play(page).innerText(), 'Pause')
})

readerTest('on a phone, the buttons of a server are on the screen', async (t, reader) => {
  const { page } = reader
  await page.setViewportSize({ width: 390, height: 664 })
  await watch(reader, 'chapter=leader-fails&at=0.5')
  const circles = await page.locator('.server .body').evaluateAll((all) =>
    all.map((each) => {
      const { x, y, width } = each.getBoundingClientRect()
      return { x, y, width }
    }),
  )
  t.is(circles.length, 5)
  for (const [at, a] of circles.entries())
    for (const b of circles.slice(at + 1)) t.true(Math.hypot(a.x - b.x, a.y - b.y) > a.width * 1.5)
  await server(page, 4).click()
  const box = (await page.getByRole('button', { name: 'Crash', exact: true }).boundingBox())!
  t.true(box.y > 0 && box.y + box.height <= 664)
  const chosen = (await page.locator('.server.is-selected .body').boundingBox())!
  t.true(chosen.y > 0 && chosen.y + chosen.height < box.y)
})

readerTest('on a phone, a long message stays within the picture', async (t, reader) => {
  const { page } = reader
  await page.setViewportSize({ width: 390, height: 664 })
  await watch(reader, 'chapter=two-holders&at=999')
  const message = await page.getByRole('button', { name: 'Message the session has ended' }).boundingBox()
  t.true(message!.x >= (await page.locator('.stage').boundingBox())!.x)
})

readerTest('a leader that is cut off goes on looking, and the page goes on, too', async (t, reader) => {
  const { page } = reader
  await watch(reader, 'chapter=write')
  await page.getByRole('button', { name: 'Cut the link between servers 1 and 3' }).press('Enter')
  await play(page).click()
  await page.getByRole('button', { name: 'Cut the link between servers 2 and 3' }).press('Enter')
  await page.getByLabel('Speed').selectOption('4')
  await page.getByRole('button', { name: 'Server 3: votes for 3' }).waitFor()
  await page.getByRole('button', { name: 'Server 2: leads epoch 2' }).waitFor()
  t.true(await page.getByRole('button', { name: 'Server 3: votes for 3' }).isVisible())
})

readerTest('counterexamples and traces open as films', async (t, reader) => {
  const { page, complaints } = reader
  await watch(reader, 'file=zookeeper-4685.txt&at=999')
  t.regex(await page.locator('.told').innerText(), /This breaks BROADCAST-\d+/)
  await watch(reader, 'file=wrong-version.ndjson')
  await page.keyboard.press('ArrowRight')
  t.regex(await step(page), /A client connects/)
  t.deepEqual(complaints(), [])
  await watch(reader, 'file=nowhere.txt')
  t.regex(await page.locator('.remark').innerText(), /nowhere\.txt: no such file/)
})

readerTest('a page that is opened from disk says that it needs a server', async (t, { page }) => {
  await page.goto(pathToFileURL('dist/site/index.html').href)
  t.regex(await page.locator('.remark').innerText(), /These pages need a server\. Run npx zoospec explore/)
})
