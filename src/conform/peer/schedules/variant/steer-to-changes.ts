/**
 * Generates schedules for each change of a variant in turn. A patch can be wrong by doing too little or too much, so the generator prefers
 * walks in which the change is visible, and walks that reach it in new "situations", including those in which the server must not act yet.
 */
import { setImmediate } from 'node:timers/promises'
import type { Txn } from '../../../../../spec/broadcast/broadcast-types.js'
import type { Life } from '../../../../../spec/ensemble/ensemble-server.js'
import { Random } from '../../../../base/random/random.js'
import { ensemblesByDisk, fresh } from '../initial-disks.js'
import { joinSteps } from '../mistaken-servers.js'
import { canBeRead } from '../questions.js'
import { extendWalk, type WalkBias } from '../random-walk.js'
import { ScheduledEnsemble } from '../schedule.js'
import type { Schedule, ScheduleTurn } from '../turn.js'
import type { PeerVariant } from './peer-variant.js'

interface Situation {
  /** The shortest walk that ends in it. */
  path: ScheduledEnsemble
  /** How many walks have started from it, have reached it, and were run. */
  starts: number
  walks: number
  runs: number
  readonly weight: number
}

/** How many walks are generated for each schedule that is run. */
const candidates = 120
/** Longer lists of transactions count as one situation. */
const maxLength = 4

/** Faults end most ordinary walks before several writes have queued up, so some walks have more writes and few faults. */
const biases: readonly WalkBias[] = [1, 4, 16].map(
  (factor) => (action) =>
    action === 'request' ? factor : action === 'crash' || action === 'disk error' ? 1 / factor : 1,
)

export class ChangeSteering {
  private readonly random: Random
  /** By change: the situations of its steps. By role: backlogs of writes, from which those steps are easier to reach. */
  private readonly situations = new Map<string, Map<string, Situation>>()
  /** The changes that walks have reached, with their roles. The first is the goal of the next schedule. */
  private readonly goals: { readonly change: string; readonly role: Life }[] = []

  constructor(
    seed: number,
    private readonly variant: PeerVariant,
  ) {
    this.random = new Random(seed)
  }

  async next(): Promise<Schedule> {
    const walks: { readonly walk: ScheduledEnsemble; readonly reached: ReadonlySet<Situation> }[] = []
    for (; walks.length < candidates; await setImmediate()) {
      const walk = beforeGivingUp(extendWalk(this.chooseStart(), this.random, this.random.pick(biases)))
      walks.push({ walk, reached: this.learn(walk) })
    }
    const wanted = new Set(this.situationsOf(this.goals[0]?.change))
    const scoreOf = ({ reached }: (typeof walks)[number]) =>
      [...reached.intersection(wanted)].reduce(
        (sum, each) => sum + each.weight / 8 ** each.runs / each.walks ** 0.25,
        0,
      )
    const { walk, reached } = walks.reduce((best, each) => (scoreOf(each) > scoreOf(best) ? each : best))
    for (const each of reached) each.runs++
    this.goals.push(...this.goals.splice(0, 1))
    // A wrong state often shows only when the packets in transit have arrived, or to a client.
    const { initial, taken, turns } = extendWalk(walk, this.random, () => 0)
    const last = turns.at(-1)?.after
    // A leader that loses its followers would have to give up.
    const ending =
      last?.life !== 'following'
        ? 'crash'
        : canBeRead(last)
          ? 'read'
          : this.random.pick(['loss', 'crash'] as const)
    return { initial, choices: taken, ending }
  }

  private situationsOf(group = ''): readonly Situation[] {
    return [...(this.situations.get(group)?.values() ?? [])]
  }

  /** Mostly the least explored of a few situations that serve the current goal, and otherwise a new ensemble. */
  private chooseStart(): ScheduledEnsemble {
    const { random, variant } = this
    const [goal] = this.goals
    if (goal === undefined || random.below(8) === 0) {
      const initial = random.below(2) === 0 ? fresh : random.pick(random.pick(random.pick(ensemblesByDisk())))
      return new ScheduledEnsemble({ ...initial, variant }, false)
    }
    const known = this.situationsOf(random.pick([goal.change, goal.role]))
    const some = Array.from({ length: 6 }, () => random.pick(known))
    const useOf = ({ starts, runs }: Situation) => starts + 4 * runs
    const start = some.reduce((best, each) => (useOf(each) < useOf(best) ? each : best))
    start.starts++
    return start.path
  }

