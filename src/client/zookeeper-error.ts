/** The errors of the client, with ZooKeeper's names. */
import type { ErrorName } from '../../spec/vocabulary/index.js'

/** `none`: the request changed nothing. `unknown`: it may have taken effect, or did in part. `done`: it took effect, and only its result is lost. */
export type Effect = 'none' | 'unknown' | 'done'

/** The optional fields of a {@link ZooKeeperError}. */
export interface ErrorDetails {
  readonly path?: string | undefined
  readonly effect?: Effect
  /** What a code alone doesn't tell. */
  readonly hint?: string | undefined
  readonly cause?: unknown
}

/**
 * A call that failed, in the client, on the network or at the server. `code` names the cause, and `effect` reports whether
 * the call changed anything.
 *
 * Each method lists its own codes. These can come from any method that sends requests:
 *
 * | `code` | cause |
 * | --- | --- |
 * | `BadArguments` | a path, data or an option is invalid, or the request is longer than `maxBuffer` |
 * | `SessionExpired` | the client is closed, or the session ended before a write was sent |
 * | `ConnectionLoss` | the reply to a write is lost, so the write may have taken effect. Reads are sent again instead |
 * | `AuthFailed` | a server has rejected the client's credentials, which closes the client |
 * | `ThrottledOp` | the server is overloaded |
 * | `SessionMoved` | the session has moved to another server |
 *
 * A call whose `signal` aborts rejects with the signal's reason instead.
 * @example
 * ```js
 * import { ZooKeeperError } from 'zoospec/client'
 *
 * try {
 *   await client.delete('/missing')
 * } catch (error) {
 *   if (!(error instanceof ZooKeeperError)) throw error
 *   console.log(error.code, error.path, error.effect) // NoNode /missing none
 * }
 * ```
 */
export class ZooKeeperError extends Error {
  override readonly name = 'ZooKeeperError'
  readonly path: string | undefined
  readonly effect: Effect

  /** @param code ZooKeeper's name, also that of a coming version; `Unknown` for a number that ZooKeeper doesn't define */
  constructor(
    readonly code: ErrorName | 'TooManyEphemerals' | 'Unknown',
    operation: string,
    { path, effect = 'none', hint, cause }: ErrorDetails = {},
  ) {
    const about = path === undefined ? operation : `${operation} ${path}`
    const more = hint ?? (effect === 'unknown' ? 'it may have taken effect' : undefined)
    super(`${about}: ${code}${more === undefined ? '' : `; ${more}`}`, { cause })
    this.path = path
    this.effect = effect
  }

  /** Returns the fields for `JSON.stringify`, including the message. */
  toJSON(): object {
    const { name, code, path, effect, message } = this
    return { name, code, path, effect, message }
  }
}

export const hasCode = (error: unknown, code: ZooKeeperError['code']): boolean =>
  error instanceof ZooKeeperError && error.code === code
