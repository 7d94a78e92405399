/** The implementation's leader in the model test: it takes the model's inputs, and reports its effects in the spec's terms. */
import type { Ensemble } from '../../../spec/broadcast/broadcast-types.js'
import { isQuorum } from '../../../spec/broadcast/ensemble-quorums.js'
import {
  activate,
  decidingOn,
  isChanging,
  proposedBy,
  see,
  seenBy,
  willVote,
} from '../../../spec/broadcast/members.js'
import type { Leaving } from '../../../src/core/broadcast/leaving.js'
import type { Quorums } from '../../../src/core/broadcast/quorums.js'
import type { Transaction } from '../../../src/core/tree/txn.js'
import { counterOf, lastEpoch } from '../../../src/core/tree/zxid.js'
import { learnerPacket, readLearnerMessage } from '../../../src/core/wire/peer/learner-message-bytes.js'
import type { LeaderMessage, LearnerMessage } from '../../../src/core/wire/peer/quorum-message.js'
import { QuorumPacketStream } from '../../../src/core/wire/peer/quorum-packet.js'
import { info, LeaderRig } from '../../core/broadcast/leader-rig.js'
import { abstract, concrete, formatMembers, parseMembers } from '../../core/broadcast/transactions.js'
import type { Subject } from './comparison.js'
import { Clock, limits, observeMemory } from './disks.js'
import {
  emptyTrace,
  type LeaderInput,
  type LeaderSetup,
  type LeaderTrace,
  sortTrace,
} from './leader-inputs.js'

const backlogLimit = 1_000_000
const flawed = {
  'own sid': { sid: 1n },
  'old protocol': { protocolVersion: 0xffff },
  'later configuration': { configVersion: 1n },
  'last epoch': { acceptedEpoch: lastEpoch },
  repeated: {},
}

/** The configuration is the host's business, so the spec's functions keep it here. */
class Membership implements Quorums {
  constructor(public ensemble: Ensemble) {}

  isVoter(sid: bigint): boolean {
    return willVote(this.ensemble, Number(sid))
  }

  isQuorum(sids: ReadonlySet<bigint>, zxid?: bigint): boolean {
    const deciding = zxid === undefined ? this.ensemble : decidingOn(this.ensemble, Number(zxid))
    return isQuorum(deciding, [...sids].map(Number))
  }

  get active(): Quorums | undefined {
    return isChanging(this.ensemble) ? new Membership({ ...this.ensemble, pending: null }) : undefined
  }
}

export class LeaderSubject extends LeaderRig implements Subject<LeaderInput> {
  private readonly members: Membership
  private readonly clock = new Clock(this.leader)
  /** All committed transactions that a log on disk has had. */
  private readonly history = [...this.server.disk.log]
  private readonly bytes = new QuorumPacketStream(1024)
  private trace = emptyTrace()
  private nextLeader: bigint | undefined

  constructor(private readonly setup: LeaderSetup) {
    const { ensemble, disk, holding } = setup
    const members = new Membership(ensemble)
    const config = ensemble.version === undefined ? null : () => formatMembers(seenBy(members.ensemble)!)
    super(ensemble, disk, { ...limits, backlogLimit, quorums: members, config })
    this.members = members
    for (let sid = 2; sid <= 9; sid++) if (!holding.includes(sid)) this.marked.add(sid)
  }

  feed(input: LeaderInput): void {
    const { leader, server } = this
    this.trace = emptyTrace()
    switch (input.type) {
      case 'CONNECT':
        return void this.connect(input.from)
      case 'BAD_INFO':
        if (input.flaw !== 'repeated') this.connect(input.from)
        return this.say(input.from, { ...info(input.from, 0), ...flawed[input.flaw] })
      case 'SYNC':
        return this.say(input.from, { type: 'SYNC', sessionId: 1n, cxid: 1, body: Buffer.alloc(0) })
      case 'REVALIDATE':
        return this.say(input.from, { type: 'REVALIDATE', sessionId: 1n, timeout: 4000 })
      case 'OWN_SYNC':
        return leader.whenCommitted(() => this.trace.reports.push('synced'))
      case 'RECONFIG':
        return leader.propose((zxid) => {
          const txn = { zxid: Number(zxid), request: input.request, members: input.members }
          this.members.ensemble = see(this.members.ensemble, proposedBy(txn))
          return concrete(txn)
        })
      case 'LOG_ALL':
        while (server.toLog.length > 0) server.logOldest()
        return leader.logged(server.lastLogged)
      case 'SNAPSHOT':
        return server.saveSnapshot()
      case 'RETIRE':
        return leader.retire('told to')
      case 'TIME':
        return this.clock.pass(input.halfTicks)
      case 'PROGRESS':
        return leader.progress(this.ids.get(input.from)!)
      case 'BACKLOG':
        return leader.backlog(this.ids.get(input.from)!, backlogLimit + input.excess)
      default:
        return this.take(input, this.setup)
    }
  }

