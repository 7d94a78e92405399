/** Drawings of machines on the pages: seen as a whole, made larger, saved, and printed on one sheet of A3. */
import { readFileSync } from 'node:fs'
import type { Page } from 'playwright-core'
import { readerTests } from './reader.js'

const test = readerTests()

const drawing = (page: Page) => page.locator('dialog svg')
const open = (page: Page, name: string) =>
  page.getByRole('button', { name: `${name}, larger`, exact: true }).click()

test('a larger drawing fits the screen, and becomes larger still', async (t, { page, go, complaints }) => {
  for (const width of [1440, 390]) {
    await page.setViewportSize({ width, height: 850 })
    await go('client.html')
    await open(page, 'client, all transitions')
    const whole = (await drawing(page).boundingBox())!
    t.true(whole.x >= 0 && whole.x + whole.width <= width, `${whole.width} px of ${width}`)
    t.true(whole.y + whole.height <= 850)
    await page.getByRole('button', { name: 'Larger', exact: true }).click()
    t.true((await drawing(page).boundingBox())!.width > whole.width * 1.2)
    await page.getByRole('button', { name: 'Whole drawing' }).click()
    t.is((await drawing(page).boundingBox())!.width, whole.width)
  }
  t.deepEqual(complaints(), [])
})

test('a drawing is saved with its colours, in those for paper', async (t, { page, go }) => {
  await page.emulateMedia({ colorScheme: 'dark' })
  await go('broadcast.html')
  await open(page, 'How a leader and its followers agree')
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Save as SVG' }).click()
  const saved = await download
  t.is(saved.suggestedFilename(), 'How-a-leader-and-its-followers-agree.svg')
  const svg = readFileSync(await saved.path(), 'utf8')
  t.regex(svg, /<rect[^>]* class="state on-way"[^>]* stroke="rgb\(154, 103, 0\)"/)
  t.notRegex(svg, /var\(|light-dark/)
})

test('an open drawing is printed alone, on one sheet of A3, with the heads of its arrows', async (t, {
  page,
  go,
}) => {
  await go('client.html')
  await open(page, 'client')
  const pdf = (await page.pdf({ preferCSSPageSize: true })).toString('latin1')
  t.is(pdf.match(/\/Type \/Page\b/g)?.length, 1)
  const [, width, height] = /\/MediaBox \[0 0 ([\d.]+) ([\d.]+)\]/.exec(pdf)!
  t.deepEqual([width, height].map((side) => Math.round(Number(side) / 10)).toSorted(), [119, 84])
  const head = await page.locator('dialog path[marker-end]').first().getAttribute('marker-end')
  const [, id = ''] = /#([\w-]+)/.exec(head!)!
  t.is(await page.locator(`dialog marker#${id}`).count(), 1)
})

test('a page plays its scenarios: as a film, and as a message flow', async (t, { page, go, complaints }) => {
  for (const [name, title] of [
    ['broadcast.html', 'late follower'],
    ['watcher.html', 'deletion told once'],
  ] as const) {
    await go(name)
    const row = page.locator('.scenarios li').filter({ hasText: title })
    await row.getByRole('link', { name: 'flow' }).click()
    await drawing(page).locator('.actor').first().waitFor()
    await page.getByRole('button', { name: 'Close' }).click()
    await row.getByRole('link', { name: 'film' }).click()
    await page.getByRole('heading', { name: title }).waitFor()
  }
  t.deepEqual(complaints(), [])
})

test('a link to a drawing shows the drawing', async (t, { page, go }) => {
  await go('known-bugs.html')
  await page.locator('a[href$=".svg"]').first().click()
  await t.notThrowsAsync(drawing(page).locator('.actor').first().waitFor())
})
