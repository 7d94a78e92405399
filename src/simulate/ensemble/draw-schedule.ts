/** Generates the random fault schedule of a run of `zoospec simulate` from its seed. */
import { Random } from '../../base/random/random.js'
import { deriveBounds, realTimings, tickTime, timingOf } from '../liveness/bounds.js'
import { observationTime, sparesQuorum } from '../liveness/phase.js'
import { probeKinds, probeLoads } from '../liveness/probe-loads.js'
import { abusiveKinds, type AbusiveLoad, abusiveLoads } from '../overload/abusive-loads.js'
import { drawLimits, maxPause, slowestDisk } from '../overload/small-limits.js'
import {
  configTypes,
  copyLists,
  editedLists,
  type Fault,
  isAboutMembers,
  operatorTypes,
  spellings,
  type Schedule,
  type TimedFault,
} from './fault.js'
import { drawReplacement } from './draw-replacement.js'
import { maxSyncTime } from './oracle/injected-faults.js'

/** The parameters that all runs of a search share. */
export type Size = Omit<Schedule, 'seed' | 'faults' | 'liveness'>

/** The kinds of faults that need no other fault and no mode, by name. */
export const faultTypes = (): readonly Fault['type'][] => [
  ...new Set([...kinds, ...latencyKinds].map(({ type }) => type)),
  'reconfigure',
]

/** One seed gives independent random streams. Each part of a schedule, and the run itself, uses its own. */
const stream = 1

interface DrawInput {
  readonly random: Random
  readonly size: Size
  /** A server, and another. */
  readonly sid: number
  readonly other: number
  /** How long it lasts, in milliseconds. */
  readonly for: number
}

/** A generator of one kind of fault. `weight` is its relative probability. */
interface Kind {
  readonly type: Fault['type']
  readonly weight: number
  readonly draw: (of: DrawInput) => Fault
  /** Whether an ensemble of a size can have it. */
  readonly isFor: (size: Size) => boolean
}

type Details<Type extends Fault['type']> = Omit<Extract<Fault, { readonly type: Type }>, 'type' | 'for'>

/** A fault that happens once. @param draw its fields */
const once = <const Type extends Fault['type']>(
  type: Type,
  weight: number,
  draw: (of: DrawInput) => Details<Type>,
  isFor: Kind['isFor'] = () => true,
): Kind => ({ type, weight, draw: (of) => ({ type, ...draw(of) }) as unknown as Fault, isFor })

/** A fault that ends after a while. */
const lasting: typeof once = (type, weight, draw, isFor) => {
  const kind = once(type, weight, draw, isFor)
  return { ...kind, draw: (of) => ({ ...kind.draw(of), for: of.for }) as Fault }
}

const isSeveral = ({ servers, observers }: Size) => servers + observers > 1
/** Only clients of recipes need injected client faults. The others disconnect and pause by themselves. */
const hasRecipes = ({ recipes }: Size) => recipes !== undefined
const cuts = ['ordered', 'scattered'] as const
const server = ({ sid }: DrawInput) => ({ sid })
const client = ({ random, size }: DrawInput) => ({ client: random.below(size.clients) })

const kinds: readonly Kind[] = [
  lasting('crash', 12, ({ sid }) => ({ sid, kind: 'kill' as const })),
  lasting('crash', 8, ({ sid }) => ({ sid, kind: 'ordered' as const })),
  lasting('crash', 8, ({ sid }) => ({ sid, kind: 'scattered' as const })),
  lasting('powerLoss', 8, ({ random }) => ({ kind: random.pick(cuts) })),
  lasting('crashAtDisk', 12, ({ random, sid }) => ({ sid, operation: 1 + random.below(40) })),
  lasting('cut', 8, ({ sid, other }) => ({ from: sid, to: other }), isSeveral),
  lasting('isolate', 8, server),
  lasting('split', 6, ({ random, size }) => ({ side: sideOf(random, size) })),
  once('reset', 8, ({ sid, other }) => ({ a: sid, b: other }), isSeveral),
  lasting('slowNetwork', 5, ({ random }) => ({ most: 20 + random.below(400) })),
  lasting('slowDisk', 5, ({ random, sid }) => ({ sid, factor: 10 + random.below(300) })),
  lasting('fullDisk', 3, server),
  once('setClock', 3, ({ random, sid }) => ({ sid, ahead: random.below(120_000) - 60_000 })),
  lasting('clockRate', 3, ({ random, sid }) => ({ sid, rate: 0.9 + random.part() * 0.2 })),
  lasting(
    'wipe',
    3,
    ({ random, size }) => ({ sid: size.servers + 1 + random.below(size.observers) }),
    ({ observers }) => observers > 0,
  ),
  once('loseClient', 4, client),
  once('endClient', 8, client, hasRecipes),
  lasting('pauseClient', 12, client, hasRecipes),
  lasting('isolateClient', 12, client, hasRecipes),
  once('resetClient', 20, client, hasRecipes),
]

