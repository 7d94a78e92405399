/**
 * Turns writes into transactions, on a leader or standalone server, like Apache's `PrepRequestProcessor`. A write that fails
 * becomes an error transaction. A `Place` is a transaction's zxid, client xid and time.
 *
 * The caller runs `admit` when a write arrives. Once the write has a zxid, it passes the result to `write`, as `by`.
 */
import { ErrorCode, OpCode, type Request, type SessionId, type Zxid } from '../../../spec/vocabulary/index.js'
import type { SessionTracker } from '../../core/session/session-tracker.js'
import type { Requester } from '../../core/tree/operations.js'
import { type Place, tooLongTxn, type WriteRequest } from '../../core/tree/prepare.js'
import type { Transaction, Txn } from '../../core/tree/txn.js'
import { configText, type EnsembleConfig } from '../config/ensemble-config.js'
import type { ReconfigRequest } from '../config/next-configuration.js'
import type { Database } from '../database.js'
import type { Write } from '../pipeline/write.js'
import { acceptedConfiguration, type Reconfiguration } from './reconfiguration.js'
import { formatHex } from '../../core/tree/zxid.js'

export interface ProposerParts {
  readonly state: Database
  readonly sessions: SessionTracker
  /** The time by which sessions expire. */
  readonly now: () => number
  /** SERVICE-22: milliseconds since 1970, for transactions. */
  readonly wall: () => number
  readonly reconfigEnabled: boolean
  /** The leader of an ensemble; absent on a standalone server. */
  readonly reconfiguration?: Reconfiguration | undefined
  /** This server's id. */
  readonly sid: bigint
  /** Logs a refusal, unless there were many of its kind. */
  readonly warn?:
    | ((kind: string, fields: Readonly<Record<string, unknown>>, message: string) => void)
    | undefined
}

export class Proposer {
  constructor(private readonly parts: ProposerParts) {}

  /**
   * Checks the session of a write that has arrived, and marks it as closing if the write is a `closeSession`. In the
   * result, `sessionErr` fails any write. `ownerErr` fails only the creation of an ephemeral, which a local session may not
   * own. `sessions.has` finds only global sessions. The client's server sets `localErr` if it may not upgrade the session;
   * a forwarded write has none.
   * @param viaSid the server of its client
   */
  admit(
    {
      sessionId,
      type,
      identities,
      localErr = ErrorCode.SessionExpired,
    }: Pick<Write, 'sessionId' | 'type' | 'identities' | 'localErr'>,
    viaSid = this.parts.sid,
  ): Requester {
    const { sessions } = this.parts
    const sessionErr = sessions.check(sessionId, viaSid) // SERVICE-58, SESSION-35, SESSION-51
    const isGlobal = sessions.local === undefined || sessions.has(sessionId)
    const ownerErr = isGlobal ? undefined : localErr // SESSION-97, SESSION-99
    if (type === OpCode.closeSession) this.parts.sessions.close(sessionId) // SESSION-60
    return { sessionId, identities, sessionErr, ownerErr }
  }

  /**
   * SERVICE-20, SERVICE-23: a write gets its zxid when it is proposed, even if it fails. A request that couldn't be decoded
   * is undefined, and `malformed` has its error.
   */
  write({ sessionId, xid, request, malformed }: Write, by: Requester, zxid: Zxid): Transaction {
    const refusal = request === undefined ? malformed!.err : this.findRefusal(request)
    if (refusal !== undefined) return this.error(sessionId, xid, refusal, zxid)
    const place = this.place(zxid, xid)
    if (request?.op === 'reconfig') return this.reconfig(request, by, place)
    return this.prepare(request as WriteRequest, by, place)
  }

  /** A write that fails without a look at the tree. */
  error(sessionId: SessionId, xid: number, err: number, zxid: Zxid): Transaction {
    return this.transaction(sessionId, zxid, xid, OpCode.error, { op: 'error', err })
  }

  /** A new session's creation. */
  session(sessionId: SessionId, timeOut: number, zxid: Zxid): Transaction {
    return this.transaction(sessionId, zxid, 0, OpCode.createSession, { op: 'createSession', timeOut })
  }

  /** A write of the server itself: the end of an expired session, or the deletion of a container. */
  own(request: WriteRequest, sessionId: SessionId, zxid: Zxid): Transaction {
    const by = { sessionId, identities: [], sessionErr: ErrorCode.Ok }
    return this.prepare(request, by, this.place(zxid, 0))
  }

  /**
   * Validates a write against the tree as it will be after all earlier proposals. The preparer also records the write's
   * changes, so that later writes are validated against them.
   */
  private prepare(request: WriteRequest, by: Requester, place: Place): Transaction {
    const { preparer } = this.parts.state
    const transaction = preparer.prepare(request, by, place)
    if (transaction.txn === tooLongTxn)
      this.parts.warn?.(
        'long-transaction',
        { session: formatHex(by.sessionId), identities: by.identities.length },
        `${request.op} refused: its transaction would exceed ${preparer.options.transactionBytes} bytes (derived from jute.maxbuffer)`,
      )
    return transaction
  }

  /** The error for a request that clients may not send (SERVICE-36, TREE-88, WIRE-56). */
  private findRefusal(request: Request): number | undefined {
    switch (request.op) {
      case 'deleteContainer':
        return ErrorCode.BadArguments
      case 'reconfig':
        return this.parts.reconfigEnabled ? undefined : ErrorCode.ReconfigDisabled
      default:
        return undefined
    }
  }

  /**
   * The preparer calls `configure` for the new configuration's text or an error code, and `propose` only after it has
   * succeeded.
   */
  private reconfig(request: ReconfigRequest, by: Requester, place: Place): Transaction {
    const { reconfiguration } = this.parts
    let next: EnsembleConfig | undefined
    const configure = (): Buffer | number => {
      if (reconfiguration === undefined) return ErrorCode.Unimplemented // WIRE-56
      const accepted = acceptedConfiguration(reconfiguration, request, place.zxid)
      if (typeof accepted === 'number') return accepted
      next = accepted
      return Buffer.from(configText(accepted))
    }
    const propose = () => reconfiguration!.propose(next!)
    return this.prepare({ op: 'reconfig', configure, propose }, by, place)
  }

  private place(zxid: Zxid, cxid: number): Place {
    return { cxid, zxid, now: this.parts.wall() }
  }

  /** Builds a transaction that changes no znode. `signed` adds the tree's digest. */
  private transaction(clientId: SessionId, zxid: Zxid, cxid: number, type: number, txn: Txn): Transaction {
    return this.parts.state.preparer.signed({ clientId, cxid, zxid, time: this.parts.wall(), type }, txn)
  }
}
