/** The client is not blamed for a stall of the suite. */
import test from 'ava'
import type { ClientCase } from '../../../src/conform/client/client-case.js'
import { runClientCase } from '../../../src/conform/client/run-client-case.js'
import { atNight, onPosix } from '../../support/skips.js'

/** A case that fails whenever this process stalls in it, which happens a number of times. */
function stalling(times: number): ClientCase {
  const run: ClientCase['run'] = async (stage) => {
    stage.launch(await stage.proxy())
    if (times-- === 0) return
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1050)
    stage.deviates('CLIENT-20', 'pings-late', 'the client sends nothing', [])
  }
  return { name: 'CLIENT-20: a case', rules: ['CLIENT-20'], file: '', run }
}

const options = { command: 'cat >/dev/null', replyTimeout: 1000 }

onPosix(test.serial)('a case that fails during a stall is played again', async (t) => {
  t.is((await runClientCase(stalling(1), options)).result.outcome, 'kept')
})

atNight(onPosix(test.serial))('a case that stalls each time is skipped', async (t) => {
  t.like((await runClientCase(stalling(3), options)).result, { outcome: 'skipped', deviation: undefined })
})
