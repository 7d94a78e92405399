/** The server's learner in the model test: it takes the model's inputs, and reports its effects in the spec's terms. */
import assert from 'node:assert/strict'
import type { Ensemble, Txn } from '../../../spec/broadcast/broadcast-types.js'
import { activate, isVoter, see } from '../../../spec/broadcast/members.js'
import type { LearnerEffect } from '../../../src/core/broadcast/learner-effects.js'
import type { LearnerEvent } from '../../../src/core/broadcast/learner-event.js'
import { LearnerCore } from '../../../src/core/broadcast/learner-core.js'
import type { LearnerLeaving } from '../../../src/core/broadcast/leaving.js'
import type { LeaderMessage } from '../../../src/core/wire/peer/quorum-message.js'
import { request } from '../../core/broadcast/leader-rig.js'
import { MemoryServer } from '../../core/broadcast/memory-server.js'
import { concrete, parseMembers } from '../../core/broadcast/transactions.js'
import type { Subject } from './comparison.js'
import { limits, observeMemory, tickTimes } from './disks.js'
import { emptyTrace, leader, type LearnerInput, type LearnerSetup, own } from './learner-model.js'
import { toLeaderMessage, toLearnerPacket } from './packets.js'

export class LearnerSubject implements Subject<LearnerInput> {
  private readonly server: MemoryServer
  private readonly learner: LearnerCore
  /** Messages that wait in the connection while the learner doesn't read. */
  private readonly unread: LeaderMessage[] = []
  private readonly isObserver: boolean
  /** The configuration is the host's business, so the spec's functions keep it here. */
  private members: Ensemble
  /** The contents of the snapshots that have arrived and are not read yet. */
  private readonly snapshots: (readonly Txn[])[] = []
  private trace = emptyTrace()
  /** The reasons for which the connection and the role have ended. */
  private readonly log: string[] = []
  /** The state according to the effects STEPPED. */
  private traced = 'elected'
  private leaving: LearnerLeaving | undefined
  /** Completes the write that is under way, apart from the log's, and returns its report. */
  private finishWrite: (() => LearnerEvent) | undefined
  private isLogLost = false
  private now = 0

  constructor({ ensemble, disk, startsOver }: LearnerSetup) {
    const isObserver = (this.isObserver = ensemble.observers.includes(own))
    this.members = ensemble
    this.server = new MemoryServer(disk, ensemble.committedLogLimit)
    const options = {
      ...limits,
      ...this.server.roleOptions,
      sid: BigInt(own),
      isObserver,
      startsOver,
      configVersion: BigInt(ensemble.version ?? 0),
    }
    this.learner = new LearnerCore(options, (text, nextLeader) => this.isMovedBy(text, nextLeader))
    this.learner.tick(0)
  }

  feed(input: LearnerInput): void {
    const { learner, unread } = this
    this.trace = emptyTrace()
    this.take(input)
    while (learner.isReading && unread.length > 0)
      for (const effect of learner.received(unread.shift()!)) this.perform(effect)
  }

  effects(): object {
    return { trace: this.trace, disk: this.server.diskNow() }
  }

  observe(): object {
    const { learner, leaving, members } = this
    this.probeLateEvents()
    const nextLeader = leaving?.nextLeader === undefined ? undefined : Number(leaving.nextLeader)
    return {
      trace: this.trace,
      log: this.log,
      keptBytes: learner.hasLeft ? null : learner.keptBytes,
      state: this.traced,
      isBusy: !learner.isReading,
      leaving: leaving === undefined ? null : { startsOver: leaving.startsOver, nextLeader },
      active: members.version,
      pending:
        /broadcast|awaitingUptodate/.test(learner.state) && !this.isObserver
          ? members.pending?.version
          : undefined,
      disk: this.server.diskNow(),
      ...observeMemory(this.server),
    }
  }

  private probeLateEvents(): void {
    const { learner } = this
    if (!learner.isReading) assert.throws(() => learner.received({ type: 'SYNC' }), /takes no SYNC/)
    if (learner.hasLeft)
      assert.equal(learner.step({ type: 'CLOSED' }).length + learner.tick(Infinity).length, 0)
  }