  /** Records and returns the situations of a walk. */
  private learn(walk: ScheduledEnsemble): ReadonlySet<Situation> {
    const reached = new Set<Situation>()
    for (const [choices, turns] of Map.groupBy(walk.turns, (turn) => turn.choices)) {
      const reach = (group: string, key: string, weight = 1) => {
        const situation = this.situations
          .getOrInsertComputed(group, () => new Map())
          .getOrInsertComputed(key, () => ({
            path: walk.upTo(choices),
            starts: 0,
            walks: 0,
            runs: 0,
            weight,
          }))
        if (choices < situation.path.taken.length) situation.path = walk.upTo(choices)
        reached.add(situation)
      }
      const { before, differences } = turns[0]!
      reach(before.life, describeBacklog(turns[0]!))
      const facts = differences.length === 0 ? [] : listFacts(turns)
      for (const { change, effect } of differences) {
        if (!this.situations.has(change)) this.goals.push({ change, role: before.life })
        reach(change, effect, effect === 'visible' || effect === 'batched' ? 100 : 1)
        for (const fact of facts) reach(change, `${effect} ${fact}`)
      }
    }
    for (const each of reached) each.walks++
    return reached
  }
}

/** A server that has to give up needs short time limits, and a schedule with a backlog would exceed them. */
function beforeGivingUp(walk: ScheduledEnsemble): ScheduledEnsemble {
  const turn = walk.turns.find(({ event }) => event.type === 'GIVE_UP')
  return turn === undefined ? walk : walk.upTo(turn.choices - 1)
}

const capped = (...lengths: readonly number[]): string =>
  lengths.map((each) => Math.min(each, maxLength)).join()

/** How far the other servers are behind and ahead of the server under test, and how many of its proposals wait. */
function describeBacklog({ before, servers }: ScheduleTurn): string {
  const applied = new Set(before.peer.database.txns.map(({ zxid }) => zxid))
  const logs = servers
    .filter((each) => each !== before)
    .map(({ peer: { disk } }) => new Set([...disk.snapshot.txns, ...disk.log].map(({ zxid }) => zxid)))
  const behind = Math.max(...logs.map((log) => applied.difference(log).size))
  const ahead = Math.max(...logs.map((log) => log.difference(applied).size))
  const waiting =
    before.life === 'leading'
      ? before.peer.outstanding
      : before.life === 'following'
        ? before.peer.notLogged
        : []
  return `${'state' in before && before.state === 'broadcast'} ${applied.size > behind} ${capped(behind, ahead, waiting.length)}`
}

/** What a guard or an action could depend on. Each fact is paired with the event and the reaction, but not with other facts. */
function listFacts(turns: readonly ScheduleTurn[]): readonly string[] {
  const { before, event, rules, servers } = turns[0]!
  const zxid = 'zxid' in event ? event.zxid : 'lastZxid' in event ? event.lastZxid : Infinity
  const split = (txns: readonly Txn[]) => {
    const later = txns.filter((txn) => txn.zxid > zxid).length
    return capped(txns.length - later, later)
  }
  const { txns } = before.peer.database
  const last = txns.findLast((txn) => txn.zxid <= zxid)
  const facts = [
    `applied ${last && last.zxid === zxid} ${capped(txns.filter((txn) => txn.zxid > zxid).length)}`,
  ]
  if (before.life === 'following')
    facts.push(`pending ${split(before.peer.pending)}`, `not logged ${split(before.peer.notLogged)}`)
  if (before.life === 'leading') {
    const { outstanding, learners } = before.peer
    const upToDate = learners.filter(({ stage }) => stage === 'uptodate').length
    facts.push(
      `outstanding ${split(outstanding.map(({ txn }) => txn))}`,
      `ACKs ${outstanding
        .slice(0, 2)
        .map(({ acks }) => acks.length)
        .join()} of ${servers.length}`,
      `learners ${upToDate} of ${learners.length}`,
    )
  }
  const { sends, closes } = joinSteps(turns)
  const reaction = `${[...new Set(sends.map(({ packet }) => packet.type))].join()} ${closes.length > 0}`
  return facts.map((fact) => `${event.type} ${rules.join()} ${reaction} ${fact}`)
}
