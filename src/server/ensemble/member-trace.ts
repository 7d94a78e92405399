/** Traces each step of a member's election, leader and learner, for `src/compare` to validate. Created only for a trace. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { LearnerEvent } from '../../core/broadcast/learner-event.js'
import type { LeaderEvent } from '../../core/broadcast/leader-event.js'
import type { ElectionEvent } from '../../core/election/election-event.js'
import type { ElectionEffect, SentNotification } from '../../core/election/election-steps.js'
import type { RepetitionIntervals } from '../../core/election/election-times.js'
import type { Vote } from '../../core/election/vote.js'
import type { SubsystemInput, Tracer, TraceEvent } from '../trace/trace-event.js'
import type { LeaderMessage, LearnerMessage } from '../../core/wire/peer/quorum-message.js'
import { newConfiguration, type Transaction } from '../../core/tree/txn.js'
import { ConfigError } from '../config/config-error.js'
import { readConfigText } from '../config/dynamic-config.js'
import type { EnsembleConfig } from '../config/ensemble-config.js'
import type { CountedLists } from './configuration.js'
import type {
  Claim,
  ElectionInput,
  EnsembleInput,
  LeaderBegins,
  LeaderInput,
  LearnerInput,
  LearnerPacket,
  MemberList,
  NewMembers,
  Timeouts,
  TracedVote,
} from '../trace/member-input.js'

type PlainRecord = Readonly<Record<string, unknown>>
type ElectionStep = Omit<Extract<ElectionEffect, { readonly type: 'STEPPED' }>, 'type'>

/** A learner's data when its role begins. */
export interface LearnerStart {
  readonly acceptedEpoch: number
  readonly currentEpoch: number
  readonly lastZxid: bigint
  readonly startsOver: boolean
  readonly isObserver: boolean
  readonly leader: bigint
  /** Whether it adopts all configurations of its leader. */
  readonly reconfigEnabled: boolean
  /** RECONFIGURATION-54: otherwise it adopts those of the reconfigs after this zxid. */
  readonly adoptsAfter?: bigint
  /** The version of its active configuration. */
  readonly configVersion?: bigint
}

/** A leader's data when its role begins. */
type LeaderStart = Pick<LearnerStart, 'acceptedEpoch' | 'currentEpoch' | 'lastZxid' | 'configVersion'> & {
  /** The version of its seen configuration. A leader with a static list has neither version. */
  readonly seenVersion?: bigint
  readonly reconfigEnabled?: boolean
  readonly adoptsAfter?: bigint
  /** Every learner is sent a snapshot. */
  readonly forceSnapSync?: boolean
}

export class MemberTrace {
  /** The messages of the current step, by subsystem. */
  private readonly sent = {
    election: [] as PlainRecord[],
    learner: [] as PlainRecord[],
    leader: [] as PlainRecord[],
  }
  /** Learners' connections that the leader has closed since its last step. */
  private closed: number[] = []
  /** The members that the leader has proposed in the current step. */
  private proposed: NewMembers | undefined
  /** Where the committed log begins, if the leader has chosen a snapshot in the current step. */
  private log: PlainRecord | undefined
  /** The connections that have made progress without a packet since the leader's last half tick. */
  private readonly progress = new Set<number>()
  private queued = false
  /** Whether the learner has received a part of a snapshot since its last step. */
  private hasProgress = false
  /** The time for which elections have checked their timers, without the pauses of the process. */
  private runningMs = 0

  /** @param clients traces requests and replies too; absent if they aren't needed */
  constructor(
    private readonly tracer: Tracer,
    private readonly now: () => number,
    private readonly sid: bigint,
    readonly clients?: Tracer,
  ) {}

  // Election

  /** An election begins with these members. */
  ensemble(lists: CountedLists, intervals?: RepetitionIntervals): void {
    this.trace({
      subsystem: 'election',
      input: {
        type: 'ENSEMBLE',
        ...this.membersOf(lists),
        ...(intervals && { intervals }),
      },
    })
  }

