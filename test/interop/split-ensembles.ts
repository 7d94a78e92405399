/** Two ways in which a `reconfig` makes two ensembles of Apache's servers. Servers 1 and 2 are one of them. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { ExecutionContext } from 'ava'
import { openAcl } from '../../spec/vocabulary/index.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { PacketType } from '../../src/core/wire/peer/quorum-packet.js'
import { ChangingEnsemble, type Change } from './changing-ensemble.js'
import type { Kind } from './mixed-ensemble.js'

/** Servers 1, 2 and 3 serve, and 3 leads. */
export async function threeServers(
  t: ExecutionContext,
  kind: Kind,
  joining: Kind = kind,
): Promise<ChangingEnsemble> {
  t.timeout(120_000)
  const ensemble = await ChangingEnsemble.dividedAt([kind, kind, kind, joining, joining], [1, 2])
  t.teardown(() => ensemble.stop())
  for (const sid of [3, 1]) ensemble.start(sid, [1, 2, 3])
  t.is(await ensemble.untilServing(1, 3), 3)
  ensemble.start(2, [1, 2, 3])
  await ensemble.untilServing(1, 2, 3)
  return ensemble
}

/** Starts servers that follow server 3, and are no members yet. */
async function startAll(ensemble: ChangingEnsemble, sids: readonly number[]): Promise<void> {
  for (const sid of sids) ensemble.start(sid, [1, 2, 3, sid])
  await ensemble.untilServing(3, ...sids)
}

export async function create(ensemble: ChangingEnsemble, sid: number, path: string): Promise<number> {
  for (;;)
    try {
      const client = await connectClient({ port: ensemble.clientPort(sid) })
      const { err } = await client.request({ op: 'create', path, data: null, acl: openAcl, flags: 0 })
      await client.close()
      return err
    } catch {
      await sleep(100) // The server may still change its leader.
    }
}

/** Servers join while the change is pending. */
export async function splitByPending(t: ExecutionContext, change: Change): Promise<ChangingEnsemble> {
  const ensemble = await threeServers(t, 'apache')
  const network = ensemble.network!
  const ask = await ensemble.prepare(3, change)
  network.silence()
  const answer = ask().catch(() => 'none')
  await network.untilHeld(PacketType.PROPOSAL, 3, 1)
  await startAll(ensemble, change.vote!)
  network.cut()
  t.not(await answer, 0)
  await ensemble.untilServing(1, 2)
  await ensemble.untilServing(3, ...change.vote!)
  network.heal()
  await sleep(3000)
  return ensemble
}

/** Servers 1 and 2 acknowledge the change, and start twice. */
export async function splitByForgotten(t: ExecutionContext): Promise<ChangingEnsemble> {
  const ensemble = await threeServers(t, 'apache')
  const network = ensemble.network!
  await startAll(ensemble, [4, 5])
  const ask = await ensemble.prepare(3, { vote: [4, 5], leave: [1, 2] })
  network.silence(PacketType.COMMITANDACTIVATE)
  t.is(await ask(), 0)
  await network.untilHeld(PacketType.COMMITANDACTIVATE, 3, 1)
  network.cut()
  // Servers 1 and 2 know the ports of 4 and 5 itself, so the others halt instead.
  ensemble.pause(3, 4, 5)
  await ensemble.kill(1, 2)
  for (const sid of [1, 2]) ensemble.start(sid)
  await sleep(8000)
  t.deepEqual([await ensemble.mode(1), await ensemble.mode(2)], [undefined, undefined])
  await ensemble.kill(1, 2)
  for (const sid of [1, 2]) ensemble.start(sid)
  await ensemble.untilServing(1, 2)
  ensemble.resume(3, 4, 5)
  await ensemble.untilServing(3, 4, 5)
  return ensemble
}
