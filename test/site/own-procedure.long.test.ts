/** A procedure of operators in the explorer. */
import { procedureModule } from '../../src/site/io/variant-modules.js'
import { readerTests } from './reader.js'

const file = 'spec/reconfiguration/procedures/one-to-three-at-once.txt'
const readerTest = readerTests(procedureModule(file))

readerTest('the steps of a procedure can be taken, and it is checked', async (t, reader) => {
  const { go, page, complaints } = reader
  await go(`explorer.html#model=${encodeURIComponent(file)}`)
  t.is(await page.getByLabel('model').inputValue(), file)
  await page.getByRole('button', { name: 'server 1 leads, and all others follow it' }).click()
  await page.getByRole('button', { name: 'operator: stop 1 to restart' }).click()
  await page.getByRole('button', { name: 'Check every state' }).click()
  await page.locator('.verdict.violated').waitFor()
  t.deepEqual(complaints(), [])
})
