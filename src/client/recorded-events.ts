/** The events that the test client of `recording-client.ts` records in their order of arrival, and its errors. */
import type { ConnectResponse, Notification, Reply, Request } from '../../spec/vocabulary/index.js'

/** One thing that arrived. `sequence` counts from 0, over all kinds. */
export type ClientEvent =
  | { readonly sequence: number; readonly type: 'connected'; readonly response: ConnectResponse }
  | {
      readonly sequence: number
      readonly type: 'reply'
      /** The operation; absent if there was no request with this xid. */
      readonly op?: Request['op']
      readonly reply: Reply
    }
  | { readonly sequence: number; readonly type: 'notification'; readonly notification: Notification }
  /** The connection has ended. `error` when it was reset, or when the server sent invalid bytes. */
  | { readonly sequence: number; readonly type: 'closed'; readonly error?: Error }

/** The kind of a {@link ClientEvent}. */
export type ClientEventType = ClientEvent['type']

export type UnnumberedEvent<E = ClientEvent> = E extends ClientEvent ? Omit<E, 'sequence'> : never

/** A request or a handshake that the connection's end left without an answer. */
export class ConnectionClosedError extends Error {
  override readonly name = 'ConnectionClosed'

  constructor(waiting: string, cause?: Error) {
    super(`the connection was closed before ${waiting} was answered${cause ? `: ${cause.message}` : ''}`, {
      cause,
    })
  }
}

/** The server sent invalid bytes, and the client closes the connection. */
export class UnreadableAnswer extends Error {
  override readonly name = 'UnreadableAnswer'

  constructor(
    /** `the reply to getData`. */
    readonly what: string,
    override readonly cause: Error,
    /** The first field that can't be read, where it is one: `stat.pzxid`. */
    readonly field?: string,
  ) {
    super(`${what} can't be read: ${cause.message}${field === undefined ? '' : ` (${field})`}`, { cause })
  }
}
