/**
 * Coverage-guided test generation for `run-schedules.ts`. A schedule is a seeded random walk through the spec's ensemble model. The generator
 * prefers walks that would expose a known bug, or that reach a rare "situation": a state of the server under test with an event and its
 * reaction. Like a fuzzer, it keeps the walks that have reached one, and extends them.
 *
 * A choice is one step of a walk, and a numeric `choices` the length of a prefix. A turn is a step of the server under test. The
 * "world" is the model's environment, which causes faults, elections and requests. A "mistake" is a known bug.
 */
import { setImmediate } from 'node:timers/promises'
import { lastLogged } from '../../../../spec/broadcast/store.js'
import type { Server } from '../../../../spec/ensemble/ensemble-server.js'
import { Random } from '../../../base/random/random.js'
import {
  type InitialEnsemble,
  ensemblesByDisk,
  fresh,
  type EnsemblesWithDisk,
  testedOf,
} from './initial-disks.js'
import { type Prefix, KnownMistakes } from './known-mistakes.js'
import { extendWalk } from './random-walk.js'
import { ScheduledEnsemble } from './schedule.js'
import type { Schedule, ScheduleTurn } from './turn.js'
import type { PeerVariant } from './variant/peer-variant.js'

/** Number of schedules kept for each situation, because not all can be extended. */
const pathsPerSituation = 3
/** How many candidates are generated for each schedule that is run. */
const candidates = 40

export class ScheduleGenerator {
  private readonly random: Random
  /** How many schedules reached each situation, and the latest of them. */
  private readonly situations = new Map<string, { times: number; paths: readonly ScheduledEnsemble[] }>()
  private readonly testedSituations = new Set<string>()
  /** How many schedules ended with each wrong packet. */
  private readonly wrongPackets = new Map<string, number>()
  private readonly known = new KnownMistakes()

  /** Initial disks that no schedule has used yet. */
  private disks: readonly EnsemblesWithDisk[] = []
  /** The number of schedules so far. Every second one draws its new candidates from prepared disks. */
  private made = 0

  constructor(
    seed: number,
    private readonly variant?: PeerVariant,
  ) {
    this.random = new Random(seed)
  }

  /** The next schedule. Generation pauses regularly, so that schedules can be run in the meantime, but calls must not overlap. */
  async next(): Promise<Schedule> {
    const { variant } = this
    const made: ScheduledEnsemble[] = []
    const disk = this.made++ % 2 === 0 ? undefined : this.nextDisk()
    for (; made.length < candidates; await setImmediate()) {
      // A quarter of the candidates start from an initial state, or half of them with an initial disk. The others extend earlier ones.
      const isNew = this.random.below(4) < (disk === undefined ? 1 : 2)
      const initial = disk === undefined ? fresh : this.afterCrash(disk)
      const from = isNew ? undefined : this.pathToExtend()
      const schedule = extendWalk(from ?? new ScheduledEnsemble({ ...initial, variant }), this.random)
      this.learn(schedule)
      made.push(schedule)
    }
    const exposure = this.known.exposureIn(made, this.random)
    if (exposure !== undefined) {
      const { schedule, choices, ending } = exposure
      // If a step exposes the mistake, the ending may expose another one.
      const prefix = ending === undefined ? this.withWrongPacket(schedule, choices) : { choices, ending }
      return this.run(schedule, prefix ?? { choices, ending: 'crash' })
    }
    const scored = made.map((schedule) => ({ schedule, score: this.scoreOf(schedule) }))
    const { schedule } = scored.reduce((best, each) => (each.score > best.score ? each : best))
    const whole: Prefix = { choices: schedule.taken.length, ending: 'crash' }
    return this.run(
      schedule,
      (this.random.below(2) === 0 ? undefined : this.withWrongPacket(schedule)) ?? whole,
    )
  }

  /** Records a prefix as tested, and returns it as the schedule to run. */
  private run(schedule: ScheduledEnsemble, { choices, ending }: Prefix): Schedule {
    for (const turn of schedule.turns)
      if (turn.choices <= choices) this.testedSituations.add(situationOf(turn))
    this.known.run(schedule, { choices, ending })
    return { initial: schedule.initial, choices: schedule.taken.slice(0, choices), ending }
  }

  /** Ends a schedule at a point where another server can send a forbidden packet: the least used type. */
  private withWrongPacket(schedule: ScheduledEnsemble, from = 1): Prefix | undefined {
    const prefixes = new Map<string, Prefix[]>()
    for (let choices = from; choices <= schedule.taken.length; choices++)
      for (const { event, name } of schedule.refused(choices))
        prefixes.set(name, [...(prefixes.get(name) ?? []), { choices, ending: event.type }])
    const times = (name: string) => this.wrongPackets.get(name) ?? 0
    if (prefixes.size === 0) return undefined
    const fewest = Math.min(...[...prefixes.keys()].map(times))
    const rarest = this.random.pick([...prefixes.keys()].filter((name) => times(name) === fewest))
    this.wrongPackets.set(rarest, times(rarest) + 1)
    return this.random.pick(prefixes.get(rarest)!)
  }

