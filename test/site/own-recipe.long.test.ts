/** A recipe of one's own in the explorer. */
import { variantModules } from '../../src/site/io/variant-modules.js'
import { readerTests } from './reader.js'

const file = 'docs/examples/own-lock.js'
const readerTest = readerTests(variantModules(file, 'recipe'))

readerTest('a recipe of one’s own has its clients side by side, and is checked', async (t, reader) => {
  const { go, page, complaints } = reader
  await go(`explorer.html#model=${encodeURIComponent(file)}&calls=1`)
  t.is(await page.getByLabel('model').inputValue(), file)
  await page.getByRole('button', { name: 'client 1 wants the lock' }).click()
  await page.getByRole('button', { name: 'client 1 creates /lock', exact: true }).click()
  t.regex(await page.getByRole('region', { name: 'client 1' }).innerText(), /holding/)
  t.regex(await page.getByRole('region', { name: 'client 2' }).innerText(), /idle/)
  t.regex(await page.getByRole('region', { name: 'The service' }).innerText(), /\/lock of client 1/)
  await page.getByRole('button', { name: 'Check every state' }).click()
  await page.locator('.verdict.holds').waitFor()
  t.deepEqual(complaints(), [])
})
