/**
 * Trace validation of one term of a Zab leader: replays each recorded step ("turn") on the spec's machine. Received packets must
 * be allowed, and sent ones must match in order. A leader may close a connection at any time, but must not use it afterwards.
 */
import type { LeaderPacket, Txn } from '../../../spec/broadcast/broadcast-types.js'
import { type LeaderEvent, learnerOf, type Learner, put } from '../../../spec/broadcast/leader-context.js'
import { gainsVote } from '../../../spec/broadcast/members.js'
import { makeZxid, type Sid, follows, type Zxid } from '../../../spec/broadcast/zxid.js'
import type { TraceEvent } from '../../server/trace/trace-event.js'
import { LeaderDuties } from './deadlines/leader-duties.js'
import { hasVersions } from './ensemble-input.js'
import { formatValue } from './format-event.js'
import { reconfigOf, beginLeader, countVersion, type LeaderTurn, type SpecLeader } from './spec-leader.js'
import { isSamePacket, packetText, type SentPacket, zxidOf } from './sent-packet.js'
import { RejectionError, type Rejection } from './rejection.js'
import type { Coverage } from './rule-coverage.js'
import type {
  EnsembleInput,
  LeaderBegins,
  LeaderInput,
  LearnerInfo,
} from '../../server/trace/member-input.js'

/** The default rule of a violation. */
const defaultRule = 'BROADCAST-67'

/** Unanswered SYNC and REVALIDATE requests, which must each get one reply (BROADCAST-59). */
type Question = 'SYNC' | 'REVALIDATE'

export class LeaderValidator {
  readonly duties: LeaderDuties
  private readonly spec: SpecLeader
  /** The learners' sids by connection, because several observers may have the same sid. */
  private readonly sids = new Map<number, Sid>()
  private readonly unanswered = new Map<number, Record<Question, number>>()
  /** The rule that a rejection cites: that of the spec's latest transition. */
  private rule = defaultRule
  /** Connections that the spec's leader closes in the current turn. */
  private ending: readonly Sid[] = []
  /** Whether the leader has stopped committing after a reconfig, and so must leave in its next turn. */
  private isHandingOver = false
  /** Whether the trace has the versions of configurations, without which RECONFIGURATION-46 and 47 aren't checked. */
  private readonly isVersioned: boolean

  /** @param ensemble the members in the trace's last election */
  constructor(
    private readonly begins: LeaderBegins,
    ensemble: EnsembleInput,
    private readonly coverage?: Coverage,
  ) {
    this.spec = beginLeader(begins, ensemble)
    this.isVersioned = hasVersions(begins)
    this.duties = new LeaderDuties(this.spec.state, begins.tracesWaits === true, coverage)
  }

  accept(event: TraceEvent<'leader'>): Rejection | undefined {
    this.rule = defaultRule
    try {
      this.turn(event)
      this.duties.turn(event, this.spec.state)
      return undefined
    } catch (error) {
      if (!(error instanceof RejectionError)) throw error
      return leaderRejection(event, error.message, error.rule, error.allowed)
    }
  }

  /** Feeds the turn's input to the spec, collects the packets that are `due`, and compares state, closes and sent packets. */
  private turn({ input, before, after, vars }: TraceEvent<'leader'>): void {
    const { spec } = this
    const {
      sent = [],
      closed = [],
      committedFrom,
    } = (vars ?? {}) as {
      readonly sent?: readonly SentPacket[]
      readonly closed?: readonly number[]
      readonly committedFrom?: bigint
    }
    if (this.isHandingOver && after !== 'left')
      throw new RejectionError(
        'RECONFIGURATION-31',
        'it stops committing after a reconfig, but keeps leading',
        ['left'],
      )
    const learner = 'learner' in input ? input.learner : undefined
    const isFirst = input.type === 'FOLLOWERINFO' || input.type === 'OBSERVERINFO'
    for (const connection of closed) if (connection !== learner || isFirst) this.lose(connection)
    if (isFirst) this.addLearner(input)
    const isClosed = learner !== undefined && closed.includes(learner)
    const due: LeaderPackets = new Map()
    for (const [connection, sid] of this.sids)
      chooseAsSent(
        spec,
        sid,
        sent.filter(({ to }) => to === connection),
      )
    if (committedFrom !== undefined) this.dropLogBefore(Number(committedFrom))
    // A leader may synchronize from its log on disk. For this turn, the spec's committed log is extended by what it sent.
    const { committedLog } = spec.context.database
    if (input.type === 'ACKEPOCH') this.useLog([...this.olderLog(input, sent), ...committedLog])
    for (const each of this.mapInput(input, before !== after && after === 'left')) {
      const turn = spec.take(each)
      if (turn !== null) this.expect(turn, due)
      else if (isClosed) this.rule = defaultRule
      else if (!this.isKnownAck(each))
        this.reject(`${formatValue(input)} is not allowed in state ${spec.value}`, [this.formatStages()])
    }
    if (input.type === 'ACKEPOCH') this.useLog(committedLog)
    if (after !== 'left') this.countUnexplained(closed)
    this.checkClosed(closed)
    // BROADCAST-34c: only observers that don't count have a negative key.
    if (isClosed && due.get(-learner)?.[0]?.type === 'SNAP') due.delete(-learner)
    if (isClosed) this.lose(learner)
    if (after !== spec.value) this.reject(`${input.type} leads to state ${String(after)}`, [spec.value])
    this.compare(input, sent, due)
    // A learner's requests may be answered in the turn that closes its connection.
    for (const connection of input.type === 'CLOSED' ? [input.learner] : closed)
      this.unanswered.delete(connection)
    this.shorten()
  }

