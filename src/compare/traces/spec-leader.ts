/**
 * Drives the spec's leader machine for trace validation, and resolves its nondeterminism as a real leader does. It synchronizes a
 * learner at once if that needs no snapshot, and otherwise sends the SNAP when the transfer begins.
 */
import type { LeaderState } from '../../../spec/broadcast/broadcast-timers.js'
import type { LeaderPacket } from '../../../spec/broadcast/broadcast-types.js'
import { noEffects } from '../../../spec/broadcast/effects.js'
import { type LeaderContext, type LeaderEvent, leaderOf } from '../../../spec/broadcast/leader-context.js'
import { leaderMachine } from '../../../spec/broadcast/leader-machine.js'
import { counterOf, lastCounter, type Sid } from '../../../spec/broadcast/zxid.js'
import { compilePure, type PureTransition } from '../../core/machine/compile-pure.js'
import { hasVersions, membersAtFirst, membersIn, peerAtFirst } from './ensemble-input.js'
import type { EnsembleInput, LeaderBegins, MemberList } from '../../server/trace/member-input.js'

const spec = compilePure(leaderMachine)

interface LeaderSend {
  readonly to: Sid
  readonly packet: LeaderPacket
}

/** The effects of one event, with those of the synchronizations that it enables. */
export interface LeaderTurn extends Pick<LeaderContext, 'closes' | 'notes'> {
  /** Each learner's packets are in the order of sending. */
  readonly sends: readonly LeaderSend[]
  readonly transitions: readonly PureTransition[]
}

/** The length of the committed log in servers (BROADCAST-16). */
const committedLogLimit = 500

export function beginLeader(begins: LeaderBegins, members: EnsembleInput): SpecLeader {
  const { committed, forceSnapSync = false } = begins
  const committedLog = committed.flatMap((run) =>
    Array.from({ length: run.count }, (_, at) => ({
      zxid: Number(run.zxid) + at,
      request: Number(run.zxid) + at,
    })),
  )
  const ensemble = {
    ...membersAtFirst(members, hasVersions(begins) ? begins : undefined),
    forceSnapSync,
    committedLogLimit,
    counterLimit: lastCounter,
  }
  return new SpecLeader(leaderOf(peerAtFirst(begins, ensemble, committedLog)))
}

export class SpecLeader {
  value = 'elected'
  /** BROADCAST-36 lets a leader hold back proposals and commits until UPTODATE. The caller lists the learners for which it does. */
  readonly holding = new Set<Sid>()
  /** Learners that are receiving a snapshot. */
  private readonly startedSnapshots = new Set<Sid>()

  constructor(public context: LeaderContext) {}

  get state(): LeaderState {
    return { value: this.value, context: this.context }
  }

  can(type: 'WRITE' | 'DISK_ERROR'): boolean {
    return spec.can(this.value, this.context, { type })
  }

  /** Null if no transition accepts the event. */
  take(event: LeaderEvent): LeaderTurn | null {
    const turn = this.step(event)
    if (turn === null || this.value === 'left') return turn
    const synchronizing = this.context.learners.filter(({ stage }) => stage === 'synchronizing')
    const turns = [turn]
    for (const { sid, snapshot } of synchronizing) {
      if (snapshot === null) turns.push(this.step({ type: 'SYNCHRONIZED', to: sid, fuzzy: [] })!)
      else if (!this.startedSnapshots.has(sid)) {
        this.startedSnapshots.add(sid)
        const packet: LeaderPacket = { type: 'SNAP', zxid: snapshot.zxid, txns: [] }
        turns.push({ ...nothing, sends: [{ to: sid, packet }] })
      }
    }
    return turns.length === 1 ? turn : joined(turns)
  }

  private step(event: LeaderEvent): LeaderTurn | null {
    const step = spec.step(this.value, { ...this.context, ...noEffects }, this.withHolding(event))
    if (step === null) return null
    this.value = step.value
    this.context = step.context
    const { sends, closes, notes, ensemble } = step.context
    // HISTORY-30b: an established leader counts by its own list alone.
    if (ensemble.previous !== undefined && notes.some(({ type }) => type === 'established'))
      this.context = { ...this.context, ensemble: { ...ensemble, previous: [] } }
    for (const closed of closes) this.startedSnapshots.delete(closed)
    if (isNewOrGone(event)) this.startedSnapshots.delete(event.from)
    const packets = sends as readonly LeaderSend[]
    // `take` has already reported the SNAP packet, when the transfer began.
    if (event.type === 'SYNCHRONIZED' && this.startedSnapshots.delete(event.to))
      return { sends: packets.slice(1), closes, notes, transitions: [step.transition] }
    return { sends: packets, closes, notes, transitions: [step.transition] }
  }

  private withHolding(event: LeaderEvent): LeaderEvent {
    return event.type === 'SYNCHRONIZED' && this.holding.has(event.to) ? { ...event, holds: true } : event
  }
}

const isNewOrGone = (event: LeaderEvent) =>
  event.type === 'CLOSED' || event.type === 'FOLLOWERINFO' || event.type === 'OBSERVERINFO'

const nothing: LeaderTurn = { sends: [], closes: [], notes: [], transitions: [] }

const joined = (turns: readonly LeaderTurn[]): LeaderTurn => ({
  sends: turns.flatMap(({ sends }) => sends),
  closes: turns.flatMap(({ closes }) => closes),
  notes: turns.flatMap(({ notes }) => notes),
  transitions: turns.flatMap(({ transitions }) => transitions),
})

/** A learner's version for the spec. A leader without `reconfigEnabled` may accept a first list or an overridden one (BROADCAST-105). */
export function countVersion(
  { configVersion = 0n }: { readonly configVersion?: bigint },
  { reconfigEnabled, adoptsAfter = 0n }: LeaderBegins,
  { ensemble }: LeaderContext,
): { readonly configVersion: number } {
  const version = Number(configVersion)
  const isAccepted = reconfigEnabled === false && (counterOf(version) === 0 || configVersion <= adoptsAfter)
  return { configVersion: isAccepted ? Math.min(version, ensemble.version ?? 0) : version }
}

/** RECONFIGURATION-20: turns the server's proposal of new members into the spec's RECONFIG event. */
export const reconfigOf = ({ lastProposed }: LeaderContext, list: MemberList): LeaderEvent => ({
  type: 'RECONFIG',
  request: lastProposed + 1,
  members: membersIn(list),
})
