/** A stall of the suite neither blames nor excuses the client. */
import { connect } from 'node:net'
import test from 'ava'
import type { ClientCase } from '../../../src/conform/client/client-case.js'
import { runClientCase, suiteStalled } from '../../../src/conform/client/run-client-case.js'
import { atNight, inGate, onPosix } from '../../support/skips.js'
import { waitFor } from '../../support/until.js'

const stall = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1050)

/** A case that fails whenever this process stalls in it, which happens a number of times. */
function stalling(times: number): ClientCase {
  const run: ClientCase['run'] = async (stage) => {
    stage.launch(await stage.proxy())
    if (times-- === 0) return
    stall()
    stage.deviates('CLIENT-20', 'pings-late', 'the client sends nothing', [])
  }
  return { name: 'CLIENT-20: a case', rules: ['CLIENT-20'], file: '', run }
}

const options = { command: 'cat >/dev/null', replyTimeout: 1000 }

onPosix(test.serial)('a case that fails during a stall runs again', async (t) => {
  t.is((await runClientCase(stalling(1), options)).result.outcome, 'passed')
})

/** A case that passes, though its client leaves during a stall a number of times. */
function leaving(times: number): ClientCase {
  const run: ClientCase['run'] = async (stage) => {
    const proxy = await stage.proxy()
    stage.launch(proxy)
    if (times-- <= 0) return stage.chooses('CLIENT-20', 'undisturbed')
    const socket = connect(proxy.port, '127.0.0.1')
    // The length of a handshake.
    socket.write(Buffer.of(0, 0, 0, 45))
    await waitFor(() => stage.connections.length > 0)
    stall()
    socket.destroy()
    await waitFor(() => stage.connections[0]!.endedAt !== undefined)
  }
  return { ...stalling(0), run }
}

onPosix(test.serial)('a case that passes runs again if the client has left during a stall', async (t) => {
  t.like((await runClientCase(leaving(1), options)).result, {
    outcome: 'passed',
    choices: [{ text: 'undisturbed' }],
  })
})

inGate(onPosix(test.serial))('a case that passes only during stalls has no verdict', async (t) => {
  t.like(await runClientCase(leaving(Infinity), options), {
    result: { outcome: 'skipped', skip: suiteStalled },
    verdict: undefined,
  })
})

inGate(onPosix(test.serial))('a stall before the launch of the client excuses no failure', async (t) => {
  const run: ClientCase['run'] = async (stage) => {
    stall()
    stage.launch(await stage.proxy())
    stage.deviates('CLIENT-20', 'pings-late', 'the client sends nothing', [])
  }
  t.is((await runClientCase({ ...stalling(0), run }, options)).result.outcome, 'failed')
})

atNight(onPosix(test.serial))('a case that stalls each time is skipped', async (t) => {
  t.like((await runClientCase(stalling(3), options)).result, { outcome: 'skipped', deviation: undefined })
})
