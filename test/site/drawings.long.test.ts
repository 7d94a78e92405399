/** Drawings of machines on the pages: seen as a whole, made larger, saved, and printed on one sheet of A3. */
import { readdirSync, readFileSync } from 'node:fs'
import type { Page } from 'playwright-core'
import { mainSubsystems, fullDiagramsOf } from '../../src/site/drawn-machines.js'
import { readerTests } from './reader.js'

const test = readerTests()

const drawing = (page: Page) => page.locator('dialog svg')
const open = (page: Page, name: string) =>
  page.getByRole('button', { name: `${name}, larger`, exact: true }).click()

/** Runs in the page: the smallest rendered text of any drawing, the drawings that are cut, and the page's overflow. */
const measure = `(() => {
  for (const fold of document.querySelectorAll('.fold')) fold.open = true
  const legible = innerWidth > 560 ? 'svg.diagram:not(:has(.is-narrow))' : 'svg.diagram:not(:has(.poster)), svg:has(.is-narrow)'
  const sizes = [...document.querySelectorAll(legible)].flatMap((svg) => {
    const scale = svg.getBoundingClientRect().width / svg.viewBox.baseVal.width
    return [...svg.querySelectorAll('text, tspan')].map((text) => parseFloat(getComputedStyle(text).fontSize) * scale)
  })
  const frames = [...document.querySelectorAll('.frame-of-drawing, aside')]
  return {
    texts: document.querySelectorAll('svg.diagram text').length,
    smallest: Math.min(...sizes),
    cut: frames.filter((each) => each.scrollWidth > each.clientWidth).map((each) => each.querySelector('svg').dataset.machine),
    overflow: document.documentElement.scrollWidth - document.documentElement.clientWidth,
  }
})()`

interface DrawingMeasures {
  readonly texts: number
  readonly smallest: number
  readonly cut: readonly string[]
  readonly overflow: number
}

test('a screen shows all of a drawing with text of 11 pixels or more, and a phone all of a poster', async (t, {
  page,
  go,
}) => {
  for (const name of ['index', 'diagrams', ...mainSubsystems]) {
    await go(`${name}.html`)
    for (const width of [1440, 390]) {
      await page.setViewportSize({ width, height: 850 })
      const { texts, smallest, cut, overflow } = await page.evaluate<DrawingMeasures>(measure)
      t.true(texts > 0 && smallest >= 10.99, `${name} at ${width}: ${smallest} px`)
      t.is(overflow, 0, `${name} at ${width}`)
      t.deepEqual(
        cut.filter((each) => width === 1440 || each.includes('poster')),
        [],
        name,
      )
    }
    if (mainSubsystems.includes(name))
      t.is(
        await page.locator('.opening svg:visible').count(),
        fullDiagramsOf(name, readdirSync('docs/diagrams')).length + 1,
        name,
      )
  }
})

/** Runs in the page: the texts of overviews that overlap another text, or the edge of a box or of the drawing. */
const collisions = `[...document.querySelectorAll('svg:has(.overview)')].flatMap((svg) => {
  const meet = (a, b) => a.left < b.right - 2 && b.left < a.right - 2 && a.top < b.bottom - 3 && b.top < a.bottom - 3
  const within = (a, b) => a.left >= b.left && a.right <= b.right && a.top >= b.top && a.bottom <= b.bottom
  const parts = [svg, ...svg.querySelectorAll('text, .state, .any')]
  return [...svg.querySelectorAll('text')].filter((text) => parts.some((other) => {
    const [a, b] = [text, other].map((each) => each.getBoundingClientRect())
    return other !== text && meet(a, b) && (other.matches('text') || !within(a, b))
  })).map((text) => text.textContent)
})`

test('no text of an overview collides with another, or with an edge', async (t, { page, go }) => {
  await go('diagrams.html')
  for (const width of [1280, 390]) {
    await page.setViewportSize({ width, height: 850 })
    t.is(await page.locator('.overview:visible').count(), mainSubsystems.length + 1)
    t.deepEqual(await page.evaluate(collisions), [], `at ${width}`)
  }
})