  /** The spec's events for a turn of the server: usually one; none if time passes or the server forwards a request. */
  private mapInput(input: LeaderInput, hasLeft: boolean): readonly LeaderEvent[] {
    const { spec } = this
    switch (input.type) {
      case 'LEAD':
        return [{ type: 'LEAD' }]
      case 'ACCEPTED_EPOCH_WRITTEN':
      case 'CURRENT_EPOCH_WRITTEN':
        return spec.value === 'left' ? [] : [{ type: 'WRITE' }] // the leader gave up during a write to disk
      case 'PROPOSE':
        if (spec.value === 'left') return []
        if (input.members !== undefined) return [reconfigOf(spec.context, input.members)]
        return [{ type: 'CLIENT', request: spec.context.lastProposed + 1 }]
      case 'LOGGED':
        return spec.context.toLog.filter((txn) => txn.zxid <= Number(input.zxid)).map(() => ({ type: 'LOG' }))
      case 'HALF_TICK':
      case 'GIVE_UP':
        return hasLeft ? [{ type: 'GIVE_UP' }] : []
      case 'LOG_FAILED':
        return hasLeft ? [{ type: spec.can('DISK_ERROR') ? 'DISK_ERROR' : 'GIVE_UP' }] : []
      case 'CLOSED':
        this.lose(input.learner)
        return []
      default:
        return 'learner' in input ? this.mapLearnerInput(input) : []
    }
  }

  private mapLearnerInput(input: Extract<LeaderInput, { learner: number }>): readonly LeaderEvent[] {
    const from = this.sids.get(input.learner)
    // A connection without a known sid.
    if (from === undefined) return []
    switch (input.type) {
      case 'SNAPSHOT_SENT':
        return [{ type: 'SYNCHRONIZED', to: from, fuzzy: [] }]
      case 'FOLLOWERINFO':
      case 'OBSERVERINFO': {
        const version = this.isVersioned ? countVersion(input, this.begins, this.spec.context) : {}
        return [{ type: input.type, from, acceptedEpoch: input.acceptedEpoch, ...version }]
      }
      case 'ACKEPOCH': {
        const { currentEpoch, zxid, needsSnapshot } = input
        return [
          {
            type: 'ACKEPOCH',
            from,
            currentEpoch,
            lastZxid: Number(zxid),
            ...(needsSnapshot && { needsSnapshot }),
          },
        ]
      }
      case 'ACK':
        return [{ type: 'ACK', from, zxid: Number(input.zxid) }]
      case 'SYNC':
      case 'REVALIDATE':
        this.questionsOf(input.learner)[input.type]++
        return [{ type: 'REVALIDATE', from }]
      case 'PING':
        return [{ type: 'PING', from }]
      default: // REQUEST: its proposal has its own turn
        return []
    }
  }

  private olderLog(
    input: Extract<LeaderInput, { type: 'ACKEPOCH' }>,
    sent: readonly SentPacket[],
  ): readonly Txn[] {
    const { context } = this.spec
    return olderLog(context.database.committedLog, sent, (connection) =>
      connection === input.learner
        ? Number(input.zxid)
        : learnerOf(context, this.sids.get(connection) ?? NaN)?.lastZxid,
    )
  }

  /** BROADCAST-16: a server may drop all but the newest transaction of its committed log. */
  private dropLogBefore(first: Zxid): void {
    const { committedLog } = this.spec.context.database
    this.useLog(committedLog.filter(({ zxid }, at) => zxid >= first || at === committedLog.length - 1))
  }