/**
 * A delay in ms, up to one of the clients' session timeouts. Squaring puts half below a quarter of it, where locks still work.
 */
const drawLatency = ({ random }: DrawInput): number =>
  Math.ceil(random.pick([1000, 1500, 4000, 10_000]) * (1 - random.part()) ** 2)

/** Only for recipes. They have a stream of their own, so other faults of a seed stay the same. */
const latencyKinds: readonly Kind[] = [
  lasting('slowClient', 3, (of) => ({
    ...client(of),
    direction: of.random.pick(['in', 'out', 'both'] as const),
    most: drawLatency(of),
  })),
  lasting('slowLink', 2, (of) => ({ from: of.sid, to: of.other, most: drawLatency(of) }), isSeveral),
  lasting('slowDisk', 1, (of) => ({ sid: of.sid, factor: Math.ceil((2 * drawLatency(of)) / maxSyncTime) })),
]
const latencyStream = 8

function drawLatencies(seed: number, size: Size, only?: readonly Fault['type'][]): readonly TimedFault[] {
  const random = new Random(seed, latencyStream)
  const chosen = latencyKinds.filter(({ type, isFor }) => isFor(size) && (only?.includes(type) ?? true))
  return drawFaults(random, size, chosen, random.pick([1000, 3000, 10_000]))
}

/** None of these justifies an election, or the end of a live session. */
const overloadKinds: readonly Kind[] = [
  lasting('rudeClients', 16, ({ random, sid }) => {
    const kind = random.pick(abusiveKinds)
    return { kind, count: 1 + random.below(abusiveLoads[kind].max), sid }
  }),
  lasting('slowDisk', 2, ({ random, sid }) => ({ sid, factor: 2 + random.below(slowestDisk - 1) })),
  lasting('slowLearner', 1, server),
  lasting('stopLearner', 1, server),
  once('pauseLeader', 1, ({ random }) => ({ for: random.below(maxPause) })),
]
const overloadStream = 6

/** @param only the kinds of faults to draw; by default each seed draws its own selection, and none beside overload */
export function drawSchedule(seed: number, size: Size, only?: readonly Fault['type'][]): Schedule {
  if (size.overload !== true) return { seed, ...size, faults: drawFailures(seed, size, only) }
  const overload = drawFaults(new Random(seed, overloadStream), size, overloadKinds, 1000)
  const faults = [...overload, ...drawFailures(seed, size, only ?? [])].sort((a, b) => a.at - b.at)
  return { seed, ...size, faults }
}

/** Faults that stall a server without an error. @param unit the bytes by which the run's memory limits are scaled */
const stallingKinds = (unit: number): readonly Kind[] => [
  lasting('hungDisk', 40, ({ random, sid }) => ({ sid, files: random.pick(['log', 'all'] as const) })),
  lasting('thinLink', 50, ({ random, sid }) => ({
    sid,
    direction: random.pick(['in', 'out', 'both'] as const),
    rate: unit * random.pick([1 / 16, 1 / 4, 1, 4]),
  })),
  once('dropConnections', 15, ({ random, size, sid }) =>
    random.below(4) === 0 ? { sids: [sid], idle: 0 } : { sids: allSids(size), idle: 2500 },
  ),
  lasting('failLookups', 15, ({ random, size }) => ({
    sids: random.below(2) === 0 ? allSids(size) : sideOf(random, size),
    delay: random.pick([0, 10_000, 30_000]),
  })),
]

/** The names of the servers' faults that need a liveness phase. */
export const stallingTypes: readonly Fault['type'][] = [
  ...stallingKinds(0).map(({ type }) => type),
  'slowHousekeeping',
]

