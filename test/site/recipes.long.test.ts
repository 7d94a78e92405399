/** Recipes in the explorer and in the animation, used by clicks and keys. */
import { readFileSync } from 'node:fs'
import type { Page } from 'playwright-core'
import { builtInRecipes } from '../../src/check/models/recipes/built-in-recipes.js'
import { variantModules } from '../../src/site/io/variant-modules.js'
import { readerTests } from './reader.js'
import { rotate } from '../support/skips.js'

const readerTest = readerTests(variantModules('test/site/markup-variant.ts'))

const client = (page: Page, number: number) => page.getByRole('region', { name: `client ${number}` })
const service = (page: Page) => page.getByRole('region', { name: 'The service' })
/** How much wider the page is than the screen. */
const overflow = (page: Page): Promise<number> =>
  page.evaluate('document.documentElement.scrollWidth - innerWidth')

for (const [declare, { name }] of rotate(readerTest, builtInRecipes))
  declare(`${name}: clients stand side by side, on a phone too`, async (t, reader) => {
    const { go, page, barriers, complaints } = reader
    for (const width of [1440, 390]) {
      await page.setViewportSize({ width, height: 850 })
      await go(`explorer.html#model=${name}&path=0.0.0.0`)
      const [first, second] = [await client(page, 1).boundingBox(), await client(page, 2).boundingBox()]
      t.is(first!.y, second!.y)
      t.true(first!.x + first!.width < second!.x)
      t.true(second!.x + second!.width <= width)
      t.true((await service(page).boundingBox())!.y > first!.y + first!.height)
      t.true((await overflow(page)) <= 0)
    }
    if (name === 'lock') t.deepEqual(await barriers(), [])
    t.deepEqual(complaints(), [])
  })

readerTest('steps are chosen by keys, and the keyboard stays among them', async (t, { go, page }) => {
  await go('explorer.html#model=lock')
  t.deepEqual(await page.locator('.allowed h3').allInnerTexts(), ['Clients', 'Faults'])
  await page.getByRole('button', { name: 'client 1 wants the lock', exact: true }).press('Enter')
  t.regex(await client(page, 1).innerText(), /acquiring: creating/)
  await page
    .getByRole('button', { name: 'client 1 creates /lock/client 1-lock-; the answer is lost' })
    .press('Enter')
  t.regex(await page.locator('.exchange .answer').innerText(), /lost: the answer/)
  t.regex(await service(page).innerText(), /\/lock\/client 1-lock-1 of client 1/)
  t.true(await page.evaluate('document.activeElement.closest(".allowed") !== null'))
  await page.keyboard.press('ArrowLeft')
  t.notRegex(await service(page).innerText(), /client 1/)
})

readerTest('a path of a recipe is saved as the checker would write it', async (t, { go, page }) => {
  await go('explorer.html#model=lock&path=0.1.0')
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Save' }).click(),
  ])
  const text = readFileSync(await download.path(), 'utf8')
  t.regex(text, /symmetry=false/)
  t.regex(text, /creates \/lock\/\{me\}-lock-/)
})

readerTest(
  'a film of a recipe goes on as the person chooses, for whoever opens its address',
  async (t, reader) => {
    const { go, page, barriers, complaints } = reader
    await page.emulateMedia({ reducedMotion: 'reduce' })
    await go('index.html#chapter=two-holders')
    await page.locator('.stage').waitFor()
    // Eight steps, and the introductions of the scenes between them.
    for (let step = 0; step < 10; step++) await page.keyboard.press('ArrowRight')
    const holder = (number: number) => page.getByRole('button', { name: `Client ${number}: I hold the lock` })
    await holder(2).waitFor()
    t.is(await page.evaluate('document.getAnimations().length'), 0)
    t.deepEqual(await barriers(), [])
    await holder(1).press('Enter')
    await page.getByRole('button', { name: 'client 1 writes through the lock' }).click()
    t.is(await page.locator('.told h2').innerText(), 'Your own animation')
    const refused = page.locator('.film .step', { hasText: 'The service refuses it' })
    await refused.waitFor()
    await reader.reopen()
    await refused.waitFor()
    t.deepEqual(complaints(), [])
  },
)

readerTest('what clients write stays text', async (t, { go, page, complaints }) => {
  await go('explorer.html#variant=test/site/markup-variant.ts&model=lock&path=0.1')
  t.regex(await client(page, 1).innerText(), /own\s+<img src/)
  t.regex(await service(page).innerText(), /<img src/)
  t.is(await page.locator('main img').count(), 0)
  t.is(await page.title(), 'Explore · zoospec')
  t.deepEqual(complaints(), [])
})