  /** All disks in random order, then again. */
  private nextDisk(): EnsemblesWithDisk {
    if (this.disks.length === 0) this.disks = ensemblesByDisk()
    const disk = this.random.pick(this.disks)
    this.disks = this.disks.filter((each) => each !== disk)
    return disk
  }

  /** As after a crash of all servers: some have restarted already. */
  private afterCrash(disk: EnsemblesWithDisk): InitialEnsemble {
    const initial = this.random.pick(this.random.pick(disk))
    const sids = Array.from({ length: initial.servers }, (_, at) => at + 1)
    return { ...initial, down: sids.filter(() => this.random.below(2) === 0) }
  }

  /** A schedule near a known mistake or a rare situation; undefined at first. */
  private pathToExtend(): ScheduledEnsemble | undefined {
    const near = this.known.pathsNearby()
    if (near.length > 0 && this.random.below(3) === 0) return this.random.pick(this.random.pick(near))
    return this.situations.size > 0 ? this.rarestPath() : undefined
  }

  /** Tournament selection: a schedule that has reached the rarest of eight random situations. */
  private rarestPath(): ScheduledEnsemble {
    const all = [...this.situations.values()]
    const some = Array.from({ length: 8 }, () => this.random.pick(all))
    const rarest = some.reduce((best, each) => (each.times < best.times ? each : best))
    return this.random.pick(rarest.paths)
  }

  private learn(schedule: ScheduledEnsemble): void {
    const first = new Map<string, number>()
    const reach = (situation: string, choices: number) =>
      void (first.has(situation) || first.set(situation, choices))
    for (const turn of schedule.turns) reach(situationOf(turn), turn.choices)
    for (let choices = 1; choices <= schedule.taken.length; choices++)
      reach(`is to get ${packetsDue(schedule, choices)}`, choices)
    for (const [situation, choices] of first) {
      const { times = 0, paths = [] } = this.situations.get(situation) ?? {}
      const latest = [...paths, schedule.upTo(choices)].slice(-pathsPerSituation)
      this.situations.set(situation, { times: times + 1, paths: latest })
    }
    this.known.learn(schedule)
  }

  /** Higher for rare situations that were not run yet. */
  private scoreOf({ turns }: ScheduledEnsemble): number {
    const situations = [...new Set(turns.map(situationOf))]
    return situations.reduce(
      (sum, each) => sum + (this.testedSituations.has(each) ? 0.1 : 1) / this.situations.get(each)!.times,
      0,
    )
  }
}

/** The situation of the server under test in a turn: its state, the event and the expected reaction. */
export function situationOf({ before, event, rules }: ScheduleTurn): string {
  const state = before.life === 'leading' || before.life === 'following' ? before.state : before.life
  const about = event.type === 'TRUNC' ? `to ${placeInLog(event.zxid, before)}` : ''
  return `${state} ${synchronization(before)}${acknowledged(before)} ${event.type} ${about} ${rules.join()}`
}

/** The types of the packets that the server under test will get from its leader. */
function packetsDue(schedule: ScheduledEnsemble, choices: number): string {
  const { locals, channels } = schedule.stateAfter(choices)
  const sid = testedOf(schedule.initial.servers)
  const server = locals[sid - 1]!
  if (server.life !== 'following') return ''
  const leader = locals[server.peer.leader - 1]!
  const learners = leader.life === 'leading' ? leader.peer.learners : []
  const queue = learners.find((learner) => learner.sid === sid)?.queue ?? []
  const sent = channels[0]![server.peer.leader - 1]![sid - 1]!
  return [...new Set([...sent, ...queue].map((packet) => packet?.type ?? 'its end'))].join(' ')
}

/** The number of ACKs of a leader's oldest outstanding proposal. */
function acknowledged(server: Server): string {
  const oldest = server.life === 'leading' ? server.peer.outstanding[0] : undefined
  return oldest === undefined ? '' : `${oldest.acks.length} of ${server.peer.ensemble.participants.length}`
}

/** How a learner is being synchronized, and whether its memory is ahead of its disk. */
function synchronization(server: Server): string {
  if (server.life !== 'following' || server.peer.syncMode === null) return ''
  const { syncMode, database, disk } = server.peer
  return `${syncMode} ${database.lastProcessed > lastLogged(disk) ? 'ahead of its disk' : ''}`
}

function placeInLog(zxid: number, { peer: { disk } }: Server): string {
  const last = disk.log.at(-1)?.zxid ?? 0
  if (disk.snapshot.zxid > zxid) return 'within a snapshot'
  if (disk.log.some((txn) => txn.zxid === zxid)) return 'a logged one'
  return last > zxid ? 'one that is not logged' : 'one behind the log'
}
