/** `npm run bench -- disks`: writes on disks whose syncs take milliseconds. */
import { join } from 'node:path'
import { ScratchFolder } from '../../../src/base/io/scratch-folder.js'
import { execCommand } from '../../../src/base/io/server-process.js'
import { type ContenderName, type Servers, startContender } from '../contenders.js'
import { EnsembleContender, usualSettings } from '../ensemble-contender.js'
import { type Round, summarize, type WarmUp } from '../figures.js'
import { type BenchOptions, prepare } from '../rounds.js'
import { Generators, type LoadShape } from '../run-generators.js'
import { alternate, type Schedule, warmUp } from '../warm-rounds.js'
import { type DiskLoad, diskLoads, type DiskRow } from './disk-table.js'
import { SlowDisk } from './slow-disk.js'

/** Apache takes whole milliseconds. */
const flushDelays = [0, 1, 2, 4]
/** The ring of a connection that writes at a fixed rate: enough for a stall of seconds. */
const pacedSlots = 256

interface Setup {
  readonly name: ContenderName
  readonly flushDelay: number
}

interface RunningServers extends Setup, Servers {
  stop(): Promise<void>
}

type Plan = Schedule & Pick<BenchOptions, 'contenders' | 'leadInMs'>

export async function benchDisks(plan: Plan, isAsked: (name: string) => boolean): Promise<DiskRow[]> {
  const asked = diskLoads.filter(({ name }) => isAsked(name))
  if (asked.length === 0)
    throw new RangeError(`--only matches no row; expected a part of a name such as "${diskLoads[0]!.name}"`)
  const rows: DiskRow[] = []
  for (const servers of new Set(asked.map((load) => load.servers)))
    rows.push(
      ...(await measureServers(
        servers,
        asked.filter((load) => load.servers === servers),
        plan,
      )),
    )
  return rows
}

async function measureServers(servers: number, loads: readonly DiskLoad[], plan: Plan): Promise<DiskRow[]> {
  const setups = plan.contenders.flatMap((name) =>
    (name === 'apache' ? flushDelays : [0]).map((flushDelay) => ({ name, flushDelay })),
  )
  const folder = new ScratchFolder('bench')
  const runningServers: RunningServers[] = []
  try {
    const disk = new SlowDisk(folder.path)
    for (const [at, setup] of setups.entries())
      runningServers.push(await start(setup, servers, disk, join(folder.path, String(at))))
    for (const { ports } of runningServers) await prepare(ports[0]!)
    return await Generators.during(1, async (generators) => {
      const trials = (name: string, load: LoadShape) =>
        runningServers.map((each) =>
          generators.trial(`${name}, ${formatSetup(each)}`, each, load, plan.leadInMs),
        )
      // On a slow disk the rate is flat even while the code is cold, so the warm-up has no delay.
      const warmUps: WarmUp[] = []
      for (const trial of trials('no delay', buildLoad({ clients: 32 })))
        warmUps.push(await warmUp(trial, plan))
      const rows: DiskRow[] = []
      for (const load of loads) {
        disk.setSyncMs(load.syncMs)
        rows.push(buildRow(load, setups, await alternate(trials(load.name, buildLoad(load)), warmUps, plan)))
      }
      return rows
    })
  } finally {
    await Promise.all(runningServers.map((each) => each.stop()))
    folder.remove()
  }
}

async function start(
  setup: Setup,
  servers: number,
  { variables }: SlowDisk,
  folder: string,
): Promise<RunningServers> {
  const { name, flushDelay } = setup
  // By default Apache waits a third of flushDelay for the next write, which it rounds down to 0.
  const settings = flushDelay === 0 ? [] : [`flushDelay=${flushDelay}`, 'maxWriteQueuePollTime=1']
  if (servers === 1) {
    const server = await startContender(name, folder, settings, variables)
    return { ...setup, ports: server.ports, pids: server.pids, stop: () => server.stop() }
  }
  const assignments = Object.entries(variables).map(([key, value]) => `${key}=${value}`)
  const ensemble = await EnsembleContender.start(name, folder, {
    settings: [...usualSettings, ...settings],
    command: (...words) => execCommand('env', ...assignments, ...words),
  })
  return { ...setup, ...(await ensemble.followersFirst()), stop: () => ensemble.stop() }
}

function buildLoad({ clients, rate }: Pick<DiskLoad, 'clients' | 'rate'>): LoadShape {
  const pace = rate === undefined ? { outstanding: 1 } : { outstanding: pacedSlots, rate }
  return { request: 'setData', connections: clients, ...pace }
}

function buildRow(load: DiskLoad, setups: readonly Setup[], rounds: readonly Round[][]): DiskRow {
  const results = setups.map((setup, at) => {
    const early = rounds[at]!.find(({ p50 }) => p50 < load.syncMs)
    if (early !== undefined)
      throw new Error(
        `${load.name}, ${formatSetup(setup)}: writes take ${early.p50} ms, so they don't wait for the delayed sync`,
      )
    return { ...setup, ...summarize(rounds[at]!) }
  })
  return {
    ...load,
    zoospec: results.find(({ name }) => name === 'zoospec')!,
    apache: results.filter(({ name }) => name === 'apache'),
  }
}

const formatSetup = ({ name, flushDelay }: Setup): string =>
  flushDelay === 0 ? name : `${name} with flushDelay=${flushDelay}`
