/** The server's leader in the model test: it takes the model's inputs, and reports its effects in the spec's terms. */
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
import { EffectLoop } from '../../../src/core/broadcast/effect-loop.js'
import type { LeaderEffect, Received } from '../../../src/core/broadcast/leader-effects.js'
import { LeaderCore } from '../../../src/core/broadcast/leader-core.js'
import type { Quorums } from '../../../src/core/broadcast/quorums.js'
import type { Transaction } from '../../../src/core/tree/txn.js'
import { counterOf, lastEpoch, makeZxid } from '../../../src/core/tree/zxid.js'
import { learnerPacket, readLearnerMessage } from '../../../src/core/wire/peer/learner-message-bytes.js'
import type { LeaderMessage, LearnerMessage } from '../../../src/core/wire/peer/quorum-message.js'
import { QuorumPacketStream } from '../../../src/core/wire/peer/quorum-packet.js'
import { info, request } from '../../core/broadcast/leader-rig.js'
import { MemoryServer } from '../../core/broadcast/memory-server.js'
import {
  abstract,
  concrete,
  formatMembers,
  parseMembers,
  transaction,
} from '../../core/broadcast/transactions.js'
import type { Subject } from './comparison.js'
import { limits, observeMemory, tickTimes } from './disks.js'
import { emptyTrace, type LeaderInput, type LeaderSetup, sortTrace } from './leader-inputs.js'
import { toLeaderPacket } from './packets.js'

