/**
 * The election port of a scripted member: sends the notifications of a case and records those of the server under test. Of two connections
 * between the same servers, the one that the greater sid has opened stays (ELECTION-70).
 */
import { ignoreEvents } from '../../base/platform/connect-first.js'
import type {
  Link,
  LinkListener,
  PeerAddress,
  PeerNetwork,
  PeerPort,
} from '../../base/platform/peer-network.js'
import { ElectionStream } from '../../core/wire/peer/election-stream.js'
import {
  type InitialMessage,
  initialMessageBytes,
  readInitialMessage,
} from '../../core/wire/peer/initial-message.js'
import { type Notification, notificationBytes, readNotification } from '../../core/wire/peer/notification.js'
import { DeviationError } from '../suite/oracle/deviation.js'
import { garbledBytes, StallWatch } from './garbled-bytes.js'
import type { ConnectionOptions } from './packet-connection.js'
import { describeVote } from './transcript.js'
import { holdsWithin, waitUntil } from '../suite/wait-until.js'

/** A notification without the fields that never change. */
export type Vote = Pick<Notification, 'state' | 'leader' | 'zxid' | 'round' | 'peerEpoch'>

/** The ports of a member for other members. */
export interface Ports {
  readonly sid: number
  readonly quorum: PeerAddress & { readonly host: string }
  readonly election: PeerAddress & { readonly host: string }
}

export interface MemberOptions extends Ports, ConnectionOptions {
  readonly network: PeerNetwork
  /** The server under test. */
  readonly server: Ports
}

export class ScriptedVoter {
  /** All notifications that the server has sent to this member. */
  readonly votes: Notification[] = []
  /** The sids that connections to this port have sent. */
  readonly initials: InitialMessage[] = []
  private marked = 0
  /** The last received vote as text, so that the transcript can omit repetitions. */
  private lastLine = ''
  private link: Link | undefined
  private port: PeerPort | undefined
  private isClosed = false

  constructor(private readonly options: MemberOptions) {}

  get sid(): number {
    return this.options.sid
  }

  /** How many connections with the server have ended. */
  closedConnections = 0

  /** Also after {@link close}, as a server that returns. */
  async listen(): Promise<void> {
    const { network, election } = this.options
    this.isClosed = false
    this.port = await network.listen(election, (link) => this.listenerOf(link, true))
  }

  async close(): Promise<void> {
    this.isClosed = true
    this.link?.close()
    await this.port?.close()
  }

  /** The last notification since the mark, which is repeated on a new connection, as servers do (ELECTION-76). */
  private lastVote: Buffer | undefined

  /** From now on, only new notifications count. */
  mark(): void {
    this.lastVote = undefined
    this.marked = this.votes.length
  }

  /** The server's notifications since the last mark. */
  get newVotes(): readonly Notification[] {
    return this.votes.slice(this.marked)
  }

  /** Closes the connection; the server may open another one. */
  closeConnection(): void {
    this.link?.close()
    this.link = undefined
  }

  /** Sends a notification as soon as there is a connection. */
  async sendVote(told: Vote): Promise<void> {
    const link = await waitUntil(() => this.link, this.options.replyTimeout)
    if (link === undefined)
      throw new DeviationError(
        'ELECTION-70',
        'does-not-connect',
        `the server does not connect to ${this.sid}`,
      )
    this.lastLine = ''
    this.options.transcript.sent(this.sid, describeVote(told))
    this.lastVote = notificationBytes({ ...told, config: null })
    this.sendRaw(this.lastVote)
  }

  /** Sends bytes after their length. */
  sendRaw(message: Buffer): void {
    this.sendLength(message.length)
    this.link?.send(message)
  }

  sendLength(length: number): void {
    const head = Buffer.alloc(4)
    head.writeInt32BE(length)
    this.link?.send(head)
  }

  /** Connects without sending anything. Returns whether the server closes the connection within the given time. */
  async connectSilently(within: number): Promise<boolean> {
    const { network, server, replyTimeout } = this.options
    let isEnded = false
    const ended = (): void => void (isEnded = true)
    const link = await network.connect(server.election, replyTimeout, () => ({ ...ignoreEvents, ended }))
    return holdsWithin(() => isEnded, within).finally(() => link.close())
  }

  /** The first matching notification since the last mark. Throws `DeviationError` if none comes. @param wanted describes it in reports */
  async expectVote(
    rule: string,
    wanted: string,
    isWanted: (notification: Notification) => boolean,
  ): Promise<Notification> {
    const found = await waitUntil(() => this.newVotes.find(isWanted), this.options.replyTimeout)
    if (found !== undefined) return found
    const last = this.newVotes.at(-1)
    const told = `the server sends ${this.sid} ${last === undefined ? 'no vote' : `this vote last: ${describeVote(last)}`}`
    throw new DeviationError(rule, `vote-missing ${last?.state ?? 'none'}`, told, [wanted])
  }

  /** Connects to the server, as the one of greater sid does. */
  async connect(): Promise<void> {
    const { network, server, sid, election, replyTimeout } = this.options
    const listener = (link: Link): LinkListener => this.listenerOf(link, false)
    const dial = () => network.connect(server.election, replyTimeout, listener).catch(() => undefined)
    const link = await waitUntil(() => (this.isClosed ? undefined : dial()), replyTimeout)
    if (link === undefined) return
    if (this.isClosed) return link.close()
    // In one write, because Apache closes a connection if they come in parts.
    link.send(initialMessageBytes({ sid: BigInt(sid), addresses: [election] }))
    this.link?.close()
    this.link = link
    if (this.lastVote !== undefined) this.sendRaw(this.lastVote)
  }

  private listenerOf(link: Link, isAccepted: boolean): LinkListener {
    const { sid, server, transcript, garbled } = this.options
    /** The bytes after the last valid message. */
    let unread = Buffer.alloc(0)
    const refuse = (error?: unknown): void => {
      garbled(garbledBytes('election', unread, error))
      link.close()
    }
    const stall = new StallWatch(refuse)
    const stream = new ElectionStream(isAccepted, {
      initial: (message) => {
        unread = unread.subarray(readInitialMessage(unread)!.length)
        this.initials.push(message)
        if (server.sid > sid) {
          this.link?.close()
          this.link = link
          return
        }
        link.close()
        void this.connect()
      },
      message: (bytes) => {
        const notification = readNotification(bytes)
        unread = unread.subarray(4 + bytes.length)
        const text = describeVote(notification)
        // A server that is looking repeats its notifications.
        if (text !== this.lastLine) transcript.received(sid, text)
        this.lastLine = text
        this.votes.push(notification)
      },
    })
    return {
      received: (bytes) => {
        unread = Buffer.concat([unread, bytes])
        try {
          stream.push(bytes)
          stall.update(unread.length > 0)
        } catch (error) {
          refuse(error)
        }
      },
      drained: () => {},
      ended: () => {
        stall.update(false)
        this.closedConnections++
        if (this.link === link) this.link = undefined
      },
    }
  }
}
