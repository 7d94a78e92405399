/** Creates the transactions of writes, on the server that orders them. */
import { ErrorCode, OpCode, type Request, type SessionId, type Zxid } from '../../../spec/vocabulary/index.js'
import type { SessionTracker } from '../../core/session/session-tracker.js'
import type { Asker } from '../../core/tree/evaluate-read.js'
import type { Place, WriteRequest } from '../../core/tree/prepare.js'
import type { Transaction, Txn } from '../../core/tree/txn.js'
import { configText, type EnsembleConfig } from '../config/ensemble-config.js'
import type { ReconfigRequest } from '../config/next-configuration.js'
import type { Database } from '../database.js'
import type { Write } from '../pipeline/write.js'
import { acceptedConfiguration, type Reconfiguration } from './reconfiguration.js'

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
  /** This server's own. */
  readonly sid: bigint
}

/** The sender of a write. */
interface Writer extends Asker {
  /** The sid of the server that its client is connected to. */
  readonly through: bigint
  /** The error for a local session that creates an ephemeral znode; SessionExpired by default. */
  readonly localErr?: number | undefined
}

export class Proposer {
  constructor(private readonly parts: ProposerParts) {}

  /**
   * SERVICE-20, SERVICE-23: a write gets its zxid when it is proposed, even if it fails. `through`: the server of its
   * client.
   */
  write(
    { sessionId, xid, type, identities, request, malformed, localErr }: Write,
    zxid: Zxid,
    through = this.parts.sid,
  ): Transaction {
    const refusal = request === undefined ? malformed!.err : this.refusalOf(request)
    const by = { sessionId, identities, through, localErr }
    const place = this.place(zxid, xid)
    let transaction: Transaction
    if (refusal !== undefined)
      transaction = this.transaction(sessionId, zxid, xid, OpCode.error, { op: 'error', err: refusal })
    else if (request?.op === 'reconfig') transaction = this.reconfig(request, by, place)
    else transaction = this.prepare(request as WriteRequest, by, place)
    if (type === OpCode.closeSession) this.parts.sessions.close(sessionId) // SESSION-60
    return transaction
  }

  /** A new session's creation. */
  session(sessionId: SessionId, timeOut: number, zxid: Zxid): Transaction {
    return this.transaction(sessionId, zxid, 0, OpCode.createSession, { op: 'createSession', timeOut })
  }

  /** A write of the server itself: the end of an expired session, or the deletion of a container. */
  own(request: WriteRequest, sessionId: SessionId, zxid: Zxid): Transaction {
    const by = { sessionId, identities: [], through: this.parts.sid }
    return this.prepare(request, by, this.place(zxid, 0))
  }

  /** On top of all committed and proposed transactions. */
  private prepare(request: WriteRequest, by: Writer, place: Place): Transaction {
    const { sessions, state } = this.parts
    const { sessionId, identities, through, localErr = ErrorCode.SessionExpired } = by
    const sessionErr = sessions.check(sessionId, through) // SERVICE-58, SESSION-35, SESSION-51
    const isGlobal = sessions.local === undefined || sessions.has(sessionId)
    const ownerErr = isGlobal ? undefined : localErr // SESSION-97, SESSION-99
    return state.preparer.prepare(request, { sessionId, identities, sessionErr, ownerErr }, place)
  }

  /** Requests that clients may not send. */
  // SERVICE-36, TREE-88, WIRE-56
  private refusalOf(request: Request): number | undefined {
    switch (request.op) {
      case 'deleteContainer':
        return ErrorCode.BadArguments
      case 'reconfig':
        return this.parts.reconfigEnabled ? undefined : ErrorCode.ReconfigDisabled
      default:
        return undefined
    }
  }

  private reconfig(request: ReconfigRequest, by: Writer, place: Place): Transaction {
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

  private transaction(clientId: SessionId, zxid: Zxid, cxid: number, type: number, txn: Txn): Transaction {
    return this.parts.state.preparer.signed({ clientId, cxid, zxid, time: this.parts.wall(), type }, txn)
  }
}