const backlogLimit = 1_000_000
const flawed = {
  'own sid': { sid: 1n },
  'old protocol': { protocolVersion: 0xffff },
  'later configuration': { configVersion: makeZxid(1000) },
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

export class LeaderSubject implements Subject<LeaderInput> {
  private readonly server: MemoryServer
  private readonly leader: LeaderCore
  private readonly loop = new EffectLoop<LeaderEffect>((effect) => this.perform(effect))
  private readonly members: Membership
  /** All committed transactions that a log on disk has had. */
  private readonly history: Transaction[]
  /** The server of each connection, by its id. */
  private readonly sids = [0]
  /** Connections that neither side has ended. */
  private readonly open = new Set<number>()
  private readonly bytes = new QuorumPacketStream(1024)
  private readonly whys: string[] = []
  private trace = emptyTrace()
  private nextLeader: bigint | undefined
  /** The epoch that is being written. */
  private writing: Extract<LeaderEffect, { type: `WRITE_${string}` }> | undefined
  private isLogLost = false
  private now = 0

  constructor(private readonly setup: LeaderSetup) {
    const { ensemble, disk } = setup
    const members = (this.members = new Membership(ensemble))
    this.server = new MemoryServer(disk, ensemble.committedLogLimit)
    this.history = [...this.server.disk.log]
    const options = {
      ...limits,
      ...this.server.roleOptions,
      sid: 1n,
      quorums: members,
      backlogLimit,
      forceSnapSync: ensemble.forceSnapSync,
      counterLimit: BigInt(ensemble.counterLimit),
      config: ensemble.version === undefined ? null : () => formatMembers(seenBy(members.ensemble)!),
      get configVersion() {
        return BigInt(members.ensemble.version ?? 0)
      },
      get lastReconfig(): bigint | undefined {
        return counterOf(this.configVersion) === 0n ? undefined : this.configVersion
      },
    }
    this.leader = new LeaderCore(options, {
      logFrom: (zxid, before) => this.logFrom(zxid, before),
      sizeOf: () => 100,
      canLead: (sid, text) => willVote(activate(members.ensemble, parseMembers(text)), Number(sid)),
    })
    this.loop.run(() => this.leader.tick(0))
  }

  feed(input: LeaderInput): void {
    this.trace = emptyTrace()
    this.loop.run(() => this.step(input))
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
      mayWrite: this.writing !== undefined,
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

  private step(input: LeaderInput): readonly LeaderEffect[] | void {
    const { leader, server, writing } = this
    const id = 'from' in input ? this.sids.lastIndexOf(input.from) : 0
    switch (input.type) {
      case 'LEAD':
        return leader.step(input)
      case 'CONNECT':
        return this.connect(input.from)
      case 'FOLLOWERINFO':
      case 'OBSERVERINFO': {
        const mark = this.setup.holding.includes(input.from) ? {} : ({ dropsLog: true } as const)
        return this.connect(input.from, {
          ...info(input.from, input.acceptedEpoch),
          type: input.type,
          configVersion: BigInt(input.configVersion ?? 0),
          ...mark,
        })
      }
      case 'BAD_INFO': {
        const message = { ...info(input.from, 0), ...flawed[input.flaw] }
        return input.flaw === 'repeated' ? this.receive(id, message) : this.connect(input.from, message)
      }
      case 'ACKEPOCH':
        return this.receive(id, { ...input, lastZxid: BigInt(input.lastZxid) })
      case 'ACK':
        return this.receive(id, { type: 'ACK', zxid: BigInt(input.zxid) })
      case 'REQUEST':
        return this.receive(id, request(input.request))
      case 'PING':
        return this.receive(id, { type: 'PING', touched: [] })
      case 'SYNC':
        return this.receive(id, { type: 'SYNC', sessionId: 1n, cxid: 1, body: Buffer.alloc(0) })
      case 'REVALIDATE':
        return this.receive(id, { type: 'REVALIDATE', sessionId: 1n, timeout: 4000 })
      case 'CLOSED':
        this.open.delete(id)
        return leader.disconnected(id)
      case 'SYNCHRONIZED':
        return leader.snapshotSent(this.sids.lastIndexOf(input.to))
      case 'PROGRESS':
        return leader.progress(id)
      case 'BACKLOG':
        return leader.backlog(id, backlogLimit + input.excess)
      case 'OWN_SYNC':
        return leader.sync()
      case 'CLIENT':
        return leader.step({ type: 'PROPOSE', build: (zxid) => transaction(zxid, input.request) })
      case 'RECONFIG': {
        const build = (zxid: bigint) => {
          const txn = { zxid: Number(zxid), request: input.request, members: input.members }
          this.members.ensemble = see(this.members.ensemble, proposedBy(txn))
          return concrete(txn)
        }
        return leader.step({ type: 'PROPOSE', build })
      }
      case 'WRITE':
        this.writing = undefined
        return writing && leader.step(server.writeEpoch(writing))
      case 'LOG':
        return server.logOldest() && leader.step({ type: 'LOGGED', zxid: server.lastLogged })
      case 'LOG_ALL':
        while (server.toLog.length > 0) server.logOldest()
        return leader.step({ type: 'LOGGED', zxid: server.lastLogged })
      case 'SNAPSHOT':
        return server.saveSnapshot()
      case 'DISK_ERROR':
        this.isLogLost = true
        return leader.step({ type: 'LOG_FAILED', why: 'the disk is broken' })
      case 'GIVE_UP':
        return leader.step({ type: 'GIVE_UP', why: 'told to' })
      case 'RETIRE':
        return leader.retire('told to')
      case 'TIME':
        for (const now of tickTimes(this.now, input.halfTicks))
          this.loop.run(() => leader.tick((this.now = now)))
    }
  }

  private connect(sid: number, first?: LearnerMessage): readonly LeaderEffect[] {
    const id = this.sids.push(sid) - 1
    this.open.add(id)
    return [...this.leader.connected(id), ...(first === undefined ? [] : this.receive(id, first))]
  }

  /** A message travels as bytes, so that -1 for an epoch or a zxid has to survive the wire (BROADCAST-92). */
  private receive(id: number, message: LearnerMessage): readonly LeaderEffect[] {
    this.bytes.push(learnerPacket(message))
    return this.leader.received(id, readLearnerMessage(this.bytes.next()!))
  }

  private perform(effect: LeaderEffect): void {
    const { server, members, trace } = this
    switch (effect.type) {
      case 'SEND':
        return this.send(effect.to, effect.message)
      case 'SEND_SNAPSHOT':
        return this.send(effect.to, { type: 'SNAP', zxid: effect.upTo })
      case 'WRITE_ACCEPTED_EPOCH':
      case 'WRITE_CURRENT_EPOCH':
        return void (this.writing = effect)
      case 'APPEND':
        return void server.toLog.push(effect.transaction)
      case 'ACTIVATED':
        return void (members.ensemble = activate(members.ensemble, parseMembers(effect.text)))
      case 'COMMIT':
        server.apply(effect.transaction)
        this.history.push(effect.transaction)
        return void trace.reports.push(abstract(effect.transaction))
      case 'ESTABLISHED':
        server.lastZxid = makeZxid(effect.epoch, 0n)
        members.ensemble = activate(members.ensemble, members.ensemble.pending ?? undefined)
        return void trace.reports.push(`established ${effect.epoch}`)
      case 'SYNCED':
        return void trace.reports.push('synced')
      case 'RECEIVED':
        return this.loop.run(() => this.answer(effect.from, effect.message))
      case 'CLOSE':
        this.open.delete(effect.to)
        this.whys.push(effect.why)
        return void trace.closes.push(this.sids[effect.to]!)
      case 'LEFT':
        this.whys.push(effect.leaving.why)
        this.nextLeader = effect.leaving.nextLeader
        return server.leave(effect.leaving.database, this.isLogLost)
      default: // The other effects are for the log.
    }
  }

  private answer(id: number, message: Received): readonly LeaderEffect[] | void {
    if (message.type === 'REQUEST') return this.step({ type: 'CLIENT', request: message.cxid })
    if (message.type === 'SYNC') return this.leader.sync(id)
    if (message.type === 'PING') this.trace.reports.push(`sessions of ${this.sids[id]}`)
    else this.send(id, { type: 'REVALIDATE', sessionId: message.sessionId, isValid: true })
  }

  private send(id: number, message: LeaderMessage): void {
    if (!this.open.has(id)) throw new Error(`${message.type} on connection ${id}, which has ended`)
    this.trace.sends.push({ to: this.sids[id]!, packet: toLeaderPacket(message) })
  }

  private logFrom(zxid: bigint, before: bigint): readonly Transaction[] {
    const { olderLog } = this.setup
    const from = this.history.findLastIndex(({ header }) => header.zxid <= zxid)
    if (olderLog === 'none' || from === -1) return []
    const older = this.history.slice(from).filter(({ header }) => header.zxid < before)
    if (olderLog === 'intact') return older
    // Zxids don't reveal a hole at the end of an epoch, so a host must not offer such a log.
    return counterOf(before) === 1n ? [] : older.slice(0, -1)
  }
}
