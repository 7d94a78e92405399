/** Handles clients of a member without a leader: answers four-letter words. Other connections wait a moment for the next leader, or are closed. */
import type { Logger } from '../../base/platform/logger.js'
import type { ServerConfig } from '../config/config.js'
import type { ConnectionNumber } from '../effects.js'
import { isAllowed, notAllowed, wordOf } from '../four-letter/commands.js'
import { notServing } from '../four-letter/format-answer.js'
import { detectNonClient } from '../../core/wire/foreign-protocol.js'
import type { Inbound, Listener, TlsProtection } from '../outside.js'
import { kindOf, RepeatLimit } from '../repeat-limit.js'

/** ENSEMBLE-63: milliseconds for which clients wait for the next leader. */
const gracePeriod = 1000
/** Bytes that a waiting client may send: its handshake, and a few requests. */
const maxBytes = 4096

/** A connection without an answer yet. */
interface WaitingClient {
  readonly id: ConnectionNumber
  readonly opened: readonly [address: string, port: number, secured?: TlsProtection]
  /** What it has sent. */
  bytes: Buffer
  /** The time of the first tick since it has connected. */
  since: number | undefined
}

export class IdleInbound implements Inbound {
  private readonly waiting = new Map<ConnectionNumber, WaitingClient>()
  private readonly notes: RepeatLimit
  private now = 0
  private waitsUntil = -Infinity

  constructor(
    private readonly listener: Pick<Listener, 'send' | 'close' | 'drop' | 'hand'>,
    private readonly config: ServerConfig,
    logger: Logger,
    private readonly describePending: () => string | undefined = () => undefined,
  ) {
    this.notes = new RepeatLimit((fields, message) => logger.info(fields, message))
  }

  /** The server has served until now. @param now milliseconds of a monotonic clock */
  leaderLost(now: number): void {
    this.now = now
    this.waitsUntil = now + gracePeriod
  }

  /** ENSEMBLE-63: a core serves the connections that have waited for one. */
  handTo(core: Inbound): void {
    for (const { id, opened, bytes } of this.takeAll()) {
      this.listener.hand(id, core)
      core.connectionOpened(id, ...opened)
      if (bytes.length > 0) core.bytesReceived(id, bytes)
    }
    core.flush()
  }

  /** The server stops. */
  dropAll(): void {
    this.waitsUntil = -Infinity
    for (const { id } of this.takeAll()) this.listener.drop(id)
  }

  connectionOpened(id: ConnectionNumber, ...opened: WaitingClient['opened']): void {
    this.waiting.set(id, { id, opened, bytes: Buffer.alloc(0), since: undefined })
  }

  bytesReceived(id: ConnectionNumber, bytes: Uint8Array): void {
    const client = this.waiting.get(id)
    if (client === undefined) return
    client.bytes = Buffer.concat([client.bytes, bytes])
    if (client.bytes.length < 4) return
    const word = wordOf(client.bytes.readInt32BE(0))
    if (word === undefined) {
      if (this.now >= this.waitsUntil || client.bytes.length > maxBytes) this.turnAway(client)
      return
    }
    this.waiting.delete(id)
    this.listener.send(id, Buffer.from(this.answer(word)))
    this.listener.close(id)
  }

  connectionClosed(id: ConnectionNumber): void {
    this.waiting.delete(id)
  }

  /** WIRE-19: closes silent connections, and those that have waited for a leader. @param now milliseconds of a monotonic clock */
  tick(now: number): void {
    this.now = now
    this.notes.tick(now)
    for (const client of this.waiting.values()) {
      client.since ??= now
      if (client.bytes.length >= 4 && now >= this.waitsUntil) this.turnAway(client)
      else if (now - client.since > this.config.sessionlessCnxnTimeout) this.listener.drop(client.id)
    }
  }

  drained(): void {}

  flush(): void {}

  private takeAll(): readonly WaitingClient[] {
    const all = [...this.waiting.values()]
    this.waiting.clear()
    return all
  }

  private turnAway({ id, opened: [address, port], bytes }: WaitingClient): void {
    const peer = `${address}:${port}`
    this.waiting.delete(id)
    const mismatch = detectNonClient(bytes, this.config.juteMaxBuffer)
    if (mismatch !== undefined)
      this.notes.write(kindOf(mismatch), this.now, { peer }, `connection closed: ${mismatch}`)
    else this.notes.write('no-leader', this.now, { peer }, 'session refused: no leader; connection closed')
    this.listener.drop(id)
  }

  private answer(word: string): string {
    if (!isAllowed(word, this.config)) return notAllowed(word)
    if (word === 'ruok') return 'imok'
    if (word === 'isro') return 'null'
    const pending = word === 'srvr' ? this.describePending() : undefined
    return `${notServing}\n${pending === undefined ? '' : `Reconfig: ${pending}\n`}`
  }
}
