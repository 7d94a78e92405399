/**
 * These are the inputs ("steps") that a test applies both to the model of sessions and to a real ensemble. They are clients'
 * actions, clock ticks and injected faults.
 */
import type { ConnectRequest } from '../../vocabulary/index.js'

/** `upgraded`: sessions start as local ones, and may become global. */
export type SessionKind = 'global' | 'local' | 'upgraded'

/**
 * `write` creates a persistent znode, and `own` an ephemeral one. `lock` creates the one ephemeral that all sessions compete for.
 * `badAuth` is an `auth` request that proves nothing, and `badFrame` is a frame with a negative length.
 */
export type RequestKind =
  | 'read'
  | 'auth'
  | 'badAuth'
  | 'badFrame'
  | 'write'
  | 'own'
  | 'ownInMulti'
  | 'lock'
  | 'close'

export type Fault =
  /** After `hold`, no disk finishes an fsync until `commit`, so transactions get zxids but don't take effect. */
  | { readonly type: 'hold' | 'commit' }
  /** A learner receives nothing from its leader until `catchUp`. It still forwards requests. */
  | { readonly type: 'lag'; readonly server: number }
  | { readonly type: 'catchUp' }
  /** A learner restarts, which takes a tick. */
  | { readonly type: 'restart'; readonly server: number; readonly losesDisk: boolean }
  /**
   * The leader crashes. A tick later `server` leads, unless another server has a better vote. With `keepsHeld`, the
   * transactions that `hold` has stalled are in every server's log. Without it, they are lost.
   */
  | { readonly type: 'elect'; readonly server: number; readonly keepsHeld: boolean }
  /** All servers except this learner crash. The learner then serves in read-only mode until the next `elect`. */
  | { readonly type: 'loseQuorum'; readonly server: number }
  /** The wall clocks jump, which must not affect any timeout. */
  | { readonly type: 'setClocks'; readonly hours: number }

/** A request, with a number that serves as its xid and names its znode. */
export interface Numbered {
  readonly kind: RequestKind
  readonly number: number
}

export type Step =
  | {
      readonly type: 'connect'
      readonly connection: number
      readonly server: number
      readonly request: ConnectRequest
    }
  /** A client connects, and sends the four-letter word `ruok`. */
  | { readonly type: 'word'; readonly connection: number; readonly server: number }
  | { readonly type: 'disconnect'; readonly connection: number }
  | { readonly type: 'send'; readonly connection: number; readonly requests: readonly Numbered[] }
  | { readonly type: 'tick' }
  | Fault

export const pathOf = ({ kind, number }: Numbered): string => (kind === 'lock' ? '/n' : `/n${number}`)