  /** Other members are active or pending (QUORUM-30), or remembered (HISTORY-30). */
  reconfigured(lists: CountedLists): void {
    this.trace({ subsystem: 'election', input: { type: 'RECONFIGURED', ...this.membersOf(lists) } })
  }

  notified(to: bigint, { state, round, ...vote }: SentNotification): void {
    this.sent.election.push({ to: Number(to), ...claimOf(state, vote, round) })
  }

  /** The election has checked its timers, after running for so many milliseconds. */
  electionRan(ms: number): void {
    this.runningMs += ms
  }

  electionStep({ event, before, after, vote, round }: ElectionStep): void {
    if (vote === undefined) return
    const vars = {
      vote: voteOf(vote),
      round: Number(round),
      sent: this.sent.election.splice(0),
      runningMs: Math.floor(this.runningMs),
    }
    this.trace({ subsystem: 'election', input: electionInput(event, before) }, { before, after, vars })
  }

  // Broadcast

  /** A role begins with this data. */
  learnerBegins(start: LearnerStart, config?: Timeouts): void {
    this.sent.learner.length = 0
    const { lastZxid: zxid, leader, ...rest } = start
    const sids = { member: Number(this.sid), leader: Number(leader) }
    this.trace({
      subsystem: 'learner',
      input: { type: 'BEGIN', ...sids, zxid, ...rest, ...(config && timeoutsIn(config)) },
    })
  }

  learnerSent(message: LearnerMessage): void {
    this.sent.learner.push(packetOf(message))
  }

  /** BROADCAST-95: a part of a snapshot has arrived. */
  learnerProgressed(): void {
    this.hasProgress = true
  }

  learnerStep(event: LearnerEvent, before: string, after: string): void {
    const vars = { sent: this.sent.learner.splice(0), ...(this.hasProgress && { progress: true }) }
    this.hasProgress = false
    this.trace({ subsystem: 'learner', input: learnerInput(event) }, { before, after, vars })
  }

  /** `committed`: the zxids of the leader's committed log, oldest first. */
  leaderBegins(
    { lastZxid: zxid, ...rest }: LeaderStart,
    committed: readonly Zxid[],
    config?: Timeouts,
  ): void {
    this.sent.leader.length = 0
    this.closed = []
    this.progress.clear()
    this.trace({
      subsystem: 'leader',
      input: {
        type: 'BEGIN',
        member: Number(this.sid),
        zxid,
        ...rest,
        committed: runsOf(committed),
        ...(config && timeoutsIn(config)),
      },
    })
  }

  /** @param to the learner's connection */
  leaderSent(to: number, message: LeaderMessage): void {
    this.sent.leader.push({ to, ...leaderPacketOf(message) })
  }

  /** A transaction of the current step. */
  leaderProposed(transaction: Transaction): void {
    this.proposed = membersIn(newConfiguration(transaction))
  }

  /** BROADCAST-16: the committed log may be shorter than its count allows. @param committedFrom its first zxid */
  leaderChoseSnapshot(committedFrom: Zxid): void {
    this.log = { committedFrom }
  }

  leaderClosed(connection: number): void {
    this.closed.push(connection)
  }

  /** WIRE-86: a learner has read a part of its snapshot, or its packets wait unread. */
  leaderSawProgress(connection: number): void {
    this.progress.add(connection)
  }

  /** BROADCAST-50: whether requests wait in the leader's queue. */
  leaderQueued(queued: boolean): void {
    this.queued = queued
  }

  leaderStep(event: LeaderEvent, before: string, after: string): void {
    const waits = event.type === 'HALF_TICK' ? this.takeWaits() : undefined
    const vars = { sent: this.sent.leader.splice(0), closed: this.closed.splice(0), ...this.log, ...waits }
    const input = event.type === 'PROPOSE' ? { type: event.type, ...this.proposed } : leaderInput(event)
    this.proposed = this.log = undefined
    this.trace({ subsystem: 'leader', input }, { before, after, vars })
  }

