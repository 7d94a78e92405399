/** ELECTION-22: with `db.autocreate=false`, servers that lost their disks don't elect each other. */
// runner: computes, large
import test, { type ExecutionContext } from 'ava'
import { SimulatedEnsemble } from '../../src/simulate/ensemble/simulated-ensemble.js'

/** Three servers, each of them declared new once, that serve. */
async function three(t: ExecutionContext): Promise<SimulatedEnsemble> {
  const schedule = { seed: 1, servers: 3, observers: 0, clients: 1, duration: 0, faults: [] }
  const ensemble = new SimulatedEnsemble(schedule, {
    steering: {
      config: { 'db.autocreate': false, 'readonlymode.enabled': false },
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
