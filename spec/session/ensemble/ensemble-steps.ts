/**
 * The steps that a test applies both to the model of sessions and to a real ensemble: clients' actions, ticks, and injected
 * faults.
 */
import type { ConnectRequest } from '../../vocabulary/index.js'

/** `upgraded`: sessions start as local ones, and may become global. */
export type SessionKind = 'global' | 'local' | 'upgraded'

/** `write` creates a persistent znode, and `own` an ephemeral one. `lock` creates the one ephemeral that all sessions compete for. */
export type RequestKind = 'read' | 'auth' | 'write' | 'own' | 'ownInMulti' | 'lock' | 'close'

export type Fault =
  /** No disk finishes an fsync until `commit`, so transactions are ordered but don't take effect. */
  | { readonly type: 'hold' | 'commit' }
  /** A learner receives nothing from its leader until `catchUp`. It still forwards requests. */
  | { readonly type: 'lag'; readonly server: number }
  | { readonly type: 'catchUp' }
  /** A learner restarts, which takes a tick. */
  | { readonly type: 'restart'; readonly server: number; readonly losesDisk: boolean }
  /**
   * The leader crashes, and a tick later `server` leads if no vote is better. With `keepsHeld`, the transactions that `hold`
   * has stalled are in all logs; otherwise they are in none.
   */
  | { readonly type: 'elect'; readonly server: number; readonly keepsHeld: boolean }
  /** All servers but this learner crash, and it becomes read-only until `elect`. */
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
  | { readonly type: 'disconnect'; readonly connection: number }
  | { readonly type: 'send'; readonly connection: number; readonly requests: readonly Numbered[] }
  | { readonly type: 'tick' }
  | Fault

export const pathOf = ({ kind, number }: Numbered): string => (kind === 'lock' ? '/n' : `/n${number}`)
