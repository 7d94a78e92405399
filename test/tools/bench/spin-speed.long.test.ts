/** The small election is the same for the checker and for Spin: else their speeds would not compare. */
// runner: alone
import test from 'ava'
import { exploreSpace, requestOf } from '../../../src/check/io/explore-space.js'
import { makeElection } from '../../../tools/bench/checker-models.js'
import { hasSpin, runSpin } from '../../../tools/bench/spin-speed.js'
import { ifInstalled } from '../../support/skips.js'

const withSpin = ifInstalled(hasSpin(), 'spin, gcc', test)

withSpin('Spin finds as many states and transitions of the small election', async (t) => {
  const { distinct, generated, verdict } = await exploreSpace(makeElection(3), {
    request: requestOf('election'),
  })
  const { states, transitions } = runSpin(3)
  t.is(verdict, 'holds')
  t.deepEqual([states, transitions], [distinct, generated])
})