  private take(input: LearnerInput): void {
    const { learner, server, finishWrite } = this
    switch (input.type) {
      case 'FOLLOW':
      case 'CLOSED':
        return this.step({ type: input.type })
      case 'CLIENT':
        if (learner.isServing) this.step({ type: 'FORWARD', request: request(input.request) })
        return
      case 'GIVE_UP':
        return this.step({ type: 'GIVE_UP', why: 'told to' })
      case 'DISK_ERROR':
        this.isLogLost = true
        return this.step({ type: 'LOG_FAILED', why: 'the disk is broken' })
      case 'SNAPSHOT':
        return server.saveSnapshot()
      case 'WRITE':
        this.finishWrite = undefined
        return finishWrite === undefined ? this.logDiff() : this.step(finishWrite())
      case 'LOG':
        return server.logOldest() && this.step({ type: 'LOGGED', zxid: server.lastLogged })
      case 'LOG_ALL':
        while (server.toLog.length > 0) server.logOldest()
        return this.step({ type: 'LOGGED', zxid: server.lastLogged })
      case 'TIME':
        for (this.now of tickTimes(this.now, input))
          for (const effect of learner.tick(this.now)) this.perform(effect)
        return
      case 'OLD_LEADERINFO':
        return void this.unread.push({ type: 'LEADERINFO', epoch: input.epoch, protocolVersion: 0xffff })
      default:
        if (input.type === 'SNAP') this.snapshots.push(input.txns)
        this.unread.push(toLeaderMessage(input))
    }
  }

  private step(event: LearnerEvent): void {
    for (const effect of this.learner.step(event)) this.perform(effect)
  }

  /** The log syncs the transactions of a DIFF one by one. The learner must wait for the last (BROADCAST-46). */
  private logDiff(): void {
    const { learner, server } = this
    while (server.toLog.length > 1) this.take({ type: 'LOG' })
    if (learner.state !== 'synchronization.loggingCommitted')
      this.trace.reports.push('did not wait for its log')
    this.take({ type: 'LOG' })
  }

  private perform(effect: LearnerEffect): void {
    const { server, trace } = this
    switch (effect.type) {
      case 'SEND':
        if ('sid' in effect.message) assert.equal(effect.message.dropsLog, true)
        return void trace.sends.push(toLearnerPacket(effect.message))
      case 'ANSWER_PING':
        return void trace.sends.push({ type: 'PING' })
      case 'WRITE_ACCEPTED_EPOCH':
      case 'WRITE_CURRENT_EPOCH':
        return void (this.finishWrite = () => server.writeEpoch(effect))
      case 'TRUNCATE':
        this.finishWrite = () => ({ type: 'TRUNCATED', result: server.truncate(effect.zxid) })
        // The spec sees at once that a cut would go through the snapshot; the server looks at its disk.
        if (effect.zxid < server.disk.snapshot.zxid) this.take({ type: 'WRITE' })
        return
      case 'WRITE_SNAPSHOT':
        this.finishWrite = () => {
          server.writeSynchronized()
          return { type: 'SNAPSHOT_WRITTEN' }
        }
        return
      case 'BEGIN_EMPTY':
        return server.takeTree(0n, [])
      case 'RECEIVE_SNAPSHOT':
        this.finishWrite = () => ({ type: 'SNAPSHOT_RECEIVED' })
        return server.takeTree(effect.zxid, this.snapshots.shift()!.map(concrete))
      case 'APPEND':
        return void server.toLog.push(effect.transaction)
      case 'COMMIT':
        return server.apply(effect.transaction)
      case 'CONFIGURED':
        return void (this.members = see(this.members, parseMembers(effect.text)))
      case 'ACTIVATED':
        return void (this.members = activate(this.members, parseMembers(effect.text)))
      case 'ESTABLISHED':
        return void trace.reports.push(`serves ${effect.epoch}`)
      case 'SYNCED':
        return void trace.reports.push('SYNC')
      case 'REVALIDATED':
        return void trace.reports.push('REVALIDATE')
      case 'CLOSE':
        trace.closes++
        return void this.log.push(effect.why)
      case 'LEFT':
        this.leaving = effect.leaving
        this.log.push(effect.leaving.why)
        return server.leave(effect.leaving.database, this.isLogLost)
      case 'STEPPED':
        // A nested step is reported before the one that has caused it.
        if (this.traced !== 'left') this.traced = effect.after
    }
  }

  private isMovedBy(text: string, nextLeader?: bigint): boolean {
    const after = activate(this.members, parseMembers(text))
    const keepsLeader = nextLeader === undefined ? isVoter(after, leader) : Number(nextLeader) === leader
    return !keepsLeader || after.observers.includes(own) !== this.isObserver
  }
}
