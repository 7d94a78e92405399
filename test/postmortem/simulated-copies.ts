/** Copies of the disks of a simulated ensemble with faults, as an operator makes them: server by server and file by file, while it runs. */
import { silent } from '../../src/base/platform/logger.js'
import type { Transaction } from '../../src/core/tree/txn.js'
import type { ServerFiles } from '../../src/postmortem/files/server-files.js'
import { readLine } from '../../src/postmortem/server-logs/read-line.js'
import { emptyLog, type ServerLog } from '../../src/postmortem/server-logs/server-log.js'
import { Random } from '../../src/base/random/random.js'
import { applyFault, healAll } from '../../src/simulate/ensemble/apply-fault.js'
import { copyFilesRegularly } from '../../src/simulate/ensemble/copy-files.js'
import type { Schedule } from '../../src/simulate/ensemble/fault.js'
import { recover } from '../../src/simulate/ensemble/run-schedule.js'
import { SimulatedEnsemble } from '../../src/simulate/ensemble/simulated-ensemble.js'
import type { SimulatedMember } from '../../src/simulate/ensemble/simulated-member.js'
import { SimulatedDisk } from '../../src/simulate/simulated-disk.js'
import { lastDropped } from '../../src/server/storage/names.js'

const folder = '/data/version-2'

export interface Copy {
  readonly files: ServerFiles[]
  readonly isHealed: boolean
  /** The simulation's own record of the committed transactions, in order. */
  readonly committed: readonly Transaction[]
}

/** Copies during the faults, and a last one of a single moment after all servers serve again. */
export async function* copiesOf(schedule: Schedule): AsyncGenerator<Copy> {
  const logs = new Map<bigint, ServerLog>()
  const loggerOf = (sid: bigint) => {
    const log = logs.set(sid, logs.get(sid) ?? emptyLog()).get(sid)!
    const write = (fields: object, msg: string) =>
      readLine(
        log,
        JSON.stringify({ time: 1_700_000_000_000 + Math.floor(ensemble.queue.now), ...fields, msg }),
      )
    return { ...silent, info: write, warn: write }
  }
  const ensemble: SimulatedEnsemble = new SimulatedEnsemble(schedule, { logger: loggerOf })
  const { queue, order } = ensemble
  const committed: Transaction[] = []
  const take = order.take.bind(order)
  order.take = (transaction) => {
    committed.push(transaction)
    take(transaction)
  }
  const random = new Random(schedule.seed, 99)
  const pauseUpTo = (max: number) => ensemble.runUntil(queue.now + random.below(max))
  const copyAll = async (pause: (max: number) => Promise<void>): Promise<ServerFiles[]> => {
    const files: ServerFiles[] = []
    for (const member of ensemble.members) {
      const disk = await copyOf(member, () => pause(20), random)
      const log = schedule.seed % 2 === 0 ? structuredClone(logs.get(member.sid)) : undefined
      files.push({ name: String(member.sid), disk, snapshots: folder, logs: folder, log })
      await pause(300)
    }
    return files
  }
  ensemble.start()
  if (ensemble.administrator !== undefined) copyFilesRegularly(ensemble)
  for (const { at, fault } of schedule.faults) queue.after(at, () => applyFault(ensemble, fault))
  while (queue.now < schedule.duration && ensemble.violation === undefined) {
    await ensemble.runUntil(queue.now + 1000)
    // Most schedules are calm, and it is deposed leaders that have what others lack.
    const leader = ensemble.members.find(({ server }) => server?.mode === 'leading')
    if (leader !== undefined)
      applyFault(ensemble, { type: 'isolate', sid: Number(leader.sid), for: 1000 + random.below(5000) })
    await ensemble.runUntil(queue.now + 1000 + random.below(3000))
    yield { files: await copyAll(pauseUpTo), isHealed: false, committed }
  }
  healAll(ensemble)
  await recover(ensemble)
  // A violation stops the simulation, so the ensemble isn't healed.
  if (ensemble.violation !== undefined) throw ensemble.violation
  yield { files: await copyAll(() => Promise.resolve()), isHealed: true, committed }
}

/** As `cp -r`: it lists a folder first. A file that grows meanwhile can end within a record. */
async function copyOf(
  member: SimulatedMember,
  pause: () => Promise<void>,
  random: Random,
): Promise<SimulatedDisk> {
  const copy = new SimulatedDisk()
  const copyFolder = async (from: string): Promise<void> => {
    copy.makeFolder(from)
    const names = attempt(() => member.disk.list(from).toSorted()) ?? []
    const newestLog = names
      .filter((name) => name.startsWith('log.'))
      .sort((a, b) => a.length - b.length)
      .at(-1)
    for (const name of names) {
      const path = `${from}/${name}`
      if (lastDropped(name) !== undefined) await copyFolder(path)
      const before = name === newestLog ? attempt(() => Buffer.from(member.disk.read(path))) : undefined
      await pause()
      const bytes = attempt(() => Buffer.from(member.disk.read(path)))
      if (bytes === undefined) continue
      const grownFrom = before === undefined ? -1 : bytes.findIndex((byte, at) => byte !== (before[at] ?? 0))
      if (grownFrom > 0) bytes.fill(0, Math.min(bytes.length, grownFrom + random.below(200)))
      copy.create(path).append(bytes)
    }
  }
  await copyFolder(folder)
  return copy
}

/** Undefined for a file that has gone. */
function attempt<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch {
    return undefined
  }
}
