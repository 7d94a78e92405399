/** `npm run bench -- overload`: three servers take all abusive clients at once, within a bound of memory (WIRE-84, WIRE-86, WIRE-87). */
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { ScratchFolder } from '../../../src/base/io/scratch-folder.js'
import { execCommand } from '../../../src/base/io/server-process.js'
import { amount, bytes, duration } from '../../../src/base/text/format-numbers.js'
import { EnsembleContender } from '../ensemble-contender.js'
import type { BenchOptions } from '../rounds.js'
import { countElections, countLostWrites, countWarnings, MemoryWatch } from './inspect-server.js'
import type { OverloadOutcome } from './overload-report.js'
import { WellBehavedClient } from './well-behaved-client.js'
import { abusiveKinds } from './abusive-clients.js'
import { AbusiveProcess, type Tallies } from './abusive-process.js'
import { plantTree } from './abusive-tree.js'

type Plan = Pick<BenchOptions, 'measureMs' | 'scale' | 'progress'>

/** The usual timeouts of an ensemble. */
const settings = [
  'tickTime=2000',
  'initLimit=10',
  'syncLimit=5',
  'maxClientCnxns=0',
  '4lw.commands.whitelist=*',
]
const logName = 'output.txt'
const progressEveryMs = 10_000
/** How long a server may take to answer before and after the load. */
const timeoutMs = 60_000

/** Runs for `measureMs`, or until a server dies. */
export async function benchOverload(
  plan: Plan,
  isAsked: (name: string) => boolean,
): Promise<OverloadOutcome> {
  const kinds = abusiveKinds.map(({ name }) => name).filter(isAsked)
  if (kinds.length === 0)
    throw new RangeError(
      `--only matches no abusive client; expected a part of: ${abusiveKinds.map(({ name }) => name).join('; ')}`,
    )
  if (process.platform !== 'linux') throw new Error("overload needs Linux, to read the servers' memory")
  const folder = new ScratchFolder('bench')
  const ensemble = await EnsembleContender.start('zoospec', folder.path, {
    settings,
    command: (...words) => `${execCommand(...words)} >${logName} 2>&1`,
  })
  const wellBehaved: WellBehavedClient[] = []
  try {
    await plantTree(ensemble.portOf(await ensemble.leader()), plan.scale)
    for (const port of ensemble.ports) wellBehaved.push(await WellBehavedClient.start(port))
    const began = Date.now()
    const outcome = await observe(ensemble, wellBehaved, kinds, plan)
    return {
      ...outcome,
      warnings: await countWarnings(
        ensemble.sids.map((sid) => join(folder.path, String(sid), logName)),
        began,
      ),
    }
  } finally {
    await Promise.all(wellBehaved.map((client) => client.close()))
    await Promise.all(ensemble.sids.map((sid) => ensemble.endServer(sid, true)))
    folder.remove()
  }
}

async function observe(
  ensemble: EnsembleContender,
  wellBehaved: readonly WellBehavedClient[],
  kinds: readonly string[],
  plan: Plan,
): Promise<Omit<OverloadOutcome, 'warnings'>> {
  const { ports, sids, pids } = ensemble
  const leader = await ensemble.leader()
  const memory = pids.map((pid) => new MemoryWatch(pid))
  const timeoutFor = (at: number): AbortSignal =>
    memory[at]!.isAlive ? AbortSignal.timeout(timeoutMs) : AbortSignal.abort()
  const before = await Promise.all(ports.map((port, at) => countElections(port, timeoutFor(at))))
  const abusive = new AbusiveProcess({ kinds, ports, size: plan.scale, rests: true })
  const load = await follow(abusive, memory, wellBehaved, plan).finally(() => abusive.stop())
  plan.progress('checking sessions, writes and elections')
  const sessions = await Promise.all(wellBehaved.map((client, at) => client.finish(timeoutFor(at))))
  const names = wellBehaved.flatMap(({ acknowledged }) => acknowledged)
  const servers = ports.map(async (port, at) => {
    const signal = timeoutFor(at)
    const lostWrites = await countLostWrites(port, names, load.tallies, signal)
    const after = await countElections(port, signal)
    const elections = after === null ? null : after - (before[at] ?? 0)
    memory[at]!.sample()
    const { isAlive, peak } = memory[at]!
    const { acknowledged, failed, longestMs } = wellBehaved[at]!
    return {
      sid: sids[at]!,
      isAlive,
      peak,
      elections,
      lostWrites,
      polite: { hasSession: sessions[at]!, writes: acknowledged.length, failed, longestMs },
    }
  })
  return { ...load, leader, servers: await Promise.all(servers) }
}

/** Samples the memory and shows the progress while the load runs. */
async function follow(
  abusive: AbusiveProcess,
  memory: readonly MemoryWatch[],
  wellBehaved: readonly WellBehavedClient[],
  { measureMs, progress }: Plan,
): Promise<{ readonly seconds: number; readonly tallies: Tallies }> {
  await abusive.tallies()
  const began = performance.now()
  const elapsed = (): number => performance.now() - began
  for (let shown = 0; elapsed() < measureMs && memory.every(({ isAlive }) => isAlive);) {
    await sleep(100)
    for (const watch of memory) watch.sample()
    if (elapsed() - shown < progressEveryMs) continue
    shown = elapsed()
    const done = Object.values(await abusive.tallies()).reduce((sum, tally) => sum + tally.done, 0)
    const peaks = memory.map(({ peak }) => bytes(peak)).join(', ')
    const writes = wellBehaved.map(({ acknowledged }) => acknowledged.length).join(', ')
    progress(
      `${duration(shown / 1000)} of ${duration(measureMs / 1000)}: peak memory ${peaks}; ${amount(done)} abusive requests done; well-behaved writes ${writes}`,
    )
  }
  return { seconds: elapsed() / 1000, tallies: await abusive.tallies() }
}
