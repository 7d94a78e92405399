/** A simulated ensemble that restores a backup while its servers fail. Every step is compared with the spec's machines. */
import type { ExecutionContext } from 'ava'
import type { BackupError } from '../../../src/server/backup/backup.js'
import { applyFault, healAll } from '../../../src/simulate/ensemble/apply-fault.js'
import type { TimedFault } from '../../../src/simulate/ensemble/fault.js'
import { SimulatedEnsemble } from '../../../src/simulate/ensemble/simulated-ensemble.js'
import type { SimulatedMember } from '../../../src/simulate/ensemble/simulated-member.js'

/** The oracles of commits know no restoration: for them a history only grows. */
const unvalidated = { last: 0n, appended() {}, committed() {}, leads() {}, serves() {} }

interface Outcome {
  /** The problem that the server reported; null if it restored the backup, undefined if it crashed. */
  readonly reported: string | null | undefined
  /** Whether each server has the backup's tree in the end, and not the earlier one. */
  readonly isRestored: readonly (boolean | undefined)[]
  readonly isSame: boolean
  readonly violation: string | undefined
}

/** All servers have the same tree, and the report doesn't contradict it. */
export function demandSound(t: ExecutionContext, outcome: Outcome, about = ''): void {
  const { reported, isRestored, isSame, violation } = outcome
  t.is(violation, undefined, about)
  t.true(isSame, about)
  const [first] = isRestored
  t.deepEqual(isRestored, [first, first, first], about)
  if (reported === null) t.true(first, `${about}: reported as restored`)
  if (reported === 'unavailable') t.false(first, `${about}: reported as not restored`)
}

/** @param faults with times from the restoration's beginning on; `leader` is the server that restores */
export async function restoreWith(
  seed: number,
  faults: (leader: number) => readonly TimedFault[],
): Promise<Outcome> {
  const schedule = { seed, servers: 3, observers: 0, clients: 2, duration: 0, faults: [] }
  const ensemble = new SimulatedEnsemble(schedule)
  const { queue, members } = ensemble
  const after = (ms: number) => ensemble.runUntil(queue.now + ms)
  ensemble.start()
  await after(10_000)
  const leader = members.find(({ server }) => server?.serving === 'leading')!
  const { file, zxid } = (await resultOf(ensemble, leader, leader.server!.backup.snapshot()))!.value!
  const backup = leader.disk.read(file)
  await after(10_000)
  for (const client of ensemble.clients.splice(0)) client.vanish()
  await after(1000)
  if (ensemble.violation !== undefined) throw ensemble.violation
  // Its path can be that of an earlier znode.
  const [path, { czxid }] = [...leader.server!.tree.entries()].find(
    ([, znode]) => znode.czxid > zxid && znode.ephemeralOwner === 0n,
  )!
  Object.assign(ensemble, { commits: unvalidated, disks: unvalidated })
  for (const { at, fault } of faults(Number(leader.sid))) queue.after(at, () => applyFault(ensemble, fault))
  const restoring = leader.server!.backup.restore(
    (async function* () {
      yield backup
    })(),
  )
  const result = await resultOf(ensemble, leader, restoring)
  await after(20_000)
  healAll(ensemble)
  await after(60_000)
  const trees = members.map(({ server }) => server?.core && server.tree)
  return {
    reported: result && (result.error === undefined ? null : result.error.problem),
    isRestored: trees.map((tree) => tree && tree.get(path)?.czxid !== czxid),
    isSame: new Set(trees.map((tree) => tree?.digest?.value)).size === 1,
    violation: (ensemble.violation as Error | undefined)?.message,
  }
}

/** How a promise of a server settles; undefined if the server crashes before. */
async function resultOf<Value>(
  ensemble: SimulatedEnsemble,
  member: SimulatedMember,
  promise: Promise<Value>,
): Promise<{ readonly value?: Value; readonly error?: BackupError } | undefined> {
  let result: { readonly value?: Value; readonly error?: BackupError } | undefined
  promise.then(
    (value) => (result = { value }),
    (error: BackupError) => (result = { error }),
  )
  const { server } = member
  while (result === undefined && member.server === server) await ensemble.runUntil(ensemble.queue.now + 50)
  return result
}
