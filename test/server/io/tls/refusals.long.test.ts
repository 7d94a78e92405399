/** Refused TLS connections are counted while they are not logged one by one. */
// runner: alone
import test from 'ava'
import { run } from '../../keys/keyed-server.js'
import { isServed, secured, stranger } from '../../../support/secured-server.js'
import { eventually } from '../../../support/until.js'

test('refusals beyond the first ones are counted in the log, and later ones are named again', async (t) => {
  const { server, lines } = await run(t, secured)
  const named = () => lines.filter(({ fields }) => fields['subject'] === 'CN=bob').length
  for (let i = 0; i < 8; i++) t.false(await isServed(server.securePort, stranger))
  t.is(named(), 5)
  const isCounted = () => lines.some(({ message }) => /^3 more of these in 10 s$/.test(message))
  t.true((await eventually(isCounted)) || (await eventually(isCounted)) || (await eventually(isCounted)))
  t.false(await isServed(server.securePort, stranger))
  t.true(await eventually(() => named() === 6))
})
