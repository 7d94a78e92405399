/** Zab on one sheet, on paper and on a screen. */
import { readerTests } from './reader.js'

const reading = readerTests()

reading('the sheet is printed on one page of A4 or Letter', async (t, { page, go }) => {
  await go('zab-on-one-sheet.html')
  for (const format of ['A4', 'Letter'])
    t.is((await page.pdf({ format })).toString('latin1').match(/\/Type \/Page\b/g)?.length, 1, format)
})

reading('the sheet marks our repairs, and says what Apache does', async (t, { page, go }) => {
  await go('zab-on-one-sheet.html')
  t.regex(await page.locator('.sheet li', { hasText: 'forgets its ACKs' }).innerText(), /B61†$/)
  t.regex(await page.locator('.sheet li', { hasText: 'then send ACK, in order' }).innerText(), /B52$/)
  t.regex(await page.locator('.sheet li', { hasText: 'whose pair is later' }).innerText(), /B27$/)
  t.regex(await page.locator('.sheet-notes').innerText(), /†B61 Apache.s leader still counts the ACK/)
})

reading('each line of the sheet leads to its clause', async (t, { page, go, barriers }) => {
  await go('zab-on-one-sheet.html')
  t.deepEqual(await page.locator('.sheet li:not(:has(.clause-link))').allInnerTexts(), [])
  t.deepEqual(await barriers(), [])
  await page.locator('.sheet li', { hasText: 'Only then store' }).getByRole('link').first().click()
  t.regex(await page.locator(':target').innerText(), /^\(a\) .*MUST .*currentEpoch/)
})