/** Floods are short, because they are expensive to simulate. */
const loadKinds: readonly Kind[] = [
  once('probeClients', 6, ({ random, size, sid }) => {
    const kind = random.pick(probeKinds)
    return { kind, count: 1 + random.below(probeLoads[kind].maxCount), sid, for: observationTime(size) }
  }),
  once('rudeClients', 2, ({ random, sid }) => {
    const kind = random.pick(abusiveKinds)
    const { max, reads, stallsInFrame }: AbusiveLoad = abusiveLoads[kind]
    const stalls = reads === 'never' || stallsInFrame === true
    return { kind, count: 1 + random.below(max), sid, for: stalls ? 20_000 : 2000 }
  }),
  lasting('restartXids', 1, () => ({})),
]
const livenessStream = 7
/** In the liveness phase, faults begin within this many ms after `calm`, in which restarted servers resolve their peers. */
const onset = 6000

/** Draws a schedule with a liveness phase. @param only the kinds of the servers' faults; all by default */
export function drawLivenessSchedule(seed: number, size: Size, only?: readonly Fault['type'][]): Schedule {
  const random = new Random(seed, livenessStream)
  const { unit } = drawLimits(seed).scale
  const quorum = allSids(size).slice(0, size.servers)
  // Shrink to a minimal majority. Prefer to drop the highest sid: it usually leads, and a faulty leader is the hardest case.
  while (2 * (quorum.length - 1) > size.servers)
    quorum.splice(random.below(3) === 0 ? -1 : random.below(quorum.length), 1)
  const socketBuffer = unit * random.pick([1 / 16, 1, 4])
  const chosen = [...kinds, ...stallingKinds(unit)].filter(
    ({ type, isFor }) => isFor(size) && (only?.includes(type) ?? true),
  )
  const drawLate = (from: readonly Kind[], every: number, span: number) =>
    drawFaults(random, { ...size, duration: calm + span }, from, every)
      .filter(({ fault }) => sparesQuorum(fault, quorum))
      .map(({ at, fault }) => ({ at: size.duration + at, fault }))
  const faults = [
    ...drawFaults(random, size, [...chosen, ...loadKinds], random.pick([2500, 8000, 30_000])),
    ...drawLate(chosen, random.pick([800, 2000]), onset),
    ...drawLate(loadKinds, 3000, 2 * onset),
  ].sort((a, b) => a.at - b.at)
  const liveness = { quorum, socketBuffer, timing: random.pick(realTimings) }
  const schedule = prependOutages({ seed, ...size, liveness, faults }, random, only)
  return (only?.includes('slowHousekeeping') ?? random.below(2) === 0)
    ? slowHousekeeping(schedule, random)
    : schedule
}

/** Slows the housekeeping of one server or of all for the whole run, so that it meets every other fault. */
function slowHousekeeping(schedule: Schedule, random: Random): Schedule {
  const all = allSids(schedule)
  const sids = random.below(2) === 0 ? all : [random.pick(all)]
  const delay = random.pick([200, 3000, 60_000])
  const fault = { type: 'slowHousekeeping', sids, delay, for: schedule.duration } as const
  return { ...schedule, faults: [{ at: 0, fault }, ...schedule.faults] }
}

/** Begins a schedule with one fault that hits a server or all of them several times, and with the time to recover from it. */
function prependOutages(schedule: Schedule, random: Random, only?: readonly Fault['type'][]): Schedule {
  const timing = timingOf(schedule)
  const timeout = timing.syncLimit * timing.tickTime
  const span = timeout * random.pick([0.5, 1.5, 1.5, 3])
  const factor = Math.ceil((timeout / maxSyncTime) * random.pick([0.5, 1, 2]))
  const faults = (
    [
      { type: 'isolate' },
      { type: 'hungDisk', files: random.pick(['log', 'all'] as const) },
      { type: 'slowDisk', factor },
      { type: 'crash', kind: random.pick(['kill', 'ordered'] as const) },
    ] as const
  ).filter(({ type }) => only?.includes(type) ?? true)
  if (faults.length === 0) return schedule
  const fault = random.pick(faults)
  const sids = random.below(2) === 0 ? allSids(schedule) : [random.pick([1, schedule.servers])]
  const period = span + tickTime * random.pick([1, 3])
  const starts = Array.from({ length: 2 + random.below(3) }, (_, at) => calm + at * period)
  const length = starts.at(-1)! + span + deriveBounds(schedule).oneFailover + 3 * tickTime
  return {
    ...schedule,
    duration: length + schedule.duration,
    faults: [
      ...starts.flatMap((at) => sids.map((sid) => ({ at, fault: { ...fault, sid, for: span } }))),
      ...schedule.faults.map((fault) => ({ ...fault, at: length + fault.at })),
    ],
  }
}

