/** The simulation's reference model: applies the committed writes to the spec, to predict each write's result, and each read's at its zxid. */
import {
  AddWatchMode,
  type Bytes,
  ErrorCode,
  type Request,
  type Reply,
  type SessionId,
  type WatcherEvent,
  type Zxid,
} from '../../../../spec/vocabulary/index.js'
import { passwordOf } from '../../../../spec/session/password.js'
import type { Settings } from '../../../../spec/tree/tree-types.js'
import { addWatch, noWatches } from '../../../../spec/watcher/watcher-model.js'
import { watchesEffect } from '../../../../spec/watcher/watch-tables-machine.js'
import type { ServiceEvent, ServiceOutput } from '../../../../spec/service/service-events.js'
import { makeGlobal } from '../../../../spec/service/local-sessions.js'
import type { Connection, Service } from '../../../../spec/service/service-state.js'
import { reap } from '../../../../spec/service/serve-requests.js'
import { service, standardSubmodels } from '../../../../spec/service/standard-service.js'
import type { Submodels } from '../../../../spec/service/submodels.js'
import { reapable } from '../../../../spec/tree/tree-model.js'
import { ServiceDriver } from '../../../compare/service-driver.js'
import { epochOf, formatHex } from '../../../core/tree/zxid.js'
import { mayBeTooLong, refusedWrite } from '../../../../spec/tree/transaction-length.js'
import type { Transaction, Txn } from '../../../core/tree/txn.js'
import { Commits } from './commits.js'
import { Violation } from './violation.js'

/** The number of states kept for reads of servers that lag. */
const kept = 2000
const address = '127.0.0.1'
/** The most writes that may be proposed while a leader looks for znodes to delete. */
const outstanding = 200
const refused = (rule: string, why: string, { type }: ServiceEvent) => new Violation(rule, `${type}: ${why}`)

/** A fictitious connection that watches the whole tree, and may read it. Its events are a write's changes. */
const spectator: Connection = {
  id: 0,
  session: 0n,
  identities: [{ scheme: 'super', id: '' }],
  waiting: [],
  life: 'open',
}
const watchingAll = addWatch(
  noWatches,
  spectator.id,
  '/',
  AddWatchMode.persistentRecursive,
  watchesEffect,
).watches

type AuthRequest = Extract<Request, { readonly op: 'auth' }>

interface SpecOrderOptions {
  readonly settings: Settings
  /** TREE-89: bytes of the longest transaction that servers must accept; any, by default. */
  readonly maxTransactionLength?: number
  /** The request of a session by its xid. */
  readonly requestOf: (session: SessionId, xid: number) => Request | undefined
  /** A write takes effect, or is rejected because of its session. */
  readonly ordered: (session: SessionId, xid: number, refusal: number, zxid: Zxid) => void
  /** The result of a write. */
  readonly served: (session: SessionId, reply: Reply) => void
  readonly ended: (session: SessionId, zxid: Zxid) => void
}

export class SpecOrder extends ServiceDriver {
  readonly commits = new Commits()
  /** SERVICE-36: the epochs whose leader lacks `reconfigEnabled`. */
  readonly epochsWithoutReconfig = new Set<number>()
  /** States by zxid, ascending: the newest is {@link state}. */
  private readonly states: Service[] = []
  private readonly connections = new Map<SessionId, number>()
  /** Ids of all sessions that a write has begun. */
  private readonly begun = new Set<SessionId>()
  /** A write that outlives its session still has these identities (SESSION-95). */
  private readonly credentials = new Map<SessionId, AuthRequest>()
  private next = 1

  constructor(private readonly options: SpecOrderOptions) {
    const connections = new Map([[spectator.id, spectator]])
    super(service, { ...service.initial(options.settings), watches: watchingAll, connections }, { refused })
    this.states.push(this.state)
  }