  private takeWaits(): PlainRecord {
    const { queued } = this
    const progress = [...this.progress]
    this.progress.clear()
    return { ...(progress.length > 0 && { progress }), ...(queued && { queued }) }
  }

  private membersOf({ active, seen, previous }: CountedLists): EnsembleInput {
    return {
      member: Number(this.sid),
      ...listOf(active),
      ...(seen !== active && { next: listOf(seen) }),
      ...(previous.length > 0 && { previous: previous.map(listOf) }),
    }
  }

  private trace(step: SubsystemInput, turn: Pick<TraceEvent, 'before' | 'after' | 'vars'> = {}): void {
    // In a line, the instance stands between the subsystem and the input.
    const head = { time: this.now(), subsystem: step.subsystem, instance: String(this.sid) }
    this.tracer({ ...head, ...step, ...turn })
  }
}

/** The new members in a configuration's text, with its version; nothing if there is none. */
function membersIn(text: Uint8Array | string | null | undefined): NewMembers {
  if (text === undefined || text === null) return {}
  try {
    const ensemble = readConfigText(Buffer.from(text).toString(), 'the configuration')
    return { members: listOf(ensemble), version: ensemble.version ?? 0n }
  } catch (error) {
    if (error instanceof ConfigError) return {}
    throw error
  }
}

function listOf({ members, groups, weights }: EnsembleConfig): MemberList {
  const sidsOf = (role: string) => [...members].flatMap(([sid, each]) => (each.role === role ? [sid] : []))
  return {
    voters: sidsOf('participant').map(Number),
    observers: sidsOf('observer').map(Number),
    groups: [...groups.values()].map((group) =>
      group.map((sid) => ({ sid: Number(sid), weight: Number(weights.get(sid) ?? 1n) })),
    ),
  }
}

const timeoutsIn = ({ tickTime, initLimit, syncLimit }: Timeouts) => ({
  timeouts: { tickTime, initLimit, syncLimit },
  tracesWaits: true,
})

const voteOf = ({ leader, zxid, peerEpoch }: Vote): TracedVote => ({
  leader: Number(leader),
  zxid,
  peerEpoch: Number(peerEpoch),
})

const claimOf = (state: string, vote: Vote, round: bigint): Claim => ({
  state: state.toLowerCase(),
  vote: voteOf(vote),
  round: Number(round),
})

/** In the spec a server's first LOOK is its START. A trace also records the round after RECONFIGURED as a START. */
function electionInput(event: ElectionEvent, before: string): ElectionInput {
  switch (event.type) {
    case 'RECONFIGURED':
    case 'LOOK': {
      const { peerEpoch, ...data } = event.history
      return {
        type: before === 'stopped' || event.type === 'RECONFIGURED' ? 'START' : 'LOOK',
        history: { ...data, peerEpoch: Number(peerEpoch) },
      }
    }
    case 'NOTIFICATION': {
      const { from, state, vote, round, candidate } = event.heard
      return {
        type: 'NOTIFICATION',
        from: Number(from),
        ...claimOf(state, vote, round),
        ...(candidate && { candidate }),
      }
    }
    case 'NAMED':
      return { type: 'NAMED', leader: Number(event.leader) }
    case 'ESTABLISHED':
      return { type: 'ESTABLISHED', peerEpoch: Number(event.peerEpoch) }
    default:
      return { type: event.type }
  }
}

