/** A `reconfig` and a partition between servers 1 and 2 and the others: both sides of Apache's servers elect a leader. */
import { setTimeout as sleep } from 'node:timers/promises'
import test, { type ExecutionContext } from 'ava'
import { connectClient } from '../../src/runtime/client-socket.js'
import { PacketType } from '../../src/wire/peer/quorum-packet.js'
import { open } from '../support/bench.js'
import { isApacheInstalled } from './apache.js'
import { ChangingEnsemble, type Change } from './changing-ensemble.js'
import type { Kind } from './mixed-ensemble.js'

/** Servers 1, 2 and 3 serve, and 3 leads. */
async function threeServers(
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

async function create(ensemble: ChangingEnsemble, sid: number, path: string): Promise<number> {
  for (;;)
    try {
      const client = await connectClient({ port: ensemble.clientPort(sid) })
      const { err } = await client.request({ op: 'create', path, data: null, acl: open, flags: 0 })
      await client.close()
      return err
    } catch {
      await sleep(100) // The server may still change its leader.
    }
}

const changes: Readonly<Record<string, Change>> = {
  'one of three servers is replaced': { vote: [4], leave: [1] },
  'three servers become five': { vote: [4, 5] },
}

for (const [what, change] of Object.entries(changes)) {
  const title = `RECONFIGURATION-40: ${what}, and Apache’s servers become two ensembles`
  if (!isApacheInstalled) test.skip(`${title} (Debian: zookeeper, not installed)`, () => {})
  else
    test.serial(title, async (t) => {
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
      // Each side gives the same lock to a client.
      t.deepEqual([await create(ensemble, 1, '/lock'), await create(ensemble, 4, '/lock')], [0, 0])
    })
}

interface Safe {
  readonly what: string
  readonly members: Kind
  readonly joining: Kind
  readonly change: Change
}

const safe: readonly Safe[] = [
  {
    what: 'one of zoospec’s servers is replaced by another',
    members: 'zoospec',
    joining: 'zoospec',
    change: { vote: [4], leave: [1] },
  },
  {
    what: 'one of zoospec’s servers is replaced by Apache’s',
    members: 'zoospec',
    joining: 'apache',
    change: { vote: [4], leave: [1] },
  },
  {
    what: 'Apache’s servers get a fourth one',
    members: 'apache',
    joining: 'apache',
    change: { vote: [4] },
  },
]

for (const { what, members, joining, change } of safe) {
  const title = `RECONFIGURATION-40: ${what}, and only one side has a leader`
  if (joining === 'apache' && !isApacheInstalled)
    test.skip(`${title} (Debian: zookeeper, not installed)`, () => {})
  else
    test.serial(title, async (t) => {
      const ensemble = await threeServers(t, members, joining)
      const network = ensemble.network!
      const ask = await ensemble.prepare(3, change)
      network.silence()
      const answer = ask().catch(() => 'none')
      await network.untilHeld(PacketType.PROPOSAL, 3, 1)
      ensemble.start(4, [1, 2, 3, 4])
      await sleep(5000)
      network.cut()
      t.not(await answer, 0)
      await ensemble.untilServing(1, 2)
      t.is(await create(ensemble, 1, '/lock'), 0)
      await sleep(5000)
      t.deepEqual([await ensemble.mode(3), await ensemble.mode(4)], [undefined, undefined])
    })
}

const forgotten =
  'BROADCAST-100: Apache’s servers forget a configuration that they have acknowledged when they start twice'
if (!isApacheInstalled) test.skip(`${forgotten} (Debian: zookeeper, not installed)`, () => {})
else
  test.serial(forgotten, async (t) => {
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
    t.deepEqual([await create(ensemble, 1, '/lock'), await create(ensemble, 4, '/lock')], [0, 0])
  })
