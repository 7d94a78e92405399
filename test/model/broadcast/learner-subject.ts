/** The implementation's learner in the model test: it takes the model's inputs, and reports its effects in the spec's terms. */
import type { Ensemble, LearnerPacket, Txn } from '../../../spec/broadcast/broadcast-types.js'
import { activate, isVoter, see } from '../../../spec/broadcast/members.js'
import type { LearnerMessage } from '../../../src/core/wire/peer/quorum-message.js'
import { LearnerRig } from '../../core/broadcast/learner-rig.js'
import { concrete, parseMembers } from '../../core/broadcast/transactions.js'
import type { Subject } from './comparison.js'
import { Clock, limits, observeMemory } from './disks.js'
import { emptyTrace, leader, type LearnerInput, type LearnerSetup, own } from './learner-model.js'

export class LearnerSubject extends LearnerRig implements Subject<LearnerInput> {
  private readonly clock = new Clock(this.learner)
  private readonly isObserver: boolean
  /** The configuration is the host's business, so the spec's functions keep it here. */
  private members: Ensemble
  /** The contents of the snapshots that have arrived and are not read yet. */
  private readonly snapshots: (readonly Txn[])[] = []
  private trace = emptyTrace()

  constructor({ ensemble, disk, startsOver }: LearnerSetup) {
    const isObserver = ensemble.observers.includes(own)
    super(ensemble, disk, { ...limits, isObserver, startsOver })
    this.isObserver = isObserver
    this.members = ensemble
  }

  feed(input: LearnerInput): void {
    const { learner, server } = this
    this.trace = emptyTrace()
    switch (input.type) {
      case 'SNAP':
        this.snapshots.push(input.txns)
        return learner.received({ type: 'SNAP', zxid: BigInt(input.zxid) })
      case 'SNAPSHOT':
        return server.saveSnapshot()
      case 'WRITE':
        return this.writes === undefined ? this.logDiff() : this.write()
      case 'LOG_ALL':
        while (server.toLog.length > 0) server.logOldest()
        return learner.logged(server.lastLogged)
      case 'TIME':
        return this.clock.pass(input.halfTicks)
      default:
        return this.take(input)
    }
  }

  effects(): object {
    return { trace: this.trace, disk: this.server.diskNow() }
  }

  observe(): object {
    const { learner, leaving, members } = this
    // BROADCAST-67
    if (this.whys.some((why) => !why))
      throw new Error('the connection or the role has ended without a reason')
    const nextLeader = leaving?.nextLeader === undefined ? undefined : Number(leaving.nextLeader)
    return {
      trace: this.trace,
      state: learner.state,
      isBusy: !learner.isReading,
      leaving: leaving === undefined ? null : { startsOver: leaving.startsOver, nextLeader },
      active: members.version,
      pending: learner.isServing && !this.isObserver ? members.pending?.version : undefined,
      disk: this.server.diskNow(),
      ...observeMemory(this.server),
    }
  }

  /** The log syncs the transactions of a DIFF one by one. The learner must wait for the last (BROADCAST-46). */
  private logDiff(): void {
    const { learner, server } = this
    while (server.toLog.length > 1) this.take({ type: 'LOG' })
    if (learner.state !== 'synchronization.loggingCommitted')
      this.trace.reports.push('did not wait for its log')
    this.take({ type: 'LOG' })
  }

  override send(message: LearnerMessage): void {
    this.trace.sends.push(toPacket(message))
  }

  override close(why: string): void {
    super.close(why)
    this.trace.closes++
  }

  override truncate(zxid: bigint): void {
    super.truncate(zxid)
    // The spec sees at once that a cut would go through the snapshot; the server looks at its disk.
    if (zxid < this.server.disk.snapshot.zxid) this.write()
  }

  override receiveSnapshot(zxid: bigint): void {
    this.server.takeTree(zxid, this.snapshots.shift()!.map(concrete))
    this.writes = () => this.learner.snapshotReceived()
  }

  override established(epoch: number): void {
    this.trace.reports.push(`serves ${epoch}`)
  }

  override synced(): void {
    this.trace.reports.push('SYNC')
  }

  override revalidated(): void {
    this.trace.reports.push('REVALIDATE')
  }

  override activated(text: string): void {
    this.members = activate(this.members, parseMembers(text))
  }

  configured(text: string): void {
    this.members = see(this.members, parseMembers(text))
  }

  isMovedBy(text: string, nextLeader?: bigint): boolean {
    const after = activate(this.members, parseMembers(text))
    const keepsLeader = nextLeader === undefined ? isVoter(after, leader) : Number(nextLeader) === leader
    return !keepsLeader || after.observers.includes(own) !== this.isObserver
  }
}

function toPacket(message: LearnerMessage): LearnerPacket {
  const { type } = message
  switch (type) {
    case 'FOLLOWERINFO':
    case 'OBSERVERINFO':
      return { type, acceptedEpoch: message.acceptedEpoch }
    case 'ACKEPOCH':
      return { type, currentEpoch: message.currentEpoch, lastZxid: Number(message.lastZxid) }
    case 'ACK':
      return { type, zxid: Number(message.zxid) }
    case 'REQUEST':
      return { type, request: message.cxid }
    default:
      return { type }
  }
}
