/** The page that searches for a way to lose a write. */
import { readerTests } from './reader.js'
import { sampleOf } from '../support/runs.js'

const readerTest = readerTests()
const search = { name: 'Search for a way' }

readerTest('without a bug no write is lost, and with each bug the shortest way plays', async (t, reader) => {
  const { go, page, complaints, barriers } = reader
  await go('explorer.html?tab=lose-a-write')
  await page.getByRole('button', search).click()
  await page.locator('.verdict.holds').waitFor()
  t.regex(await page.locator('.verdict').innerText(), /^No\. These are all [\d,]{6,} situations/)
  t.is(await page.locator('.stage').count(), 0)
  const bugs = page.locator('.old-bugs input')
  for (const bug of sampleOf((await bugs.all()).slice(1))) {
    await bug.check()
    t.is(await page.locator('.stage').count(), 0)
    await page.getByRole('button', search).click()
    await page.locator('.verdict.violated').waitFor()
    await page.locator('.time-line input').press('End')
    t.regex(await page.locator('.told').innerText(), /BROADCAST-77/)
  }
  const advice = await page.locator('.told p').first().innerText()
  await page
    .getByRole('button', { name: /^Server \d: (?!down)/ })
    .first()
    .press('Enter')
  await page.getByRole('button', { name: 'Crash', exact: true }).click()
  t.is(await page.locator('.told p').first().innerText(), advice)
  await page.locator('.time-line input').press('End')
  t.is(await page.locator('.play').innerText(), 'Again')
  t.deepEqual(complaints(), [])
  t.deepEqual(await barriers(), [])
})

readerTest('the address has the bug', async (t, { go, page }) => {
  await go('explorer.html?tab=lose-a-write#variant=zookeeper-4785')
  t.true(await page.getByRole('radio', { name: 'Still too early' }).isChecked())
})