function learnerInput(event: LearnerEvent): LearnerInput {
  switch (event.type) {
    case 'PROPOSAL':
    case 'INFORM':
    case 'INFORMANDACTIVATE': {
      const { type, transaction } = event
      const { zxid } = transaction.header
      const members = membersIn(newConfiguration(transaction))
      return type === 'INFORMANDACTIVATE'
        ? { type, zxid, nextLeader: Number(event.nextLeader), ...members }
        : { type, zxid, ...members }
    }
    case 'COMMITANDACTIVATE':
      return { type: event.type, zxid: event.zxid, nextLeader: Number(event.nextLeader) }
    case 'FORWARD':
      return { type: 'FORWARD', request: packetOf(event.request) }
    case 'TRUNCATED':
      return { type: 'TRUNCATED', ...(event.result.isTruncated ? { zxid: event.result.lastZxid } : {}) }
    case 'LEADERINFO':
      return { type: event.type, epoch: event.epoch }
    case 'NEWLEADER':
      return { type: event.type, epoch: event.epoch, ...membersIn(event.config) }
    case 'DIFF':
    case 'TRUNC':
    case 'SNAP':
    case 'COMMIT':
    case 'LOGGED':
      return { type: event.type, zxid: event.zxid }
    default:
      return { type: event.type }
  }
}

/** A message to the leader as the spec's packet. A request's number is the client's. */
function packetOf(message: LearnerMessage): LearnerPacket {
  switch (message.type) {
    case 'FOLLOWERINFO':
    case 'OBSERVERINFO':
      return { type: message.type, acceptedEpoch: message.acceptedEpoch }
    case 'ACKEPOCH':
      return { type: 'ACKEPOCH', currentEpoch: message.currentEpoch, zxid: message.lastZxid }
    case 'ACK':
      return { type: 'ACK', zxid: message.zxid }
    case 'REQUEST':
      return { type: 'REQUEST', request: message.cxid }
    default:
      return { type: message.type }
  }
}

/** Zxids that follow one another, as the first of them and how many there are. */
function runsOf(zxids: readonly Zxid[]): LeaderBegins['committed'] {
  const runs: { zxid: Zxid; count: number }[] = []
  for (const zxid of zxids) {
    const last = runs.at(-1)
    if (last !== undefined && zxid === last.zxid + BigInt(last.count)) last.count++
    else runs.push({ zxid, count: 1 })
  }
  return runs
}

/** A learner is identified by its connection's number; its sid is in its first packet. */
function leaderInput(event: LeaderEvent): LeaderInput {
  if (event.type === 'LOGGED') return { type: event.type, zxid: event.zxid }
  if (!('learner' in event)) return { type: event.type }
  const learner = event.learner.id
  if (!('message' in event)) return { type: event.type, learner }
  const { message } = event
  const { type } = message
  switch (type) {
    case 'FOLLOWERINFO':
    case 'OBSERVERINFO': {
      const { sid, acceptedEpoch, configVersion } = message
      return { type, learner, sid: Number(sid), acceptedEpoch, configVersion }
    }
    case 'ACKEPOCH':
      return {
        type,
        learner,
        currentEpoch: message.currentEpoch,
        zxid: message.lastZxid,
        ...(message.needsSnapshot && { needsSnapshot: true }),
      }
    case 'ACK':
      return { type, learner, zxid: message.zxid }
    case 'REQUEST':
      return { type, learner, request: message.cxid }
    default:
      return { type, learner }
  }
}

/** A message to a learner as the spec's packet. Transactions are only zxids, because `service` events have their content. */
function leaderPacketOf(message: LeaderMessage): PlainRecord {
  const { type } = message
  switch (type) {
    case 'LEADERINFO':
    case 'NEWLEADER':
      return { type, epoch: message.epoch }
    case 'PROPOSAL':
    case 'INFORM':
      return { type, zxid: message.transaction.header.zxid }
    case 'DIFF':
    case 'TRUNC':
    case 'SNAP':
    case 'COMMIT':
    case 'COMMITANDACTIVATE':
    case 'INFORMANDACTIVATE':
      return { type, zxid: message.zxid }
    default:
      return { type }
  }
}
