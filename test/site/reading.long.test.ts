/** The site as somebody reads it: every page opens, rules are found, and what belongs to them is shown beside them. */
import { readdirSync } from 'node:fs'
import { explorerTabs, sitePages, tabAddress } from '../../src/site/site-pages.js'
import { readerTests } from './reader.js'
import { sampleOf } from '../support/runs.js'

const readerTest = readerTests()
const pages = [
  ...readdirSync('dist/site').filter((name) => name.endsWith('.html')),
  ...explorerTabs.map(({ name }) => tabAddress(name)),
]

readerTest('every page opens without an error, and fits a screen and a phone', async (t, reader) => {
  const { go, complaints, page } = reader
  t.true(pages.length > 25, `${pages.length} pages`)
  const drawn = sitePages
    .filter(({ source }) => source.startsWith('spec/') || source.startsWith('docs/machines/'))
    .map(({ name }) => name)
  for (const name of sampleOf(pages, 8)) {
    await page.setViewportSize({ width: 1280, height: 860 })
    await go(name === 'source.html' ? 'source.html#spec/election/vote.ts:3' : name)
    t.deepEqual(complaints(), [], name)
    t.not(await page.locator('h1').first().innerText(), '', name)
    t.is((await page.locator('h1').first().boundingBox())!.x, name === 'run.html' ? 20 : 220, name)
    // What is drawn with letters can't be read where it is cut.
    if (drawn.includes(name)) t.is(await page.evaluate<number>(cut('pre')), 0, name)
    await page.setViewportSize({ width: 390, height: 844 })
    t.is(await page.evaluate<number>(pixelsTooWide), 0, name)
  }
})

readerTest('the address of an explorer’s tab opens it', async (t, { go, page }) => {
  for (const { name, title } of explorerTabs) {
    await go(tabAddress(name))
    t.is(await page.locator('h1').innerText(), title)
    t.is(await page.locator('.explorer-tabs [aria-current]').innerText(), title)
  }
})

const cut = (selector: string): string =>
  `[...document.querySelectorAll("${selector}")].filter((each) => each.scrollWidth > each.clientWidth).length`
const pixelsTooWide = 'document.documentElement.scrollWidth - document.documentElement.clientWidth'

readerTest(
  'pages can be used with a keyboard, a screen reader and weak eyes',
  async (t, { go, barriers, page }) => {
    for (const colorScheme of sampleOf(['dark', 'light'] as const)) {
      await page.emulateMedia({ colorScheme })
      for (const name of [
        'index.html',
        'session.html',
        'explorer.html',
        'explorer.html?tab=play-election',
        'explorer.html?tab=play-trace',
      ]) {
        await go(name)
        t.deepEqual(await barriers(), [], `${name}, ${colorScheme}`)
      }
    }
  },
)

