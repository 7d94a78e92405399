/** The model `lease` at its default bounds, where the client's link and those of the servers are slow together. */
// runner: computes
import test from 'ava'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import { spaceOf } from '../verdicts/compared-models.js'

test('SESSION-85: the lease is safe with delays on all links', async (t) => {
  t.timeout(600_000)
  const { verdict } = await exploreSpace(spaceOf('lease', {}), { request: { model: 'lease', bounds: {} } })
  t.is(verdict, 'holds')
})
