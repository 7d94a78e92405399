/**
 * Trace validation of a follower or observer: replays each recorded step ("turn") on the spec's machine. Received packets must be
 * allowed, and sent ones must match. It keeps only the last log record and the tree's zxid of the spec's disk.
 */
import { isSameValue } from '../../core/machine/same-value.js'
import type { AnyStateNode } from 'xstate'
import type { Ensemble, Packet } from '../../../spec/broadcast/broadcast-types.js'
import { noEffects } from '../../../spec/broadcast/effects.js'
import {
  type FollowerContext,
  type FollowerEvent,
  followerOf,
  isForOtherRole,
  isSafe,
} from '../../../spec/broadcast/follower-actions.js'
import { followerMachine } from '../../../spec/broadcast/follower-machine.js'
import { lastLogged } from '../../../spec/broadcast/store.js'
import { counterOf, formatZxid, lastCounter } from '../../../spec/broadcast/zxid.js'
import { compilePure } from '../../core/machine/compile-pure.js'
import { rulesOf, transitionsOf } from '../../core/machine/structure.js'
import type { TraceEvent } from '../../server/trace/trace-event.js'
import { LearnerDuties } from './deadlines/learner-duties.js'
import { membersIn, peerAtFirst } from './ensemble-input.js'
import { formatValue } from './format-event.js'
import { leaderPackets } from './member-inputs.js'
import type { Rejection } from './rejection.js'
import type { Coverage } from './rule-coverage.js'
import type {
  LearnerBegins,
  LearnerInput,
  LearnerPacket,
  MemberList,
  NewMembers,
} from '../../server/trace/member-input.js'

const spec = compilePure(followerMachine)
/** The default rule of a violation. */
const defaultRule = 'BROADCAST-67'
/** States in which a server waits for its disk or a snapshot; the spec has not received the packet yet then. */
const waits = new Set(['synchronization.truncating', 'synchronization.receivingSnapshot'])

export class LearnerValidator {
  /** Each BEGIN event replaces it. */
  duties = new LearnerDuties(false)
  private value = 'left'
  private context: FollowerContext | undefined
  /** The packet that the server is still processing. */
  private waiting: FollowerEvent | undefined
  private sent: unknown[] = []
  private rule = defaultRule
  /** RECONFIGURATION-54: the configuration of a learner without `reconfigEnabled`, until it meets a reconfig after a zxid. */
  private dormant:
    | { readonly after: bigint; readonly members: ReturnType<typeof configurationAtBegin> }
    | undefined

  /** @param hasFaultyPeers accepts the refusal of any unexpected packet, which is otherwise reported as the leader's violation */
  constructor(
    private readonly coverage?: Coverage,
    private readonly hasFaultyPeers = false,
  ) {}

  /** @param active the server's active configuration, if the trace has recorded it */
  accept(event: TraceEvent<'learner'>, active?: MemberList): Rejection | undefined {
    const { input } = event
    if (input.type === 'BEGIN') return this.begin(input, active)
    if (this.context === undefined) return this.reject(event, 'the trace has no BEGIN event for the learner')
    this.sent = []
    if ('version' in input && input.version !== undefined) this.meet(input.version)
    for (const each of this.mapInput(event)) {
      const refused = this.step(each)
      if (refused !== undefined) return this.reject(event, refused, this.possible())
    }
    const state = event.after ?? ''
    if (!waits.has(state) && state !== this.value)
      return this.reject(event, `${input.type} leads to state ${state}`, [this.value])
    const waitsForDisk =
      this.waiting?.type === 'TRUNC' || spec.can(this.value, this.context, { type: 'WRITE' })
    this.duties.turn(event, this.context, waitsForDisk)
    const { sent = [] } = (event.vars ?? {}) as { readonly sent?: readonly unknown[] }
    if (sent.length === 0 && this.sent.length === 0) return undefined
    const found = plain(sent)
    if (isSameValue(found, this.sent)) return undefined
    return this.reject(event, `${input.type} sent ${formatValue(found)}`, [formatValue(this.sent)])
  }

  private begin(begins: LearnerBegins, active: MemberList | undefined): undefined {
    const { leader = 0, startsOver } = begins
    const ensemble: Ensemble = {
      ...configurationAtBegin(begins, active),
      forceSnapSync: false,
      committedLogLimit: 1,
      counterLimit: lastCounter,
    }
    this.context = followerOf({ ...peerAtFirst(begins, ensemble), startsOver }, leader)
    this.value = 'elected'
    this.duties = new LearnerDuties(begins.tracesWaits === true)
    this.waiting = undefined
    const { adoptsAfter: after } = begins
    this.dormant =
      after === undefined
        ? undefined
        : { after, members: configurationAtBegin({ ...begins, reconfigEnabled: true }, active) }
  }

