/** The server's leader in the model test: it takes the model's inputs, and reports its effects in the spec's terms. */
import assert from 'node:assert/strict'
import { activate, proposedBy, see, seenBy, willVote } from '../../../spec/broadcast/members.js'
import { ErrorCode, OpCode } from '../../../spec/vocabulary/index.js'
import { EffectLoop } from '../../../src/core/broadcast/effect-loop.js'
import type { LeaderEffect, Received } from '../../../src/core/broadcast/leader-effects.js'
import { LeaderCore } from '../../../src/core/broadcast/leader-core.js'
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
import { choose, type Subject } from './comparison.js'
import { limits, observeMemory, tickTimes } from './disks.js'
import {
  emptyTrace,
  isTooLong,
  type LeaderInput,
  type LeaderSetup,
  sortTrace,
  transactionSize,
  waitLimit,
} from './leader-inputs.js'
import { Membership } from './membership.js'
import { toLeaderPacket } from './packets.js'

const flawed = {
  'own sid': { sid: 1n },
  'old protocol': { protocolVersion: 0xffff },
  'later configuration': { configVersion: makeZxid(1000) },
  'last epoch': { acceptedEpoch: lastEpoch },
  'negative epoch': { acceptedEpoch: -2 },
  repeated: {},
}

/** Some writes resemble a reconfig: they have data, or are a reconfig that has failed or lacks its text. */
function buildWrite(zxid: bigint, number: number): Transaction {
  const { header, txn } = transaction(zxid, number)
  const asReconfig = { ...header, type: OpCode.reconfig }
  return choose<Transaction>(
    [
      { header, txn: { op: 'setData', path: '/a', data: Buffer.from('data'), version: 1 } },
      { header: asReconfig, txn: { op: 'error', err: ErrorCode.BadVersion } },
      { header: asReconfig, txn },
    ],
    number,
  )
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
  /** What the last input has logged. */
  private log: string[] = []
  private ends = 0
  /** The state according to the effects STEPPED. */
  private traced = 'elected'
  private trace = emptyTrace()
  private nextLeader: bigint | undefined
  /** The epoch that is being written. */
  private writing: Extract<LeaderEffect, { type: `WRITE_${string}` }> | undefined
  private isLogLost = false
  private now = 0

  constructor(private readonly setup: LeaderSetup) {
    const { ensemble, disk, backlogLimit, maxSnapshots, stallTimeout, isTraced } = setup
    const members = (this.members = new Membership(ensemble))
    this.server = new MemoryServer(disk, ensemble.committedLogLimit)
    this.history = [...this.server.disk.log]
    const options = {
      ...limits,
      ...this.server.roleOptions,
      sid: 1n,
      quorums: members,
      backlogLimit,
      ...(maxSnapshots !== undefined && { maxSnapshots }),
      ...(stallTimeout !== undefined && { stallTimeout }),
      ...(ensemble.forceSnapSync && { forceSnapSync: true }),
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
      ...(setup.olderLog !== 'none' && { logFrom: (zxid, before) => this.logFrom(zxid, before) }),
      ...(setup.tooLongCounter !== undefined && {
        fitsPacket: ({ header }) => !isTooLong(setup, Number(header.zxid)),
      }),
      sizeOf: () => transactionSize,
      isTraced,
      canLead: (sid, text) => willVote(activate(members.ensemble, parseMembers(text)), Number(sid)),
    })
    this.loop.run(() => this.leader.tick(0))
  }

  feed(input: LeaderInput): void {
    this.trace = emptyTrace()
    this.log = []
    this.loop.run(() => this.step(input))
  }

  effects(): object {
    return { trace: this.trace, disk: this.server.diskNow(), ends: this.ends }
  }

  observe(): object {
    const { leader, nextLeader } = this
    const { version, pending } = this.members.ensemble
    return {
      trace: sortTrace(this.trace),
      log: this.log,
      state: this.setup.isTraced ? this.traced : leader.state,
      epoch: leader.epoch,
      zxids: [leader.lastProposed, leader.lastCommitted].map(Number),
      roster: leader.hasLeft ? this.probeAfterLeaving() : this.listRoster(),
      nextLeader: nextLeader === undefined ? undefined : Number(nextLeader),
      members: [version, pending?.version],
      disk: this.server.diskNow(),
      ...observeMemory(this.server),
    }
  }

  private listRoster(): object {
    const { leader } = this
    const { learners, followers, withoutVote, observers } = leader.census
    this.probeEndedConnection()
    return {
      learners: leader.learners
        .toSorted((a, b) => Number(a.sid - b.sid))
        .map(({ id, sid, isFollower, isServing, logged, dropsLog }) => {
          const memory = dropsLog ? [leader.keptBy(id), leader.waitsFor(id, waitLimit, waitLimit)] : null
          const isAwaited = leader.waitsFor(id, waitLimit + 1, waitLimit)
          return [Number(sid), isFollower, isServing, Number(logged), leader.queuedFor(id), isAwaited, memory]
        }),
      upToDate: [...leader.upToDate].map(Number).sort((a, b) => a - b),
      census: { learners, followers, withoutVote, observers },
      mayWrite: this.writing !== undefined,
    }
  }

  /** A host may still ask about a connection that has ended. No connection has the id 0. */
  private probeEndedConnection(): void {
    const { leader } = this
    leader.progress(0)
    const found = [
      leader.keptBy(0),
      leader.queuedFor(0),
      leader.waitsFor(0, 1, 0),
      leader.backlog(0, Infinity).length,
    ]
    assert.ok(!found.some(Boolean), 'an ended connection has no bytes and no effects')
  }

  /** @returns the effects of late events */
  private probeAfterLeaving(): readonly string[] {
    const { leader, sids } = this
    return [
      ...leader.connected(sids.length),
      ...sids.flatMap((_, id) => leader.received(id, info(2, 0))),
      ...tickTimes(this.now, { type: 'TIME', halfTicks: 2 }).flatMap((now) => leader.tick(now)),
      ...leader.step({ type: 'GIVE_UP', why: 'again' }),
    ].map(({ type }) => type)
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
        return leader.backlog(id, input.bytes)
      case 'DROP':
        return leader.drop(id, 'told to')
      case 'MISUSE':
        return this.misuse(input.event)
      case 'OWN_SYNC':
        return leader.sync()
      case 'CLIENT':
        return leader.step({ type: 'PROPOSE', build: (zxid) => buildWrite(zxid, input.request) })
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
        return leader.retire('retires')
      case 'TIME':
        for (const now of tickTimes(this.now, input)) this.loop.run(() => leader.tick((this.now = now)))
    }
  }

  private misuse(type: 'LOGGED' | 'PROPOSE'): void {
    const zxid = this.leader.lastProposed + 1n
    try {
      this.leader.step({ type, zxid, build: () => transaction(zxid + 1n, 0) })
    } catch (error) {
      this.trace.reports.push((error as Error).name)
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
        if (members.ensemble.previous) members.ensemble = { ...members.ensemble, previous: [] } // HISTORY-30b
        return void trace.reports.push(`established ${effect.epoch}`)
      case 'SYNCED':
        return void trace.reports.push('synced')
      case 'RECEIVED':
        return this.loop.run(() => this.answer(effect.from, effect.message))
      case 'CLOSE':
        this.open.delete(effect.to)
        this.logEnd(effect.why)
        return void trace.closes.push(this.sids[effect.to]!)
      case 'LEFT':
        this.logEnd(effect.leaving.why)
        this.nextLeader = effect.leaving.nextLeader
        return server.leave(effect.leaving.database, this.isLogLost)
      case 'SYNCHRONIZES':
        return void this.log.push(
          `${effect.by.type} for ${effect.learner.sid}, which votes: ${effect.learner.isVoter}`,
        )
      case 'LAGGED':
        return void trace.reports.push(`${effect.sid} lags: ${effect.isBehind}`)
      case 'STEPPED':
        assert.ok(this.setup.isTraced && effect.before === this.traced, `a step from ${effect.before}`)
        this.traced = effect.after
    }
  }

  /** Lists of servers are sorted, because their order is free. */
  private logEnd(why: string): void {
    this.ends++
    this.log.push(why.replace(/\d(, \d)+/g, (list) => list.split(', ').sort().join(', ')))
  }

  private answer(id: number, message: Received): readonly LeaderEffect[] | void {
    if (message.type === 'REQUEST') return this.step({ type: 'CLIENT', request: message.cxid })
    if (message.type === 'SYNC') return this.leader.sync(id)
    if (message.type === 'PING') this.trace.reports.push(`sessions of ${this.sids[id]}`)
    else this.send(id, { type: 'REVALIDATE', sessionId: message.sessionId, isValid: true })
  }

  private send(id: number, message: LeaderMessage): void {
    if (message.type === 'UPTODATE') assert.equal(message.zxid, -1n)
    if (!this.open.has(id)) throw new Error(`${message.type} on connection ${id}, which has ended`)
    this.trace.sends.push({ to: this.sids[id]!, packet: toLeaderPacket(message) })
  }

  private logFrom(zxid: bigint, before: bigint): readonly Transaction[] {
    const { olderLog } = this.setup
    const from = this.history.findLastIndex(({ header }) => header.zxid <= zxid)
    if (from === -1) return []
    const older = this.history.slice(from).filter(({ header }) => header.zxid < before)
    if (olderLog === 'intact') return older
    if (olderLog === 'too short') return older.slice(1)
    // Zxids don't reveal a hole at the end of an epoch, so a host must not offer such a log.
    return counterOf(before) === 1n ? [] : older.slice(0, -1)
  }
}