  private useLog(committedLog: readonly Txn[]): void {
    const { spec } = this
    const { database } = spec.context
    spec.context = { ...spec.context, database: { ...database, committedLog } }
  }

  private expect({ sends, closes, transitions }: LeaderTurn, due: LeaderPackets): void {
    this.reached(transitions)
    for (const { to, packet } of sends) {
      const packets = due.get(to)
      if (packets === undefined) due.set(to, [packet])
      else packets.push(packet)
    }
    for (const gone of closes) due.delete(gone)
    this.ending = closes
  }

  private countUnexplained(closed: readonly number[]): void {
    for (const connection of closed)
      if (!this.ending.includes(this.sids.get(connection) ?? NaN))
        this.coverage?.recordUnchecked('why a leader dropped a learner')
  }

  /** The server has closed the connections that the spec closes, and all connections when its role ends. */
  private checkClosed(closed: readonly number[]): void {
    const { ending, spec } = this
    this.ending = []
    if (ending.length === 0 || spec.value === 'left') return
    const left = closed.map((connection) => this.sids.get(connection))
    for (const sid of ending)
      if (!left.includes(sid)) this.reject(`the connection of ${nameOfSid(sid)} stays open`, ['it is closed'])
  }

  /** Each learner gets the expected packets in order, and no others. */
  private compare(input: LeaderInput, sent: readonly SentPacket[], due: LeaderPackets): void {
    for (const packet of sent) {
      const { type, to } = packet
      if (type === 'PING') continue
      if (type === 'SYNC' || type === 'REVALIDATE') {
        if (this.questionsOf(to)[type]-- > 0) continue
        this.rule = 'BROADCAST-59'
        this.reject(`${type} is sent to ${this.nameOf(to)} without a request`)
      }
      const next = due.get(this.sids.get(to) ?? NaN)?.shift()
      this.rule = choices[next?.type ?? ''] ?? this.rule
      if (next === undefined || !isSamePacket(next, packet))
        this.reject(`${input.type} sent ${packetText(packet)} to ${this.nameOf(to)}`, [
          next === undefined ? 'nothing' : packetText(next),
        ])
    }
    for (const [sid, [missing]] of due)
      if (missing !== undefined && !this.acceptAsHandover(missing, sent))
        this.reject(`${input.type} did not send ${packetText(missing)} to ${nameOfSid(sid)}`, [
          packetText(missing),
        ])
  }

  /**
   * RECONFIGURATION-30, 31: a leader whose quorum address changes commits nothing after the reconfig. Neither the spec's machine
   * nor a trace has addresses, so those commits may be missing if the leader then leaves.
   */
  private acceptAsHandover(missing: LeaderPacket, sent: readonly SentPacket[]): boolean {
    const last = sent.findLast(({ type }) => commits.includes(type))
    const isAfterReconfig =
      last?.type.endsWith('ACTIVATE') &&
      commits.includes(missing.type) &&
      zxidOf(missing)! > Number(last.zxid)
    if (!isAfterReconfig) return false
    if (!this.isHandingOver) this.coverage?.recordUnchecked('why a leader handed over')
    this.isHandingOver = true
    return true
  }

  /** BROADCAST-57: committed and older transactions may be acknowledged again. */
  private isKnownAck(event: LeaderEvent): boolean {
    if (event.type !== 'ACK') return false
    const { context } = this.spec
    const stage = learnerOf(context, event.from)?.stage
    const last = Math.max(makeZxid(context.epoch, 0), context.lastCommitted)
    return (stage === 'newLeader' || stage === 'acked' || stage === 'uptodate') && event.zxid <= last
  }

  /** Several observers may have the same sid (BROADCAST-68), so each gets its negated connection number as its sid, unless it counts. */
  private addLearner({ learner, sid, type }: LearnerInfo): void {
    const isPromoted = this.isVersioned && gainsVote(this.spec.context.ensemble, sid)
    const key = type === 'OBSERVERINFO' && !isPromoted ? -learner : sid
    this.sids.set(learner, key)
    this.duties.open(learner, key, nameOfSid(key))
  }

  private lose(connection: number): void {
    const from = this.sids.get(connection)
    this.sids.delete(connection)
    if (from === undefined) return
    this.duties.close(connection, from)
    this.reached(this.spec.take({ type: 'CLOSED', from })?.transitions ?? [])
  }

  private reached(transitions: LeaderTurn['transitions']): void {
    for (const { eventType, rules } of transitions) {
      this.coverage?.recordTurn('leader', eventType, rules)
      this.rule = rules.at(-1) ?? defaultRule
    }
  }

