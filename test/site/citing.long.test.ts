/** Clauses in a browser: their anchors and classes, the checklist, and their quotation beside a full diagram. */
import { readerTests } from './reader.js'

const readerTest = readerTests()

readerTest('a citation leads to its clause, and highlights only that', async (t, { go, page }) => {
  await go('broadcast.html')
  await page.locator('#BROADCAST-33a a', { hasText: 'BROADCAST-31b' }).click()
  const background = (id: string) =>
    page.evaluate(`getComputedStyle(document.getElementById('${id}')).backgroundColor`)
  t.regex(await page.locator(':target').innerText(), /^\(b\) /)
  t.not(await background('BROADCAST-31b'), await background('BROADCAST-31a'))
})

readerTest('a rule shows its classes, which lead to their meaning', async (t, { go, page }) => {
  await go('session.html')
  const levels = page.locator('#SESSION-12 .levels')
  t.regex(await levels.innerText(), /^\(a\) SHOULD, Peer · \(b\) MUST, Hardening/)
  t.is(
    await page.locator('#SESSION-12b .class-mark a').getAttribute('href'),
    'spec.html#conformance-classes.hardening',
  )
  await levels.getByText('Peer').click()
  t.regex(await page.locator('tr:target').innerText(), /^Peer\s+what members/)
})

readerTest(
  'the checklist shows one class, with its headings and earlier clauses',
  async (t, { go, page }) => {
    const texts = (selector: string) => page.locator(`.checklist ${selector}:visible`).allTextContents()
    const classes = async () => [...new Set(await texts('.requirement:not(.is-context) .levels a:not(.id)'))]
    await go('traceability.html?class=Files')
    t.deepEqual(await classes(), ['Files'])
    t.true((await texts('.is-context .levels .id')).includes('BROADCAST-66a'))
    t.false((await texts('h4')).includes('Discovery'))
    t.deepEqual(await texts('nav a'), await texts('h3'))
    await page.locator('main select').selectOption('Peer')
    t.deepEqual(await classes(), ['Peer'])
    t.true((await texts('h4')).includes('Discovery'))
  },
)

readerTest('a step quotes its whole clause, and no other', async (t, { go, page }) => {
  await go('run.html#poster=leader-and-follower&path=follower-CLIENT')
  await page.locator('.rule-text table').waitFor()
  await go('run.html#poster=leader-and-follower&path=leader-GIVE_UP')
  t.regex(await page.locator('.quoted p').innerText(), /^A leader that doesn't hear from a quorum/)
  t.is(await page.locator('.rule-text .rules a').getAttribute('href'), 'broadcast.html#BROADCAST-62c')
})