  private meet(version: bigint): void {
    const { dormant, context } = this
    if (dormant === undefined || !this.adopts(version) || context!.ensemble.version !== undefined) return
    this.context = { ...context!, ensemble: { ...context!.ensemble, ...dormant.members } }
  }

  private adopts(version = 0n): boolean {
    return (
      this.dormant === undefined || (BigInt(version) > this.dormant.after && counterOf(Number(version)) !== 0)
    )
  }

  /** The spec's events for a turn of the server: usually one; none if it waits or time passes. */
  private mapInput({ input, before, after }: TraceEvent<'learner'>): readonly FollowerEvent[] {
    const hasLeft = after === 'left' && before !== 'left'
    if (hasLeft && leaderPackets.has(input.type) && this.mayRefuse(this.mapPacket(input))) {
      this.coverage?.recordUnchecked('why a leader sent a packet that its learner refused')
      return [{ type: 'GIVE_UP' }]
    }
    switch (input.type) {
      case 'HALF_TICK':
      case 'GIVE_UP':
        return hasLeft ? [{ type: 'GIVE_UP' }] : []
      case 'LOG_FAILED':
        if (!hasLeft) return []
        return [
          { type: spec.can(this.value, this.context!, { type: 'DISK_ERROR' }) ? 'DISK_ERROR' : 'GIVE_UP' },
        ]
      case 'FORWARD':
        return this.forwards(input.request)
      case 'LOGGED':
        return this.logs(Number(input.zxid), before !== after)
      case 'TRUNC':
      case 'SNAP':
        if (!waits.has(after ?? '')) return [this.mapPacket(input)]
        this.waiting = this.mapPacket(input)
        return []
      case 'TRUNCATED':
        return this.truncates(input, hasLeft)
      case 'SNAPSHOT_RECEIVED':
        return this.finishPacket()
      case 'ACCEPTED_EPOCH_WRITTEN':
      case 'SNAPSHOT_WRITTEN':
      case 'CURRENT_EPOCH_WRITTEN':
        return [{ type: 'WRITE' }]
      default:
        return [this.mapPacket(input)]
    }
  }

  /** BROADCAST-67 */
  private mayRefuse(packet: FollowerEvent): boolean {
    const { value } = this
    const context = this.context!
    if (!isSafe(context, packet)) return true
    if (spec.can(value, context, packet)) return isForOtherRole(context, packet, value === 'broadcast')
    return this.hasFaultyPeers
  }

  /** The spec models only forwarded writes. Any other forwarded request is simply expected among the sent packets. */
  private forwards(request: LearnerPacket): readonly FollowerEvent[] {
    if (request.type === 'REQUEST') return [{ type: 'CLIENT', request: request.request ?? 0 }]
    if (this.value === 'broadcast') this.sent.push(plain(request))
    return []
  }

  private logs(zxid: number, hasMoved: boolean): readonly FollowerEvent[] {
    if (this.value === 'synchronization.loggingCommitted') return hasMoved ? [{ type: 'WRITE' }] : []
    if (this.value !== 'broadcast') return []
    const { toLog } = this.context!
    return toLog.filter((txn) => txn.zxid <= zxid).map(() => ({ type: 'LOG' as const }))
  }

  /** A trace lacks the disk's content, so this fakes one that gives the traced result. A later snapshot makes TRUNC fail. */
  private truncates(
    input: Extract<LearnerInput, { type: 'TRUNCATED' }>,
    hasLeft: boolean,
  ): readonly FollowerEvent[] {
    const context = this.context!
    const [packet] = this.finishPacket()
    if (packet?.type !== 'TRUNC') return [this.mapPacket(input)]
    const isCut = !hasLeft && input.zxid !== undefined
    const zxid = isCut ? Number(input.zxid) : packet.zxid + 1
    this.context = { ...context, disk: { ...context.disk, snapshot: { zxid, txns: [] }, log: [] } }
    return isCut ? [packet, { type: 'WRITE' }] : [packet]
  }

  private finishPacket(): readonly FollowerEvent[] {
    const { waiting } = this
    this.waiting = undefined
    return waiting === undefined ? [] : [waiting]
  }

  /** @returns why the spec takes no such step */
  private step(event: FollowerEvent): string | undefined {
    const step = spec.step(this.value, this.context!, event)
    if (step === null) {
      this.rule = ruleOf(this.value, event.type)
      return `${formatValue(event)} is not allowed in state ${this.value}`
    }
    this.coverage?.recordTurn('learner', event.type, step.transition.rules)
    this.rule = step.transition.rules.at(-1) ?? defaultRule
    this.value = step.value
    this.sent.push(...step.context.sends.map(({ packet }) => asTraced(packet)))
    this.context = shortened({ ...step.context, ...noEffects })
    return undefined
  }