readerTest('on a phone, a button opens the sidebar, and Escape closes it', async (t, { go, page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await go('concepts.html')
  const sidebar = page.locator('#sidebar')
  await page.getByRole('button', { name: 'Menu' }).click()
  await page.keyboard.press('Escape')
  t.false(await sidebar.isVisible())
  await page.getByRole('button', { name: 'Menu' }).click()
  await sidebar.getByText('Inside zoospec').click()
  await sidebar.getByRole('link', { name: 'Inside the server' }).click()
  await page.waitForURL(/inside-server\.html$/)
})

readerTest('the outline follows the reader, and a phone has it in its menu', async (t, { go, page }) => {
  const marked = (id: string) => page.locator(`.outline [aria-current][href="#${id}"]`)
  await go('diagrams.html#session')
  await marked('session').waitFor()
  await page.evaluate('document.getElementById("election").scrollIntoView()')
  await marked('election').waitFor()
  t.is(await marked('session').count(), 0)
  await page.setViewportSize({ width: 390, height: 664 })
  await page.getByRole('button', { name: 'Menu' }).click()
  await page.locator('#sidebar .outline').getByText('Watcher').click()
  await marked('watcher').waitFor({ state: 'attached' })
  t.false(await page.locator('#sidebar').isVisible())
  const header = (await page.locator('header').boundingBox())!
  t.is(header.y, 0)
  t.true((await page.locator('#watcher').boundingBox())!.y >= header.height)
})

readerTest('on a phone, a table of sentences has whole lines, and names its columns', async (t, reader) => {
  const { go, page } = reader
  await page.setViewportSize({ width: 390, height: 844 })
  await go('prove.html')
  const cell = page.getByRole('cell', { name: /^how the server enforces it: It refuses negative/ })
  t.true((await cell.boundingBox())!.width > 300)
})

readerTest('a wide screen shows all columns of the widest tables', async (t, { go, page }) => {
  await page.setViewportSize({ width: 1440, height: 900 })
  for (const name of ['known-bugs', 'deviations', 'configuration', 'client-libraries']) {
    await go(`${name}.html`)
    t.is(await page.evaluate<number>(cut('.table')), 0, name)
  }
})

readerTest('a link to a scenario plays it', async (t, reader) => {
  const { go, page, complaints } = reader
  await go('how-servers-agree.html')
  await page.getByRole('link', { name: 'watch that happen' }).click()
  t.is(await page.locator('.told h2').innerText(), 'Disloyal')
  t.deepEqual(complaints(), [])
})

readerTest('a rule is found by a word of its text, and opened', async (t, { go, page }) => {
  await go('index.html')
  await page.keyboard.press('/')
  await page.keyboard.type('session-12')
  await page.locator('.found a').first().waitFor()
  await page.keyboard.press('Enter')
  await page.waitForURL(/session\.html#SESSION-12$/)
  t.regex(await page.locator('#SESSION-12').innerText(), /^SESSION-12\b[^]*consecutive/)
})

readerTest(
  'typing in the search keeps the reader’s place, and a hit opens below the header',
  async (t, { go, page }) => {
    const top = async (id: string) => (await page.locator(id).boundingBox())!.y
    await go('session.html#SESSION-43')
    const before = await top('#SESSION-43')
    await page.keyboard.type('/session-12')
    await page.locator('.found a[href$="#SESSION-12"]:first-of-type').waitFor()
    t.is(await top('#SESSION-43'), before)
    await page.keyboard.press('Enter')
    await page.locator('#SESSION-12:target').waitFor()
    t.true((await top('#SESSION-12')) >= (await page.locator('header').boundingBox())!.height)
  },
)

readerTest('a rule marks its transitions, and a transition leads to its rule', async (t, { go, page }) => {
  await go('session.html#drawing-poster-session')
  await page.locator('#SESSION-43').hover()
  t.regex(await page.locator('.is-marked').first().innerHTML(), /SESSION-43/)
  await page.locator('[data-rules]', { hasText: 'SESSION-46' }).locator('text').first().click()
  t.true(page.url().endsWith('#SESSION-46'))
})

readerTest('a drawing fills the page at a click, and still leads to its rules', async (t, reader) => {
  const { go, page, barriers } = reader
  await go('watcher.html#machines')
  const letters = () => page.locator('.diagram .title').last().boundingBox()
  const small = (await letters())!
  await page.getByRole('button', { name: 'watcher.watching.child, all transitions, larger' }).click()
  t.true((await letters())!.height > small.height)
  t.deepEqual(await barriers(), [])
  await page.locator('dialog .rule', { hasText: 'WATCHER-63' }).first().click()
  t.true(page.url().endsWith('#WATCHER-63'))
  t.is(await page.locator('dialog').count(), 0)
})

readerTest('the code of a rule is shown in place', async (t, { go, page }) => {
  await go('session.html')
  const rule = page.locator('#SESSION-12')
  await rule.locator('summary').click()
  await rule.locator('a.place').first().click()
  t.regex(await rule.locator('.is-meant').innerText(), /\S/)
})

readerTest(
  'the hits close by Escape from anywhere, and open again by a click or an arrow key',
  async (t, { go, page }) => {
    await go('guides.html')
    const [field, hit] = [page.locator('.search input'), page.locator('.found a').first()]
    await field.fill('ephemeral')
    for (const open of [() => field.click(), () => field.press('ArrowDown')]) {
      await hit.waitFor()
      await page.locator('main a').first().press('Escape')
      t.false(await hit.isVisible())
      await open()
    }
    t.is(await hit.getAttribute('href'), 'concepts.html#glossary.ephemeral')
  },
)