function drawFailures(
  seed: number,
  size: Size,
  only: readonly Fault['type'][] | undefined,
): readonly TimedFault[] {
  const random = new Random(seed, stream)
  // Swarm testing: each run has its own fault rate and a random subset of the kinds, so that those often coincide.
  const every = random.pick([2000, 5000, 10_000, 30_000])
  const possible = kinds.filter(({ isFor }) => isFor(size))
  const some = possible.filter(() => random.below(2) === 0)
  const asked = possible.filter(({ type }) => only?.includes(type))
  const chosen = only !== undefined ? asked : some.length > 0 ? some : possible
  const latencies = hasRecipes(size) ? drawLatencies(seed, size, only) : []
  const replacement = drawReplacement(seed, size, only)
  const faults = [...drawFaults(random, size, chosen, every), ...latencies, ...replacement].sort(
    (a, b) => a.at - b.at,
  )
  return withChanges(faults, only?.includes('reconfigure') ? drawChanges(seed, size, only) : [])
}

/** Draws faults as a Poisson process. @param every the mean milliseconds between two faults */
function drawFaults(
  random: Random,
  size: Size,
  chosen: readonly Kind[],
  every: number,
): readonly TimedFault[] {
  const faults: TimedFault[] = []
  for (let at = calm; chosen.length > 0 && at < size.duration;) {
    at += -Math.log(1 - random.part()) * every
    if (at < size.duration) faults.push({ at: Math.round(at), fault: drawFault(random, size, chosen) })
  }
  return faults
}

function drawFault(random: Random, size: Size, chosen: readonly Kind[]): Fault {
  const all = size.servers + size.observers
  const sid = 1 + random.below(all)
  const other = 1 + ((sid + random.below(Math.max(1, all - 1))) % all)
  const span = Math.round(100 + random.part() ** 2 * 20_000)
  let left = random.part() * chosen.reduce((sum, { weight }) => sum + weight, 0)
  const kind = chosen.find(({ weight }) => (left -= weight) < 0) ?? chosen[0]!
  return kind.draw({ random, size, sid, other, for: span })
}

function allSids({ servers, observers }: Size): number[] {
  return Array.from({ length: servers + observers }, (_, at) => at + 1)
}

function sideOf(random: Random, size: Size): number[] {
  return allSids(size).filter(() => random.below(2) === 0)
}

// Draws changes of an ensemble's members. They have a stream of their own, so other faults of a seed stay the same.

const configKinds: readonly Kind[] = [
  lasting('loseConfig', 1, server),
  lasting('readOnlyConfig', 1, server),
  lasting('unwritableLists', 1, ({ random, sid }) => ({
    sid,
    lists: random.pick(['active', 'all'] as const),
  })),
  lasting('disableReconfig', 1, server),
]

const coin = (random: Random): boolean => random.below(2) === 0

const operatorKinds: readonly Kind[] = [
  once('editList', 12, ({ random, sid, for: span }) => ({
    sid,
    list: random.pick([...editedLists, 'current', 'current']),
    pick: random.below(4),
    spelling: random.pick([...spellings, 'same', 'respelled']),
    file: random.pick(['zoo.cfg', 'zoo.cfg', 'dynamic'] as const),
    reconfigEnabled: random.below(3) > 0,
    ifRefused: random.pick(['list', 'override'] as const),
    // Short stops leave time for reconfigs.
    for: Math.round(span / 10),
  })),
  once('overrideMembers', 1, ({ random, size, sid }) => ({
    voters: allSids(size).filter((each) => each === sid || coin(random)),
  })),
  once('copyData', 3, ({ random, size, sid, other }) => ({
    from: random.pick([
      [sid, sid, sid],
      [sid, other, random.pick(allSids(size))],
      [sid, other],
    ]),
    files: random.pick(['folder', 'version-2'] as const),
    list: random.pick([...copyLists, 'kept']),
    reconfigEnabled: coin(random),
    override: random.below(3) === 0,
  })),
]

