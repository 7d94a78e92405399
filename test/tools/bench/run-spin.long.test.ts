/** The checker's search visits the same states as Spin's, an independent one. */
// runner: alone
import test from 'ava'
import { exploreSpace, requestOf } from '../../../src/check/io/explore-space.js'
import { networkSpace } from '../../../src/check/spaces/network-space.js'
import { hasSpin, runSpin } from '../../../tools/bench/run-spin.js'
import { smallElection } from '../../../tools/bench/small-election.js'
import { ifInstalled } from '../../support/skips.js'

const withSpin = ifInstalled(hasSpin(), 'spin, gcc', test)

withSpin('Spin finds as many states and transitions of the small election', async (t) => {
  const { distinct, generated, verdict } = await exploreSpace(networkSpace(smallElection(3)), {
    request: requestOf('election'),
  })
  const { states, transitions } = runSpin(3)
  t.is(verdict, 'holds')
  t.deepEqual([states, transitions], [distinct, generated])
})