  effects(): object {
    return { trace: this.trace, disk: this.server.diskNow(), ends: this.whys.length }
  }

  observe(): object {
    const { leader, nextLeader } = this
    const { version, pending } = this.members.ensemble
    const { learners, followers, withoutVote, observers } = leader.census
    const roster = {
      learners: leader.learners
        .toSorted((a, b) => Number(a.sid - b.sid))
        .map(({ sid, isFollower, isServing }) => [Number(sid), isFollower, isServing]),
      upToDate: [...leader.upToDate].map(Number).sort((a, b) => a - b),
      census: { learners, followers, withoutVote, observers },
      mayWrite: this.mayWrite,
    }
    // BROADCAST-67
    if (this.whys.some((why) => !why)) throw new Error('a connection or the role has ended without a reason')
    return {
      trace: sortTrace(this.trace),
      state: leader.state,
      epoch: leader.epoch,
      lastProposed: Number(leader.lastProposed),
      roster: leader.state === 'left' ? null : roster,
      nextLeader: nextLeader === undefined ? undefined : Number(nextLeader),
      members: [version, pending?.version],
      disk: this.server.diskNow(),
      ...observeMemory(this.server),
    }
  }

  /** A message travels as bytes, so that -1 for an epoch or a zxid has to survive the wire (BROADCAST-92). */
  override say(sid: number, message: LearnerMessage): void {
    this.bytes.push(learnerPacket(message))
    super.say(sid, readLearnerMessage(this.bytes.next()!))
  }

  override send(id: number, message: LeaderMessage): void {
    super.send(id, message)
    this.trace.sends.push({ to: this.sids.get(id)!, packet: toPacket(message) })
  }

  override close(id: number, why: string): void {
    super.close(id, why)
    this.trace.closes.push(this.sids.get(id)!)
  }

  override commit(transaction: Transaction): void {
    super.commit(transaction)
    this.history.push(transaction)
    this.trace.reports.push(abstract(transaction))
  }

  override established(epoch: number): void {
    super.established(epoch)
    const { ensemble } = this.members
    this.members.ensemble = activate(ensemble, ensemble.pending ?? undefined)
    this.trace.reports.push(`established ${epoch}`)
  }

  override touched(id: number): void {
    this.trace.reports.push(`sessions of ${this.sids.get(id)}`)
  }

  override left(leaving: Leaving): void {
    super.left(leaving)
    this.nextLeader = leaving.nextLeader
  }

  activated(config: string): boolean {
    this.members.ensemble = activate(this.members.ensemble, parseMembers(config))
    return this.members.isVoter(1n)
  }

  logFrom(zxid: bigint, before: bigint): readonly Transaction[] {
    const { olderLog } = this.setup
    const from = this.history.findLastIndex(({ header }) => header.zxid <= zxid)
    if (olderLog === 'none' || from === -1) return []
    const older = this.history.slice(from).filter(({ header }) => header.zxid < before)
    if (olderLog === 'intact') return older
    // Zxids don't reveal a hole at the end of an epoch, so a host must not offer such a log.
    return counterOf(before) === 1n ? [] : older.slice(0, -1)
  }
}

function toPacket(message: LeaderMessage): LeaderTrace['sends'][number]['packet'] {
  const { type } = message
  switch (type) {
    case 'LEADERINFO':
      return { type, epoch: message.epoch }
    case 'NEWLEADER':
      return {
        type,
        epoch: message.epoch,
        ...(message.config === null ? {} : { members: parseMembers(message.config) }),
      }
    case 'SNAP':
      return { type, zxid: Number(message.zxid), txns: [] }
    case 'PROPOSAL':
    case 'INFORM':
      return { type, txn: abstract(message.transaction) }
    case 'COMMITANDACTIVATE':
      return { type, zxid: Number(message.zxid), leads: message.nextLeader === 1n }
    case 'INFORMANDACTIVATE':
      return { type, txn: abstract(message.transaction), leads: message.nextLeader === 1n }
    case 'UPTODATE':
    case 'SYNC':
    case 'REVALIDATE':
      return { type }
    default:
      return { type, zxid: Number(message.zxid) }
  }
}
