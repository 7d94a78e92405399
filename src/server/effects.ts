/**
 * The interfaces through which a server writes to its clients' sockets and to its transaction log. `src/server/io` or a
 * simulation implements them.
 */
import type { Transaction } from '../core/tree/txn.js'

/** A connection, numbered by its listener, never reused. */
export type ConnectionNumber = number

/** The connections' output. Results arrive later, as inputs of the core. */
export interface Transport {
  /**
   * Sends bytes. `taken`: the buffer may be reused; `kept`: it must not be changed any more; `full`: kept, and the
   * caller should wait for `drained`.
   * @param isContinuation whether the bytes begin within a frame
   */
  send(id: ConnectionNumber, bytes: Uint8Array, isContinuation?: boolean): 'taken' | 'kept' | 'full'
  /** Closes a connection after all sent bytes. */
  close(id: ConnectionNumber): void
  /** Ends a connection at once. */
  drop(id: ConnectionNumber): void
  pause(id: ConnectionNumber): void
  resume(id: ConnectionNumber): void
}

/** The log: `append` returns at once, and `logDurable` reports durability later. */
export interface Journal {
  append(transaction: Transaction): void
}
