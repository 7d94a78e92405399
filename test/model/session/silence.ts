/** Cuts a server off from its leader or its followers, and compares how long it keeps serving with the machine "session server". */
import assert from 'node:assert/strict'
import { sessionServerMachine } from '../../../spec/session/ensemble/session-server-machine.js'
import { follow } from '../support/followed-machine.js'
import type { TransitionCoverage } from '../support/transition-coverage.js'
import { settings, sids } from './commands.js'
import { Ensemble } from './ensemble.js'

const leader = 1
const syncLimit = 3
/** The server is cut off after this many half ticks, which is longer than it would tolerate silence. */
const cutAt = 2 * syncLimit + 3

/** Rejects if the server closes its client's connection too early or too late. */
export async function compareSilence(sid: number, coverage: TransitionCoverage): Promise<void> {
  const real = new Ensemble('global', syncLimit)
  const spec = follow(sessionServerMachine, coverage, { sid, maxSilence: 2 * syncLimit })
  await real.perform({ type: 'elect', server: leader, keepsHeld: true })
  spec.send({ type: sid === leader ? 'LEAD' : 'FOLLOW' })
  const request = {
    protocolVersion: 0,
    lastZxidSeen: 0n,
    timeOut: 10_000,
    sessionId: 0n,
    passwd: new Uint8Array(16),
  }
  await real.perform({ type: 'connect', connection: 1, server: sid, request })
  for (let halfTick = 1; spec.state !== 'looking'; halfTick++) {
    if (halfTick === cutAt)
      for (const server of sid === leader ? sids.slice(1) : [sid]) await real.perform({ type: 'lag', server })
    real.observe(() => false)
    await real.perform({ type: 'send', connection: 1, requests: [{ kind: 'read', number: halfTick }] })
    await real.pass(settings.tickTime / 2)
    spec.send({ type: 'HALF_TICK', hearsQuorum: halfTick < cutAt })
    if (halfTick < cutAt) spec.send({ type: 'PING' })
    const expected = [`1: reply ${halfTick} Ok`, ...(spec.state === 'looking' ? ['1: closed'] : [])]
    assert.deepEqual(real.observe(() => false).outputs, expected, `server ${sid}, in half tick ${halfTick}`)
  }
}
