/** A hosted learner under test: its host records all calls. */
import type { Disk, Ensemble } from '../../../spec/broadcast/broadcast-types.js'
import { Learner } from '../../../src/core/broadcast/hosted/hosted-learner.js'
import type { LearnerHost, LearnerOptions } from '../../../src/core/broadcast/hosted/learner-host.js'
import type { LearnerLeaving } from '../../../src/core/broadcast/leaving.js'
import type { LearnerMessage } from '../../../src/core/wire/peer/quorum-message.js'
import type { Transaction } from '../../../src/core/tree/txn.js'
import { limits } from './leader-rig.js'
import { MemoryServer } from './memory-server.js'

/** A message to the leader in the words of the spec's packet. */
function messageText(message: LearnerMessage): string {
  switch (message.type) {
    case 'FOLLOWERINFO':
    case 'OBSERVERINFO':
      return `${message.type} ${message.acceptedEpoch}`
    case 'ACKEPOCH':
      return `ACKEPOCH ${message.currentEpoch} ${message.lastZxid}`
    case 'ACK':
      return `ACK ${message.zxid}`
    case 'REQUEST':
      return `REQUEST ${message.cxid}`
    default:
      return message.type
  }
}

export class LearnerRig implements LearnerHost {
  readonly server: MemoryServer
  readonly learner: Learner
  readonly sent: string[] = []
  readonly whys: string[] = []
  readonly told: string[] = []
  leaving: LearnerLeaving | undefined
  /** A durable effect that is under way, but the log's. */
  writes: (() => void) | undefined

  constructor(ensemble: Ensemble, disk: Disk, options: Partial<LearnerOptions> = {}) {
    this.server = new MemoryServer(disk, ensemble.committedLogLimit)
    this.learner = new Learner(this, {
      ...limits,
      sid: 2n,
      ...this.server.roleOptions,
      ...options,
    })
  }

  /** Completes the current write; for the log, all waiting ones. */
  write(): void {
    const { writes } = this
    this.writes = undefined
    if (writes !== undefined) writes()
    else while (this.server.toLog.length > 0) this.logOne()
  }

  private logOne(): void {
    const logged = this.server.logOldest()
    if (logged !== undefined) this.learner.logged(logged.header.zxid)
  }

  send(message: LearnerMessage): void {
    this.sent.push(messageText(message))
  }

  close(why: string): void {
    this.whys.push(why)
  }

  writeAcceptedEpoch(epoch: number): void {
    this.writes = () => {
      this.server.disk.acceptedEpoch = epoch
      this.learner.acceptedEpochWritten()
    }
  }

  writeCurrentEpoch(epoch: number): void {
    this.writes = () => {
      this.server.disk.currentEpoch = epoch
      this.learner.currentEpochWritten()
    }
  }

  truncate(zxid: bigint): void {
    this.writes = () => this.learner.truncated(this.server.truncate(zxid))
  }

  receiveSnapshot(zxid: bigint): void {
    this.told.push(`receive ${zxid}`)
  }

  beginEmpty(): void {
    this.server.takeTree(0n, [])
  }

  writeSnapshot(): void {
    this.writes = () => {
      this.server.writeSynchronized()
      this.learner.snapshotWritten()
    }
  }

  append(transaction: Transaction): void {
    this.server.toLog.push(transaction)
  }

  commit(transaction: Transaction): void {
    this.server.apply(transaction)
  }

  activated(config: string): void {
    this.told.push(`active ${config}`)
  }

  established(epoch: number): void {
    this.told.push(`serving ${epoch}`)
  }

  synced(): void {
    this.told.push('synced')
  }

  revalidated(sessionId: bigint, isValid: boolean): void {
    this.told.push(`revalidated ${sessionId} ${isValid}`)
  }

  takeTouched(): readonly { readonly sessionId: bigint; readonly timeout: number }[] {
    return []
  }

  left(leaving: LearnerLeaving): void {
    this.leaving = leaving
    this.whys.push(leaving.why)
    this.server.leave(leaving.database)
  }
}
