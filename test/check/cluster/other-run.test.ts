/** A process that would explore something else learns which flag or file differs. */
// runner: computes
import test from 'ava'
import { whyOtherStart } from '../../../src/check/cluster/other-run.js'

const start = {
  identity: {
    request: { model: 'ensemble', variant: 'v.ts', bounds: { servers: 3, crashes: 1 } },
    files: { 'v.ts': 'a', 'zoospec itself': 'b' },
    space: 'ensemble, 30 slots, 2 parts, 1 violations',
    reductions: ['symmetry'],
    fingerprintBits: 32,
  },
  saves: false,
}
const { identity } = start

test('processes that explore the same take part', (t) => {
  const bounds = { crashes: 1, servers: 3 }
  t.is(
    whyOtherStart({ ...start, identity: { ...identity, request: { ...identity.request, bounds } } }, start),
    undefined,
  )
})

test('each flag and file that differs is named', (t) => {
  const request = { model: 'ensemble', bounds: { servers: 3, crashes: 2 } }
  const why = (other: Partial<typeof identity>, saves = false) =>
    whyOtherStart({ identity: { ...identity, ...other }, saves }, start)
  t.is(why({ request } as never), 'variant is missing, there v.ts; crashes is 2, there 1')
  t.is(why({ space: 'ensemble, 30 slots, 3 parts, 1 violations' }), 'parts is 3, there 2')
  t.is(why({ files: { 'v.ts': 'c', 'zoospec itself': 'b' } }), 'the contents of v.ts differ')
  t.is(why({}, true), '--checkpoint is on, there off')
})
