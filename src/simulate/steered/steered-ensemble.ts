/**
 * The real server code under a controlled scheduler, for replaying the model checker's counterexamples. Packets, fsyncs and
 * elections wait until the caller triggers them. After `letGo`, the simulation runs freely.
 */
import { formatHex } from '../../core/tree/zxid.js'
import type { Zxid } from '../../../spec/vocabulary/index.js'
import type { Logger } from '../../base/platform/logger.js'
import type { SessionEntry } from '../../server/storage/snapshot/snapshot-format.js'
import type { Transaction } from '../../core/tree/txn.js'
import { DurableQuorum } from '../ensemble/oracle/durable-quorum.js'
import { Violation } from '../ensemble/oracle/violation.js'
import { SimulatedEnsemble } from '../ensemble/simulated-ensemble.js'
import type { MemberControl } from '../ensemble/options.js'
import type { SimulatedMember } from '../ensemble/simulated-member.js'
import { type DiskContent, foundDisk } from './found-disk.js'
import { HeldPackets } from './held-packets.js'
import { StartOracle, type Write } from './validate-start.js'
import { MessageElections } from './message-elections.js'
import { SteppedElections } from './one-step-elections.js'
import { SteeredClient } from './steered-client.js'

const quorumPort = 2888
/** Milliseconds: half a tick is longer than any scenario. */
const tickTime = 20_000
/** `initLimit` and `syncLimit`, in ticks. */
const limit = 2
/** Milliseconds in which all consequences of a step happen. */
const stepTime = 15
/** Milliseconds between two elections of a free ensemble. */
const electionInterval = 50

export interface SteeredOptions {
  readonly servers: number
  readonly observers: number
  /** Every learner is sent a snapshot. */
  readonly forceSnapshotSync?: boolean
  /** The capacity of a channel of notifications (ELECTION-75). Without it, an election is one atomic step. */
  readonly notifications?: number | undefined
  readonly logger?: ((sid: bigint) => Logger) | undefined
}

export class SteeredEnsemble {
  readonly ensemble: SimulatedEnsemble
  readonly packets = new HeldPackets(quorumPort, (host) => Number(host.slice('server'.length)))
  readonly elections = new SteppedElections()
  /** Elections, where they go message by message. */
  readonly messageElections: MessageElections | undefined
  readonly clients: SteeredClient[] = []
  private readonly syncs = new Map<number, (() => void)[]>()
  private readonly committed: Write[] = []
  private readonly disks: DurableQuorum
  private readonly starts = new StartOracle()
  private isSteered = true
  private usesOwnElections = false

  constructor({ servers, observers, forceSnapshotSync = false, notifications, logger }: SteeredOptions) {
    this.messageElections = notifications === undefined ? undefined : new MessageElections(notifications)
    this.ensemble = new SimulatedEnsemble(
      { seed: 1, servers, observers, clients: 0, duration: 0, faults: [] },
      {
        ...(logger === undefined ? {} : { logger }),
        steering: {
          config: {
            tickTime,
            initLimit: limit,
            syncLimit: limit,
            maxSessionTimeout: 3_600_000,
            preAllocSize: 0,
            forceSnapshotSync,
            'readonlymode.enabled': false,
          },
          member: (sid) => this.steering(sid),
          committed: ({ header: { zxid, clientId } }) =>
            void this.committed.push({ zxid, session: clientId }),
        },
      },
    )
    this.ensemble.network.latency = { min: 0.1, max: 0.2 }
    // An fsync that isn't held back for a step takes no time.
    for (const member of this.ensemble.members) member.diskFactor = 0
    this.disks = new DurableQuorum(() => [this.ensemble.members.slice(0, servers)])
  }

  get sids(): readonly number[] {
    return this.ensemble.members.map(({ sid }) => Number(sid))
  }

  member(sid: number): SimulatedMember {
    return this.ensemble.member(sid)
  }

  /** The state of a server: `down`, `looking`, or its role and the role's state. */
  stateOf(sid: number): string {
    const { server } = this.member(sid)
    if (server === undefined) return 'down'
    return server.state.startsWith('withoutLeader.looking') ? 'looking' : server.state
  }