  private possible(): readonly string[] {
    const { database, notLogged, committed, pending, epoch } = this.context!
    const last = notLogged.at(-1) ?? pending.at(-1)
    const due = this.value === 'broadcast' ? pending[0] : notLogged[committed]
    return [
      `a proposal after ${formatZxid(last?.zxid ?? database.lastProcessed)}`,
      due === undefined ? 'no COMMIT: no proposal is pending' : `the commit of ${formatZxid(due.zxid)}`,
      `in epoch ${epoch}`,
    ]
  }

  private mapPacket(input: LearnerInput): FollowerEvent {
    const { type } = input
    const { leader: from, ensemble } = this.context!
    const isAdopted = ensemble.version !== undefined
    const adoptedMembers = ({ members, version }: NewMembers) =>
      members && isAdopted && this.adopts(version) && membersIn(members)
    const txnOf = (proposal: NewMembers & { readonly zxid: bigint }) => {
      const zxid = Number(proposal.zxid)
      const members = adoptedMembers(proposal)
      return { zxid, request: zxid, ...(members ? { members } : {}) }
    }
    const leads = (nextLeader: number) => !isAdopted || nextLeader === from
    switch (type) {
      case 'PROPOSAL':
      case 'INFORM':
        return { type, from, txn: txnOf(input) }
      case 'INFORMANDACTIVATE':
        return { type, from, txn: txnOf(input), leads: leads(input.nextLeader) }
      case 'COMMITANDACTIVATE':
        return { type, from, zxid: Number(input.zxid), leads: leads(input.nextLeader) }
      case 'NEWLEADER': {
        const { epoch, version = 0n } = input
        const lists = adoptedMembers(input)
        return { type, from, epoch, ...(lists ? { members: { version: Number(version), ...lists } } : {}) }
      }
      case 'SNAP':
        return { type, from, zxid: Number(input.zxid), txns: [] }
      default: {
        const fields = {
          ...('zxid' in input && { zxid: Number(input.zxid) }),
          ...('epoch' in input && { epoch: input.epoch }),
        }
        return { type, from, ...fields } as FollowerEvent
      }
    }
  }

  private reject(event: TraceEvent, why: string, allowed: readonly string[] = []): Rejection {
    return { event, rule: this.rule, why: `learner ${event.instance}: ${why}`, allowed }
  }
}

/**
 * The spec learner's configuration at BEGIN. Its version decides whether that of NEWLEADER replaces it (BROADCAST-103).
 * If the trace lacks it, or the learner's role is that of a pending configuration, the two servers' roles stand in for it.
 */
function configurationAtBegin(begins: LearnerBegins, active: MemberList | undefined) {
  const { member, leader = 0, isObserver, reconfigEnabled, configVersion } = begins
  const roles = {
    participants: isObserver ? [leader] : [leader, member],
    observers: isObserver ? [member] : [],
  }
  if (!reconfigEnabled) return roles
  if (configVersion === undefined || active?.observers.includes(member) !== isObserver)
    return { ...roles, version: 0, pending: null }
  return { ...membersIn(active), version: Number(configVersion), pending: null }
}

/** The rule that allows an event in a state. */
function ruleOf(value: string, type: string): string {
  let leaf: AnyStateNode | undefined = followerMachine.root
  for (const key of value.split('.')) leaf = leaf?.states[key]
  const [first] = leaf === undefined ? [] : transitionsOf(leaf, type)
  return rulesOf(first?.meta)[0] ?? defaultRule
}

/** The log's last record is enough; the service's validator checks the transactions. */
function shortened(context: FollowerContext): FollowerContext {
  const { disk, database } = context
  const zxid = lastLogged(disk)
  return {
    ...context,
    disk: { ...disk, snapshot: { zxid, txns: [] }, log: [] },
    database: { ...database, txns: [] },
  }
}

/** A learner's trace has the version of its configuration in BEGIN, and not in its first packet. */
const asTraced = (packet: Packet): Packet =>
  'acceptedEpoch' in packet ? { type: packet.type, acceptedEpoch: packet.acceptedEpoch } : packet

/** A packet with the spec's numbers and names. */
function plain(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(plain)
  const { zxid, ...rest } = value as { readonly type: string; readonly zxid?: bigint }
  if (zxid === undefined) return rest
  return { ...rest, [rest.type === 'ACKEPOCH' ? 'lastZxid' : 'zxid']: Number(zxid) }
}
