/** A server core for one test, with the test's own disk, clients and clock. */
import type { ConnectRequest, Request } from '../../spec/vocabulary/index.js'
import { nodeHash } from '../../src/server/io/hash.js'
import { connectSubsystems } from '../../src/server/subsystems.js'
import { SessionIds } from '../../src/core/session/session-ids.js'
import type { Journal, Transport } from '../../src/server/effects.js'
import { LocalReplication } from '../../src/server/replication/local-replication.js'
import type { ProposerParts } from '../../src/server/replication/proposer.js'
import type { Replication } from '../../src/server/replication/replication.js'
import { defaultConfig, type ServerConfig } from '../../src/server/config/config.js'
import { deriveLimits, type Scale } from '../../src/server/limits.js'
import { ServerCore } from '../../src/server/core.js'
import { silent } from '../../src/base/platform/logger.js'
import type { Inspection } from '../../src/server/four-letter/inspection.js'
import { ClientMetrics } from '../../src/server/metrics/client-metrics.js'
import { DataTree } from '../../src/core/tree/data-tree.js'
import type { Transaction } from '../../src/core/tree/txn.js'
import { FrameSplitter, JuteWriter, writeConnectRequest, writeRequest } from '../../src/core/wire/index.js'
import { handshake } from './requests.js'

/** A core with the test's own disk and clients. */
export class Bench {
  now = 1_000_000
  readonly logged: Transaction[] = []
  readonly core: ServerCore
  readonly sent = new Map<number, Buffer[]>()
  readonly paused = new Set<number>()
  readonly ended: number[] = []
  /** Clients that don't read. */
  readonly stalled = new Set<number>()
  readonly warnings: string[] = []
  readonly notes: string[] = []
  private readonly turns: (() => void)[] = []

  /** @param replicate how writes are replicated; by default only by the disk */
  constructor(
    { scale, ...config }: Partial<ServerConfig> & { scale?: Scale } = {},
    replicate = (journal: Journal, parts: ProposerParts): Replication => new LocalReplication(journal, parts),
    sid = 1,
  ) {
    const whole = { ...defaultConfig(), ...config }
    const subsystems = connectSubsystems({
      config: whole,
      sid: BigInt(sid),
      tree: new DataTree(),
      recoveredSessions: new Map(),
      ids: new SessionIds(sid, this.now),
      begins: this.now,
      hasLocalSessions: whole.localSessionsEnabled,
      replicate: (parts) => replicate({ append: (transaction) => void this.logged.push(transaction) }, parts),
      hash: nodeHash,
      transactionBytes: deriveLimits(whole).transaction,
      now: () => this.core.now(),
      wall: () => this.core.now(),
    })
    const transport: Transport = {
      send: (id, bytes) => {
        if (!this.sent.has(id)) this.sent.set(id, [])
        this.sent.get(id)!.push(Buffer.from(bytes))
        return this.stalled.has(id) ? 'full' : 'taken'
      },
      close: (id) => void this.ended.push(id),
      drop: (id) => void this.ended.push(id),
      pause: (id) => void this.paused.add(id),
      resume: (id) => void this.paused.delete(id),
    }
    this.core = new ServerCore({
      config: whole,
      limits: deriveLimits(whole, scale),
      clock: { elapsed: () => 0, soon: (turn) => void this.turns.push(turn) },
      ...subsystems,
      transport,
      logger: {
        ...silent,
        info: (_, message) => void this.notes.push(message),
        warn: (_, message) => void this.warnings.push(message),
      },
      now: () => this.now,
      wall: () => this.now,
      metrics: new ClientMetrics(),
      inspection: {} as Inspection,
    })
  }

  /** Connects a client and gives it a session. */
  connect(id: number): void {
    this.greet(id)
    this.durable()
    this.sent.delete(id)
  }

  /** Connects a client with these fields in its handshake, and these requests after it. */
  greet(id: number, says: Partial<ConnectRequest> = {}, ...behind: Request[]): void {
    this.core.connectionOpened(id, '127.0.0.1', id)
    const writer = new JuteWriter()
    writeConnectRequest(writer, handshake({ timeOut: 10_000, readOnly: false, ...says }))
    behind.forEach((request, index) => writeRequest(writer, 1 + index, request))
    this.core.bytesReceived(id, writer.take())
    this.core.flush()
  }

  /** The session of a connection. */
  sessionOf(id: number): bigint {
    return this.core.connections.get(id)!.session.id
  }

  /** Time passes. */
  wait(ms: number): void {
    this.now += ms
    this.core.tick()
    this.core.flush()
  }

  /** Time passes with a tick every 250 ms, as in a server that doesn't pause. */
  pass(ms: number, beforeTick = (): void => {}): void {
    for (let left = ms; left > 0; left -= 250) {
      beforeTick()
      this.wait(Math.min(left, 250))
      this.work()
    }
  }

  /** Runs the work that waits for its turn. */
  work(): void {
    while (this.turns.length > 0) this.turns.shift()!()
  }

  /** A client reads what was sent to it. */
  drain(id: number): void {
    this.core.drained(id)
    this.core.flush()
    this.work()
  }

  /** Sends requests in one piece, numbered from `xid`. */
  send(id: number, xid: number, ...requests: Request[]): void {
    const writer = new JuteWriter()
    requests.forEach((request, index) => writeRequest(writer, xid + index, request))
    this.core.bytesReceived(id, writer.take())
    this.core.flush()
  }

  /** Reports everything, or everything up to a zxid, as durable. */
  durable(zxid = this.logged.at(-1)!.header.zxid): void {
    this.core.logDurable(zxid)
    this.core.flush()
  }

  /** The xids of the frames that a client has received. */
  xids(id: number): number[] {
    return this.frames(id).map((frame) => frame.readInt32BE(0))
  }

  frames(id: number): Buffer[] {
    const frames: Buffer[] = []
    const splitter = new FrameSplitter(1 << 24)
    splitter.push(Buffer.concat(this.sent.get(id) ?? []))
    while (splitter.next()) frames.push(Buffer.from(splitter.bytes.subarray(splitter.start, splitter.end)))
    return frames
  }

  /** The error codes of the frames that a client has received. */
  errors(id: number): number[] {
    return this.frames(id).map((frame) => frame.readInt32BE(12))
  }
}