  private questionsOf(connection: number): Record<Question, number> {
    let asked = this.unanswered.get(connection)
    if (asked === undefined) this.unanswered.set(connection, (asked = { SYNC: 0, REVALIDATE: 0 }))
    return asked
  }

  /**
   * Drops the spec leader's log and applied transactions, which would only grow. The service's validator checks their content.
   */
  private shorten(): void {
    const { spec } = this
    const { disk, database } = spec.context
    if (disk.log.length === 0 && database.txns.length === 0) return
    spec.context = {
      ...spec.context,
      disk: { ...disk, log: [] },
      database: { ...database, txns: [] },
    }
  }

  private nameOf(connection: number): string {
    const sid = this.sids.get(connection)
    return sid === undefined ? `connection ${connection}` : nameOfSid(sid)
  }

  private formatStages(): string {
    const { learners } = this.spec.context
    return learners.map(({ sid, stage }) => `${nameOfSid(sid)} is ${stage}`).join(', ') || 'no learner'
  }

  private reject(why: string, allowed: readonly string[] = []): never {
    throw new RejectionError(this.rule, why, allowed)
  }
}

export function leaderRejection(
  event: TraceEvent,
  why: string,
  rule = defaultRule,
  allowed: readonly string[] = [],
): Rejection {
  return { event, rule, why: `leader ${event.instance}: ${why}`, allowed }
}

/** The rules that choose a learner's synchronization. */
const choices: Readonly<Record<string, string>> = {
  DIFF: 'BROADCAST-31',
  TRUNC: 'BROADCAST-32',
  SNAP: 'BROADCAST-34',
}

/** The expected packets of each learner. */
type LeaderPackets = Map<Sid, LeaderPacket[]>

const nameOfSid = (sid: Sid): string => (sid < 0 ? `the observer on connection ${-sid}` : `server ${sid}`)

const commits: readonly SentPacket['type'][] = ['COMMIT', 'INFORM', 'COMMITANDACTIVATE', 'INFORMANDACTIVATE']

/** Packets that a leader may hold back. */
const forwarded: readonly SentPacket['type'][] = ['PROPOSAL', ...commits]

/**
 * BROADCAST-36: whether a leader holds back proposals and commits until UPTODATE. A trace has no field for that, but the leader's packets show it.
 * Lets the spec's leader choose for a learner as the real one has. @param sent to this learner, in the next turn
 */
function chooseAsSent(spec: SpecLeader, sid: Sid, sent: readonly SentPacket[]): void {
  const place = sent.findIndex(({ type }) => type === 'NEWLEADER')
  if (place === -1) release(spec, sid, sent)
  else if (sent.slice(0, place).some((packet) => isOutstanding(spec, packet))) spec.holding.delete(sid)
  else spec.holding.add(sid)
}

/** Corrects the guess that a leader holds packets back: it had none to hold, and now sends one before UPTODATE. */
function release(spec: SpecLeader, sid: Sid, [first]: readonly SentPacket[]): void {
  const { isHeld, ...learner } = learnerOf(spec.context, sid) ?? { queue: [] }
  if (isHeld !== true || learner.queue.length > 0 || first === undefined) return
  if (forwarded.includes(first.type)) spec.context = put(spec.context, learner as Learner)
}

const isOutstanding = ({ context }: SpecLeader, { type, zxid }: SentPacket): boolean =>
  type === 'PROPOSAL' && context.outstanding.some(({ txn }) => txn.zxid === Number(zxid))

/**
 * Checks the log that a leader sends to a learner from disk, before its committed log (BROADCAST-34): it must have no gaps and reach up to
 * the committed log.
 * @param lastOf the last zxid of the learner on a connection, where it is about to be synchronized
 */
function olderLog(
  committedLog: readonly Txn[],
  sent: readonly SentPacket[],
  lastOf: (connection: number) => Zxid | undefined,
): readonly Txn[] {
  const first = committedLog[0]?.zxid
  if (first === undefined) return []
  const known = new Set<Zxid>()
  for (const { type, to, zxid } of sent) {
    const last = lastOf(to)
    if (last === undefined || last >= first) continue
    // The last common transaction: the learner's last one, or the one that it is truncated to.
    if (type === 'DIFF') known.add(last)
    if (type === 'TRUNC' || type === 'PROPOSAL') known.add(Number(zxid))
  }
  const older = [...known].filter((zxid) => zxid < first).sort((a, b) => a - b)
  const hasNoGap = older.every((zxid, at) => follows(older[at + 1] ?? first, zxid))
  return hasNoGap ? older.map((zxid) => ({ zxid, request: zxid })) : []
}