  /** Whether a server leads, follows or observes. */
  hasRole(sid: number): boolean {
    return /^(leading|following|observing)\.(?!left$)/.test(this.stateOf(sid))
  }

  isLooking(sid: number): boolean {
    return this.elections.isLooking(sid) || this.messageElections?.isLooking(sid) === true
  }

  // --- steps ---

  /** Starts the servers with disks of earlier epochs; `committed` are their committed transactions. */
  async find(disks: readonly DiskContent[], committed: readonly Transaction[]): Promise<void> {
    disks.forEach((content, at) => {
      const member = this.member(at + 1)
      if (content.acceptedEpoch > 0) member.disk = foundDisk(content)
      let after = 0n
      for (const transaction of [...content.snapshot.transactions, ...content.log]) {
        member.options.appended(member.sid, transaction, after)
        after = transaction.header.zxid
      }
    })
    let after = 0n
    for (const transaction of committed) {
      this.member(1).options.committed(1n, transaction, after)
      after = transaction.header.zxid
    }
    if (this.messageElections === undefined) for (const sid of this.sids) await this.start(sid)
  }

  async start(sid: number): Promise<void> {
    this.member(sid).start()
    await this.until(() => this.isLooking(sid))
  }

  /** The machine crashes: unsynced writes and packets in transit are lost. */
  async crash(sid: number): Promise<void> {
    this.syncs.delete(sid)
    this.elections.forget(sid)
    this.messageElections?.forget(sid)
    this.packets.lose(sid)
    this.member(sid).crash('synced')
    await this.step()
  }

  /** Looking servers elect one of them, or follow one that leads. */
  async elect(leader: number, sids: readonly number[]): Promise<void> {
    for (const sid of sids) this.elections.choose(sid, leader)
    await this.step()
  }

  /** Delivers a notification from one server to another. */
  async deliverNotification(from: number, to: number): Promise<void> {
    this.messageElections?.deliver(from, to)
    await this.step()
  }

  /** A server has waited long enough for better votes, or for any. */
  async waitOver(sid: number): Promise<void> {
    this.messageElections?.waitOver(sid)
    await this.step()
  }

  async deliver(from: number, to: number): Promise<void> {
    this.packets.pass(from, to)
    await this.step()
  }

  /** Whether a transaction would survive a crash of the machine. */
  isDurable(sid: number, zxid: Zxid): boolean {
    return this.disks.holds(this.member(sid).disk, zxid)
  }

  isWriting(sid: number): boolean {
    return (this.syncs.get(sid)?.length ?? 0) > 0
  }

  /** Ends the oldest sync. */
  async finishSync(sid: number): Promise<void> {
    this.syncs.get(sid)?.shift()?.()
    await this.step()
  }

  /** Completes the write that a server waits for: an epoch, a snapshot or a log. It may take several syncs. */
  async finishWrite(sid: number): Promise<void> {
    const before = this.stateOf(sid)
    while (this.isWriting(sid) && this.stateOf(sid) === before) await this.finishSync(sid)
  }

  /** The oldest sync fails, and the server is restarted. */
  async failDisk(sid: number): Promise<void> {
    const member = this.member(sid)
    const { disk } = member
    const { fault } = disk
    disk.fault = () => {
      throw new Error('EIO: the disk fails')
    }
    member.hasFailedToWrite = true
    await this.finishSync(sid)
    disk.fault = fault
    await this.until(() => this.isLooking(sid))
  }

  /** Lets time pass at one server until it ends its role. */
  async giveUp(sid: number): Promise<void> {
    const { clockError } = this.member(sid)
    for (let halfTicks = 0; this.hasRole(sid) && halfTicks < 4 * limit; halfTicks++) {
      clockError.skipped += tickTime / 2
      await this.ensemble.runUntil(this.ensemble.queue.now + 260)
    }
    await this.step()
  }

  async cut(a: number, b: number): Promise<void> {
    const { network } = this.ensemble
    const [first, second] = [this.ensemble.host(a), this.ensemble.host(b)]
    network.cut(first, second)
    network.cut(second, first)
    this.packets.sever(a, b)
    await this.step()
  }