  /** The next transaction of the order. */
  take(transaction: Transaction): void {
    const { header, txn } = transaction
    this.skipTo(header.zxid - 1n)
    if (txn.op === 'createSession') this.begin(header.clientId)
    if (txn.op === 'createSession' && this.isLocal(header.clientId))
      // The request that needs it follows, and is rejected if this one is missing (SESSION-96).
      this.state = makeGlobal(this.state, {
        type: 'makeGlobal',
        session: header.clientId,
        now: header.time,
      })
    else if (txn.op === 'createSession') this.open(header.clientId, txn.timeOut, header.time)
    else if (header.clientId === 0n && txn.op === 'error') this.skipTo(header.zxid) // nothing was left to reap
    else if (isRefused(txn)) {
      this.options.ordered(header.clientId, header.cxid, refusalOf(txn), header.zxid)
      this.skipTo(header.zxid)
    } else if (txn.op === 'deleteContainer') this.reap(txn.path, header.time)
    else this.write(transaction)
    if (this.state.zxid !== header.zxid)
      throw new Violation('SERVICE-20', `${txn.op} ${formatHex(header.zxid)} is not a write in the spec`)
    const { history } = this.state
    const err = txn.op === 'error' ? txn.err : 0
    if (history?.zxid === header.zxid && history.err !== err && txn.op !== 'multi')
      throw new Violation(
        'SERVICE-22',
        `${txn.op} ${formatHex(header.zxid)} has error ${err}, not ${history.err}`,
      )
    this.commits.add(header.zxid, eventsOf(this.state.outputs), txn.op === 'closeSession')
    this.dropHistory()
    this.forgetIfEnded(header.clientId, header.zxid)
    this.states.push(this.state)
    if (this.states.length > kept) this.states.shift()
  }

  private begin(session: SessionId): void {
    if (this.begun.has(session))
      throw new Violation('SESSION-11', `a second session gets the id ${formatHex(session)}`)
    this.begun.add(session)
  }

  /** SESSION-90: a client gets a local session, which has no write. */
  openLocal(session: SessionId, timeOut: number): void {
    this.open(session, timeOut, 0)
    this.states[this.states.length - 1] = this.state
  }

  isLocal(session: SessionId): boolean {
    return this.state.sessions.get(session)?.isLocal === true
  }

  /** The result of a read at a zxid; undefined if that is too long ago. */
  read(session: SessionId, xid: number, request: Request, zxid: Zxid): Reply | undefined {
    const state = this.at(zxid)
    const connection = this.connections.get(session)
    if (state === undefined || connection === undefined || !this.state.connections.has(connection))
      return undefined
    // Also counts later authentication, and local sessions, which no write has created.
    const { connections } = this.state
    const own = this.state.sessions.get(session)
    const sessions =
      own === undefined || state.sessions.has(session)
        ? state.sessions
        : new Map(state.sessions).set(session, own)
    const then = new ServiceDriver(service, { ...state, connections, sessions }, { refused })
    then.call(connection, xid, request, state.now)
    return repliesOf(then.state.outputs)[0]
  }

  /** A client authenticates before any other request. */
  authenticate(session: SessionId, request: AuthRequest): void {
    this.credentials.set(session, request)
    const connection = this.connections.get(session)
    if (connection !== undefined) this.call(connection, 0, request, this.state.now)
  }

  /** Whether a session was created, and has not ended. */
  isAlive(session: SessionId): boolean {
    return this.state.sessions.has(session)
  }

  /** The tree at a zxid. */
  at(zxid: Zxid): Service | undefined {
    for (let at = this.states.length - 1; at >= 0; at--)
      if (this.states[at]!.zxid <= zxid) return this.states[at]
    return undefined
  }

  /** Forgets a session that has ended. */
  private forgetIfEnded(session: SessionId, zxid: Zxid): void {
    const connection = this.connections.get(session)
    if (connection === undefined || this.state.sessions.has(session)) return
    this.connections.delete(session)
    const connections = new Map(this.state.connections)
    connections.delete(connection)
    this.state = { ...this.state, connections }
    this.options.ended(session, zxid)
  }

  private open(session: SessionId, timeOut: number, now: number): void {
    const connection = this.next++
    this.connections.set(session, connection)
    const request = {
      protocolVersion: 0,
      lastZxidSeen: 0n,
      timeOut,
      sessionId: 0n,
      passwd: new Uint8Array(16),
      readOnly: false,
    }
    const grant = { sessionId: session, passwd: passwordOf(session) }
    this.step({ type: 'connect', connection, request, address, grant, now })
  }

  /**
   * A znode is due when its leader looks. A write proposed meanwhile may have changed it since, and the deletion has
   * only the conditions of TREE-52 to 54.
   */
  private reap(path: string, now: number): void {
    const event = { type: 'reap', path, now } as const
    const { settings } = this.state
    const wasDue = (state: Service) => reapable(state.tree, now, settings).includes(path)
    if (!this.tryStep(this.state, event).ok && this.states.slice(-outstanding).some(wasDue))
      this.state = reap(this.state, event, standardSubmodels as Submodels<unknown>)
    else this.step(event)
  }

