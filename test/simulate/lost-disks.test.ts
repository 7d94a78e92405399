/** ELECTION-22: servers that lost their disks help to elect nobody. */
// runner: computes, large
import test, { type ExecutionContext } from 'ava'
import { declareNew } from '../../src/simulate/ensemble/data-folder.js'
import type { Keys } from '../../src/simulate/ensemble/fault.js'
import { SimulatedEnsemble } from '../../src/simulate/ensemble/simulated-ensemble.js'

/** Three servers that serve. Without `db.autocreate`, each of them was declared new once. */
async function three(
  t: ExecutionContext,
  keys: Keys = { 'db.autocreate': false },
): Promise<SimulatedEnsemble> {
  const schedule = {
    seed: 1,
    servers: 3,
    observers: 0,
    clients: 1,
    duration: 0,
    undeclared: true,
    faults: [],
  }
  const ensemble = new SimulatedEnsemble(schedule, {
    steering: {
      config: { ...keys, 'readonlymode.enabled': false },
      member: () => ({ network: (own) => own, elect: () => undefined, holdsSync: () => false }),
      committed: () => {},
    },
  })
  ensemble.start()
  await after(ensemble, 10_000)
  t.deepEqual(roles(ensemble), ['following', 'following', 'leading'])
  t.true(ensemble.counts.commits > 5)
  for (const { disk } of ensemble.members) t.false(disk.list('/data').includes('initialize'))
  return ensemble
}

const after = (ensemble: SimulatedEnsemble, ms: number) => ensemble.runUntil(ensemble.queue.now + ms)
const roles = (ensemble: SimulatedEnsemble) => ensemble.members.map(({ server }) => server?.serving).sort()

test('ELECTION-22: two servers that lost their disks elect no leader, and the third can’t lead them', async (t) => {
  const ensemble = await three(t)
  ensemble.member(3).crash('kill')
  for (const sid of [1, 2]) {
    ensemble.member(sid).wipe()
    ensemble.member(sid).start()
  }
  await after(ensemble, 30_000)
  t.deepEqual(roles(ensemble), [undefined, undefined, undefined])
  ensemble.member(3).start()
  await after(ensemble, 30_000)
  t.deepEqual(roles(ensemble), [undefined, undefined, undefined])
  t.is(ensemble.violation, undefined)
})

test('ELECTION-22: one that has lost its disk is sent the data by the others, and votes again', async (t) => {
  const ensemble = await three(t)
  ensemble.member(3).wipe()
  ensemble.member(3).start()
  await after(ensemble, 20_000)
  t.deepEqual(roles(ensemble), ['following', 'following', 'leading'])
  // With one of the others it is a quorum, after a start too.
  ensemble.member(1).crash('kill')
  ensemble.member(3).crash('kill')
  ensemble.member(3).start()
  await after(ensemble, 20_000)
  t.deepEqual(roles(ensemble), ['following', 'leading', undefined])
  t.is(ensemble.violation, undefined)
})

/** Server 3 misses writes. Then server 1 stops, the disk of server 2 is replaced, and servers 2 and 3 start. */
async function replaceDisk(t: ExecutionContext) {
  const ensemble = await three(t, {})
  const [holder, empty, stale] = [ensemble.member(1), ensemble.member(2), ensemble.member(3)]
  stale.crash('kill')
  const { commits } = ensemble.counts
  await after(ensemble, 20_000)
  t.true(ensemble.counts.commits > commits)
  holder.crash('kill')
  empty.wipe()
  empty.start()
  stale.start()
  await after(ensemble, 20_000)
  t.deepEqual(roles(ensemble), [undefined, undefined, undefined])
  return ensemble
}

test('ELECTION-22: by default, an empty server waits for the one that has all writes', async (t) => {
  const ensemble = await replaceDisk(t)
  ensemble.member(1).start()
  await after(ensemble, 20_000)
  t.deepEqual(roles(ensemble), ['following', 'following', 'leading'])
  t.is(ensemble.violation, undefined)
})

test('ELECTION-22: an empty server votes once it is declared new, and the oracles notice the lost writes', async (t) => {
  const ensemble = await replaceDisk(t)
  ensemble.member(2).crash('kill')
  declareNew(ensemble.member(2).disk)
  ensemble.member(2).start()
  await after(ensemble, 20_000)
  t.regex(ensemble.violation!.rule, /^BROADCAST-/)
})

test('ELECTION-22: an empty server that crashes at any step of its first synchronization still loses no write', async (t) => {
  for (let operation = 1; operation <= 40; operation++) {
    const ensemble = await three(t, {})
    const empty = ensemble.member(1)
    empty.wipe()
    empty.crashAtDisk(operation, () => {})
    empty.start()
    await after(ensemble, 2000)
    empty.disarm()
    for (const member of ensemble.members) member.crash('kill')
    empty.start()
    await after(ensemble, 500)
    const { epochs, tree } = empty.server!
    const votesWithoutData = epochs.accepted > 0 && tree.lastProcessedZxid === 0n
    t.false(votesWithoutData, `operation ${operation}`)
  }
})