test('a subsystem shows one picture, and its first rule follows soon', async (t, { page, go }) => {
  await page.setViewportSize({ width: 1366, height: 768 })
  await go('diagrams.html')
  const end = (await page.locator('#more-diagrams').boundingBox())!.y
  const boxes = await Promise.all(
    (await page.locator('.drawn:visible').all()).map((each) => each.boundingBox()),
  )
  t.is(boxes.filter((box) => box!.y < end).length, mainSubsystems.length + 1)
  await go('watcher.html')
  t.is(await page.locator('.drawn:visible').count(), 1)
  t.true((await page.locator('section.rule').first().boundingBox())!.y < 2.5 * 768)
})

test('on a phone, a touch enlarges a poster', async (t, { page, go }) => {
  await page.setViewportSize({ width: 390, height: 850 })
  await go('session.html#drawing-poster-session')
  await page.locator('#drawing-poster-session svg').click()
  t.true((await drawing(page).boundingBox())!.width > 600)
})

test('a rule opens its transitions where the drawings don’t fit beside it', async (t, { page, go }) => {
  await go('election.html')
  await page.locator('#ELECTION-23').getByRole('button', { name: 'Show in the diagram' }).click()
  t.regex((await page.locator('dialog .is-marked').first().textContent())!, /ELECTION-23/)
  await page.keyboard.press('Escape')
  await page.setViewportSize({ width: 1920, height: 850 })
  await t.notThrowsAsync(page.locator('#ELECTION-23 .to-drawing').waitFor({ state: 'hidden' }))
  await t.notThrowsAsync(page.locator('#drawing-spec-election').waitFor())
})

test('a machine is saved as SVG, Mermaid and JSON', async (t, { page, go }) => {
  await go('session.html#machines')
  for (const [format, content] of [
    ['SVG', /^<svg /],
    ['Mermaid', /^stateDiagram-v2\n/],
    ['JSON', /"id": "session"/],
  ] as const) {
    const download = page.waitForEvent('download')
    await page.getByRole('link', { name: `session, all transitions, ${format}`, exact: true }).click()
    t.regex(readFileSync(await (await download).path(), 'utf8'), content)
  }
})

test('a larger drawing fits the screen, and becomes larger still', async (t, { page, go, complaints }) => {
  for (const width of [1440, 390]) {
    await page.setViewportSize({ width, height: 850 })
    await go('client.html#machines')
    await open(page, 'client, all transitions')
    await page.getByRole('button', { name: 'Fit the diagram' }).click()
    const whole = (await drawing(page).boundingBox())!
    t.true(whole.x >= 0 && whole.x + whole.width <= width, `${whole.width} px of ${width}`)
    t.true(whole.y + whole.height <= 850)
    await page.getByRole('button', { name: 'Larger', exact: true }).click()
    t.true((await drawing(page).boundingBox())!.width > whole.width * 1.2)
    await page.getByRole('button', { name: 'Fit the diagram' }).click()
    t.is((await drawing(page).boundingBox())!.width, whole.width)
  }
  t.deepEqual(complaints(), [])
})

test('a drawing is saved with its colours, in those for paper', async (t, { page, go }) => {
  await page.emulateMedia({ colorScheme: 'dark' })
  await go('broadcast.html#drawing-poster-leader-and-follower')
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
  await page.locator('.opening .drawn button').first().click()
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
    await row.getByRole('link', { name: 'animation' }).click()
    await page.getByRole('heading', { name: title }).waitFor()
  }
  t.deepEqual(complaints(), [])
})

test('a link to a drawing shows the drawing', async (t, { page, go }) => {
  await go('known-bugs.html')
  await page.locator('a[href$=".svg"]').first().click()
  await t.notThrowsAsync(drawing(page).locator('.actor').first().waitFor())
})
