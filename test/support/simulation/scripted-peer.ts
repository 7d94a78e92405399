/** One simulated member, whose elections the test decides, and whose leader or learner sends whatever the test says. */
import { OpCode, type Zxid } from '../../../spec/vocabulary/index.js'
import type { Link, LinkListener } from '../../../src/base/platform/peer-network.js'
import { Random } from '../../../src/base/random/random.js'
import { MemberValidator } from '../../../src/compare/traces/member-validator.js'
import { DataTree } from '../../../src/core/tree/data-tree.js'
import type { Transaction } from '../../../src/core/tree/txn.js'
import { leaderPacket } from '../../../src/core/wire/peer/leader-message-bytes.js'
import { learnerPacket } from '../../../src/core/wire/peer/learner-message-bytes.js'
import type { LeaderMessage, LearnerMessage } from '../../../src/core/wire/peer/quorum-message.js'
import type { ServerConfig } from '../../../src/server/config/config.js'
import { readConfig } from '../../../src/server/config/read-config.js'
import type { EnsembleServer } from '../../../src/server/ensemble/ensemble-server.js'
import { writeSnapshotStream } from '../../../src/server/storage/snapshot/snapshot-stream.js'
import type { TraceEvent } from '../../../src/server/trace/trace-event.js'
import { configFile } from '../../../src/simulate/ensemble/config-file.js'
import { logMessagesTo } from '../loggers.js'
import { hostOf, SimulatedMachines } from './simulated-machines.js'

export const sids = { voter: 1, peer: 2, observer: 4 } as const

const { config, ensemble } = readConfig(configFile([1, 2, 3, 4], 3, {}), 'zoo.cfg')
const quorumAddressOf = (sid: number) => ensemble!.members.get(BigInt(sid))!.quorum[0]!
const emptySnapshot = Buffer.concat([...writeSnapshotStream(new DataTree(), [])])
const ignore = (): void => {}

/** A transaction that applies to any tree. */
export const transactionAt = (zxid: Zxid): Transaction => ({
  header: { clientId: 7n, cxid: 0, zxid, time: 0, type: OpCode.createSession },
  txn: { op: 'createSession', timeOut: 10_000 },
})

export class ScriptedPeer extends SimulatedMachines {
  readonly log: string[] = []
  /** The connection to the member, while it is open. */
  link: Link | undefined
  /** Ends the member's election, while it has one. */
  private decide: ((leader: bigint) => void) | undefined
  private validator!: MemberValidator

  private constructor(
    private readonly sid: number,
    private readonly isDisorderly: boolean,
  ) {
    super(new Random(1))
  }

  /** The spec validates the member's trace, and the order of its leader's packets unless `isDisorderly` is set. */
  static async start(
    sid: number,
    settings: Partial<ServerConfig> = {},
    { isDisorderly = false } = {},
  ): Promise<ScriptedPeer> {
    const peer = new ScriptedPeer(sid, isDisorderly)
    const member = peer.install(sid, {
      config: { ...config, ...settings },
      ensemble: ensemble!,
      logger: logMessagesTo(peer.log, 'info', 'warn', 'error'),
      stepped: (event) => peer.validate(event),
      holdsSync: (finish) => {
        peer.queue.after(1, finish)
        return true
      },
      elect: (decided) => {
        const look = () => void (peer.decide = decided)
        return { look, named: look, established: ignore, membersChanged: ignore, close: async () => {} }
      },
    })
    member.start()
    peer.network.join(hostOf(sids.peer))
    await peer.network.of(hostOf(sids.peer)).listen(quorumAddressOf(sids.peer), (link) => peer.use(link))
    await peer.endRole()
    return peer
  }

  get subject(): EnsembleServer {
    return this.server(this.sid)
  }

  /** Throws if the member has stopped, has violated the spec, or has logged a failed assertion. */
  override async pass(ms: number, isOver = () => false): Promise<void> {
    await super.pass(ms, () => this.failures.length > 0 || isOver())
    if (this.failures.length > 0) throw this.failures[0]!
    const line = this.log.find((each) => each.includes('assertion failed'))
    if (line !== undefined) throw new Error(line)
  }

  /** Leads the member. Each message is followed by a pause of `pauseMs()`. */
  async lead(messages: readonly LeaderMessage[], pauseMs = () => 20): Promise<void> {
    this.elect(sids.peer)
    await this.until('the member connects', () => this.link !== undefined)
    for (const message of messages) {
      this.link?.send(leaderPacket(message))
      if (message.type === 'SNAP') this.link?.send(emptySnapshot)
      await this.pass(pauseMs())
    }
  }

  /** Makes the member lead, unless it does, and connects to it as a learner. */
  async follow(messages: readonly LearnerMessage[]): Promise<void> {
    this.elect(this.sid)
    await this.pass(20)
    const network = this.network.of(hostOf(sids.peer))
    // A leader that is just resigning has no port.
    await this.finish(network.connect(quorumAddressOf(this.sid), 100, (link) => this.use(link)).catch(ignore))
    for (const message of messages) {
      this.link?.send(learnerPacket(message))
      await this.pass(20)
    }
  }

  /** Disconnects, and waits for the member's next election. */
  async endRole(): Promise<void> {
    this.link?.close()
    this.link = undefined
    await this.until('the member looks for a leader', () => this.decide !== undefined)
  }

  private validate(event: TraceEvent): void {
    if (this.failures.length > 0) return
    // A server's first event begins a new process.
    if (event.seq === 1) this.validator = new MemberValidator(undefined, this.isDisorderly)
    const rejection = this.validator.accept(event)
    if (rejection === undefined) return
    const { rule, why, allowed } = rejection
    this.failures.push(new Error(`${rule}: ${why}; the spec allows ${allowed.join(', ')}`))
  }

  private elect(leader: number): void {
    const { decide } = this
    this.decide = undefined
    decide?.(BigInt(leader))
  }

  private use(link: Link): LinkListener {
    this.link = link
    const ended = () => {
      if (this.link === link) this.link = undefined
    }
    return { received: ignore, drained: ignore, ended }
  }
}