function drawOperator(seed: number, size: Size, types: readonly Fault['type'][]): readonly TimedFault[] {
  const random = new Random(seed, operatorStream)
  const chosen = operatorKinds.filter(({ type }) => types.includes(type))
  const faults = drawFaults(random, size, chosen, random.pick([1000, 3000, 8000]))
  if (!types.includes('editList') || random.below(3) > 0) return faults
  // A rolling restart returns all servers to static lists.
  const begin = calm + random.below(size.duration)
  const edit = { type: 'editList', list: 'current', pick: 0, spelling: 'same', file: 'zoo.cfg' } as const
  const rolling = allSids(size).map((sid) => ({
    at: begin + 500 * sid,
    fault: { ...edit, sid, reconfigEnabled: false, ifRefused: 'list', for: 100 } as const,
  }))
  return [...faults, ...rolling.filter(({ at }) => at < size.duration)]
}

const operatorStream = 12
const configStream = 9
const changesStream = 4
/** Milliseconds at the start without faults. */
const calm = 3000

/**
 * Adds reconfigurations and an operator to the schedule of every fourth seed, unless it has inherited some from an earlier
 * schedule. Every eighth seed gets faults of the servers' configurations too.
 */
export function withSomeChanges(schedule: Schedule): Schedule {
  const { seed, faults } = schedule
  const inherited = faults.filter(({ fault }) => isAboutMembers(fault))
  const others = faults.filter((each) => !inherited.includes(each))
  const types = seed % 8 === 0 ? configTypes : operatorTypes
  const changes = inherited.length === 0 && seed % 4 === 0 ? drawChanges(seed, schedule, types) : inherited
  return { ...schedule, faults: withChanges(others, changes) }
}

function drawChanges(seed: number, size: Size, types: readonly Fault['type'][]): readonly TimedFault[] {
  const random = new Random(seed, changesStream)
  const every = random.pick([500, 2000, 8000])
  const changes: TimedFault[] = []
  for (let at = calm - Math.log(1 - random.part()) * every; at < size.duration;) {
    changes.push({ at: Math.round(at), fault: drawMembers(random, size.servers + size.observers) })
    at += -Math.log(1 - random.part()) * every
  }
  return [...changes, ...drawConfigFaults(seed, size, types), ...drawOperator(seed, size, types)]
}

function drawConfigFaults(seed: number, size: Size, types: readonly Fault['type'][]): readonly TimedFault[] {
  const random = new Random(seed, configStream)
  const chosen = configKinds.filter(({ type }) => types.includes(type))
  const faults = drawFaults(random, size, chosen, random.pick([3000, 8000, 20_000]))
  if (!types.includes('disableReconfig') || random.below(3) > 0) return faults
  // A voter that lacks the key from the start has never stored a list.
  const fault = { type: 'disableReconfig', sid: 1 + random.below(size.servers), for: size.duration } as const
  return [{ at: 0, fault }, ...faults]
}

/** Each server votes (60 %), observes (20 %) or is left out; `first` always votes. One member in 8 gets other ports. */
function drawMembers(random: Random, count: number): Fault {
  const all = Array.from({ length: count }, (_, at) => at + 1)
  const first = 1 + random.below(count)
  const roles = all.map((sid) => (sid === first ? 0 : random.below(10)))
  const voters = all.filter((_, at) => roles[at]! < 6)
  const observers = all.filter((_, at) => roles[at] === 6 || roles[at] === 7)
  const moved = [...voters, ...observers].filter(() => random.below(8) === 0)
  return { type: 'reconfigure', voters, observers, moved }
}

/** Merges both by time. Drops `wipe`, because it would also lose the server's stored lists (RECONFIGURATION-56). */
function withChanges(faults: readonly TimedFault[], changes: readonly TimedFault[]): readonly TimedFault[] {
  if (changes.length === 0) return faults
  return [...faults.filter(({ fault }) => fault.type !== 'wipe'), ...changes].sort((a, b) => a.at - b.at)
}