  private write({ header, txn }: Transaction): void {
    const { clientId, cxid, zxid, time } = header
    const request = this.options.requestOf(clientId, cxid)
    // SESSION-51: a client's closeSession is ordered even if the session has already ended. It then only consumes a zxid.
    const isRequested = cxid !== 0 || request?.op === 'closeSession'
    if (txn.op === 'closeSession' && isRequested && !this.state.sessions.has(clientId))
      return this.skipTo(zxid)
    if (txn.op === 'closeSession' && request?.op !== 'closeSession') return this.expire(clientId, time)
    // SESSION-95: to a leader, a global session that has just ended may be another server's local one.
    const hasEnded = this.options.settings.localSessions && !this.connections.has(clientId)
    if (hasEnded && request !== undefined) this.revive(clientId, time)
    const connection = this.connections.get(clientId)
    // RECONFIGURATION-11: a leader without the key refuses a reconfig before it checks the session.
    const reconfigEnabled = !this.epochsWithoutReconfig.has(epochOf(zxid))
    const refusal = request?.op === 'reconfig' && !reconfigEnabled ? refusalOf(txn) : 0
    if (refusal === ErrorCode.ReconfigDisabled && connection === undefined) {
      this.options.ordered(clientId, cxid, refusal, zxid)
      return this.skipTo(zxid)
    }
    if (request === undefined || connection === undefined)
      throw new Violation(
        'SERVICE-12',
        `${txn.op} ${formatHex(zxid)}: session ${formatHex(clientId)} has not requested it`,
      )
    this.options.ordered(clientId, cxid, refusal, zxid)
    const served = this.isTooLong(txn, request, connection) ? refusedWrite : request
    if (served.op === 'reconfig')
      this.state = { ...this.state, settings: { ...this.state.settings, reconfigEnabled } }
    this.call(connection, cxid, served, time, served.op === 'reconfig' ? decidedBy(txn) : undefined)
    for (const reply of repliesOf(this.state.outputs)) this.options.served(clientId, reply)
    if (hasEnded) this.forget(clientId)
  }

  /** TREE-89: whether the server has rejected the write with BadArguments, and its length can justify that. */
  private isTooLong(txn: Txn, request: Request, connection: number): boolean {
    if (txn.op !== 'error' || txn.err !== ErrorCode.BadArguments) return false
    const { identities = [] } = this.state.connections.get(connection) ?? {}
    return mayBeTooLong(request, identities, this.options.maxTransactionLength ?? Infinity)
  }

  /** Adds a session that has ended, for one write. */
  private revive(session: SessionId, now: number): void {
    this.open(session, 0, now)
    const credentials = this.credentials.get(session)
    if (credentials !== undefined) this.authenticate(session, credentials)
  }

  /** Removes a session that was only added for one write. */
  private forget(session: SessionId): void {
    const sessions = new Map(this.state.sessions)
    sessions.delete(session)
    this.state = { ...this.state, sessions }
  }

  private expire(session: SessionId, now: number): void {
    if (!this.isAlive(session))
      throw new Violation('SESSION-40', `session ${formatHex(session)} ends, but does not exist`)
    this.giveUp(session)
    this.step({ type: 'expire', session, now })
  }
}

/** RECONFIGURATION-11: the new configuration, or the error's code. */
function decidedBy(txn: Txn): Bytes | number | undefined {
  if (txn.op === 'error') return txn.err
  return txn.op === 'setData' ? (txn.data ?? undefined) : undefined
}

/** Whether a write was rejected because of its session, before its content mattered. */
function isRefused(txn: Txn): boolean {
  if (txn.op === 'multi') return txn.txns.some(isRefused)
  return txn.op === 'error' && (txn.err === ErrorCode.SessionMoved || txn.err === ErrorCode.SessionExpired)
}

function refusalOf(txn: Txn): number {
  if (txn.op === 'multi') return txn.txns.map(refusalOf).find((err) => err !== 0) ?? 0
  return txn.op === 'error' ? txn.err : 0
}

function repliesOf(outputs: readonly ServiceOutput[]): Reply[] {
  return outputs.flatMap((output) => (output.type === 'reply' ? [output.reply] : []))
}

function eventsOf(outputs: readonly ServiceOutput[]): WatcherEvent[] {
  return outputs.flatMap((output) => (output.type === 'notification' ? [output.notification.event] : []))
}