  async heal(a: number, b: number): Promise<void> {
    const { network } = this.ensemble
    const [first, second] = [this.ensemble.host(a), this.ensemble.host(b)]
    network.heal(first, second)
    network.heal(second, first)
    await this.step()
  }

  /** A client sends a server a write: a session. */
  async request(sid: number): Promise<SteeredClient> {
    const { ensemble } = this
    const client = new SteeredClient(ensemble.network.of(`writer${this.clients.length + 1}`), (session) =>
      this.acknowledged(session),
    )
    this.clients.push(client)
    client.connect(ensemble.host(sid))
    await this.step()
    return client
  }

  // --- after the last step ---

  /** Ends the steering: everything is delivered, and elections happen by themselves. */
  letGo(): void {
    this.isSteered = false
    this.ensemble.network.healAll()
    for (const member of this.ensemble.members) member.startIfDown()
    this.packets.open()
    for (const finish of [...this.syncs.values()].flat()) finish()
    this.syncs.clear()
    this.electAgain()
  }

  /** All machines lose power, restart from their disks, and elect their leaders themselves. */
  losePower(): void {
    this.usesOwnElections = true
    const { members } = this.ensemble
    for (const member of members) member.crash('synced')
    for (const member of members) member.start()
  }

  /** Waits for all consequences of a step, and checks the state. */
  private async step(): Promise<void> {
    const { queue } = this.ensemble
    await this.ensemble.runUntil(queue.now + stepTime)
    for (const sid of this.sids) await this.settle(sid)
    this.ensemble.validate(() => {
      for (const { zxid } of this.committed) this.disks.committed(zxid)
      for (const member of this.ensemble.members) this.starts.check(member, this.committed)
    })
  }

  /** A server that ended its role reloads its data before it looks for a leader: one step in the spec. */
  private async settle(sid: number): Promise<void> {
    const { ensemble } = this
    while (/\.(left|settling|abstaining)$/.test(this.stateOf(sid)) && ensemble.violation === undefined) {
      this.syncs.get(sid)?.shift()?.()
      await ensemble.runUntil(ensemble.queue.now + 1)
    }
  }

  private async until(isReached: () => boolean): Promise<void> {
    for (let steps = 0; steps < 200 && !isReached() && this.ensemble.violation === undefined; steps++)
      await this.step()
  }

  private steering(sid: number): MemberControl {
    return {
      network: (own) => this.packets.network(sid, own),
      elect: (decided) => {
        if (this.usesOwnElections) return undefined
        const { ensemble } = this.member(sid).options
        return this.messageElections?.service(sid, ensemble, decided) ?? this.elections.service(sid, decided)
      },
      holdsSync: (finish) => {
        if (!this.isSteered || !this.hasRole(sid)) return false
        this.syncs.set(sid, [...(this.syncs.get(sid) ?? []), finish])
        return true
      },
    }
  }

  /** SERVICE-26: a write may be acknowledged only after its commit. */
  private acknowledged(session: bigint): void {
    if (this.ensemble.order.isAlive(session)) return
    this.ensemble.fail(
      new Violation('SERVICE-26', `a client gets session ${formatHex(session)}, which is not committed`),
    )
  }

  private electAgain(): void {
    if (this.usesOwnElections) return
    this.ensemble.queue.after(electionInterval, () => this.electAgain())
    if (this.messageElections !== undefined) return this.messageElections.pass(electionInterval)
    const looking = this.sids.filter((sid) => this.elections.isLooking(sid))
    const leader = this.sids.find((sid) => /^leading\.(?!left$)/.test(this.stateOf(sid)))
    const { servers } = this.ensemble.schedule
    const voters = looking.filter((sid) => sid <= servers)
    if (leader === undefined && 2 * voters.length <= servers) return
    const found = leader ?? this.elections.best(voters)
    for (const sid of looking) this.elections.choose(sid, found)
  }
}

/** The sessions that a server has. */
export function sessionsOf({ server }: SimulatedMember): readonly SessionEntry[] {
  return server?.core?.context.parts.sessions.entries() ?? []
}
