/**
 * Checks the traffic between clients and a server against the rules that hold without knowledge of the tree. Other clients may write past
 * the proxy, so it reports only certain violations.
 */
import {
  ErrorCode,
  EventType,
  type Reply,
  type Request,
  type SessionId,
  type Stat,
  Xid,
  type Zxid,
} from '../../../spec/vocabulary/index.js'
import { isWriteRequest } from '../../../spec/service/serve-requests.js'
import { formatHex } from '../../core/tree/zxid.js'
import { formatError } from '../traces/format-event.js'
import { readSpecPage } from '../../base/rules/spec-page.js'
import { specPage } from '../../base/io/read-rules.js'
import { type SeenRequest, SessionView } from './session-view.js'
import type { ProxiedMessage } from '../../server/trace/client-input.js'

interface Finding {
  readonly rule: string
  readonly why: string
}

export class TrafficChecker {
  /** By connection. */
  private readonly views = new Map<number, SessionView>()
  /** The newest zxid that each session's client has seen, on any connection. */
  private readonly seen = new Map<SessionId, Zxid>()
  private readonly sessions = new Map<number, SessionId>()
  /** Connections with a data watch, by path. */
  private readonly watchers = new Map<string, Set<number>>()
  /** The zxid of the newest write whose reply has passed the proxy, on any connection. */
  private acknowledged: Zxid = 0n
  validated = 0

  /** Processes the next message of a connection, and returns its violations. */
  take(connection: number, message: ProxiedMessage): readonly Finding[] {
    const view = this.viewOf(connection)
    switch (message.type) {
      case 'connected': {
        const { sessionId, timeOut } = message.response
        if (timeOut <= 0) return []
        this.sessions.set(connection, sessionId)
        view.seen = this.seen.get(sessionId) ?? 0n
        return []
      }
      case 'request': {
        const { request } = message
        const xid = request?.op === 'ping' ? Xid.ping : message.xid
        view.ask({ xid, request, acknowledged: this.acknowledged })
        return []
      }
      case 'notification': {
        const { type, path } = message.notification.event
        if (type === EventType.None || view.notified(type, path)) return []
        return [{ rule: 'SERVICE-47', why: `a notification for ${path}, which this client does not watch` }]
      }
      case 'reply':
        this.validated++
        return this.reply(connection, view, message.reply)
      case 'closed':
        for (const path of view.read) this.forgetWatcher(path, connection)
        this.views.delete(connection)
        this.sessions.delete(connection)
        return []
      default:
        return []
    }
  }

  private reply(connection: number, view: SessionView, reply: Reply): readonly Finding[] {
    const at = view.pending.findIndex(({ xid }) => xid === reply.xid)
    const asked = view.pending[at]
    if (asked === undefined)
      return [{ rule: 'SERVICE-12', why: `a reply with xid ${reply.xid}, which no request has` }]
    view.pending.splice(at, 1)
    const findings: Finding[] = []
    if (at > 0 && !mayOvertake(asked, reply))
      findings.push({
        rule: 'SERVICE-12',
        why: `the reply to xid ${reply.xid} arrives before the reply to the earlier xid ${view.pending[0]!.xid}`,
      })
    const { request, acknowledged } = asked
    if (request === undefined) return findings
    if (reply.err !== ErrorCode.Ok && !isPossible(request.op, reply.err))
      findings.push({ rule: 'SERVICE-22', why: `${request.op} can't fail with ${formatError(reply.err)}` })
    findings.push(...this.zxids(connection, request, acknowledged, reply))
    view.leaveWatch(request, reply.err)
    this.learn(connection, request, reply)
    // Nobody can continue the session any more.
    if (request.op === 'closeSession') this.seen.delete(this.sessions.get(connection) ?? 0n)
    return findings
  }

  /**
   * Checks a reply's zxid. It must not decrease (SERVICE-24), and a write's must follow all that were `acknowledged` before its
   * request (SERVICE-20). No Stat may be newer (SERVICE-30), and no notification up to it outstanding (SERVICE-40).
   */
  private zxids(connection: number, request: Request, acknowledged: Zxid, reply: Reply): Finding[] {
    const view = this.viewOf(connection)
    const { zxid } = reply
    if (zxid <= 0n) return []
    const findings: Finding[] = []
    const what = request.op
    if (zxid < view.seen)
      findings.push({
        rule: 'SERVICE-24',
        why: `${what} returns zxid ${formatHex(zxid)}, but its client has already seen ${formatHex(view.seen)}`,
      })
    if (isWriteRequest(request) && zxid <= acknowledged)
      findings.push({
        rule: 'SERVICE-20',
        why: `${what} has zxid ${formatHex(zxid)}, but ${formatHex(acknowledged)} was acknowledged before the request`,
      })
    for (const stat of statsOf(reply))
      if (stat.czxid > zxid || stat.mzxid > zxid || stat.pzxid > zxid)
        findings.push({
          rule: 'SERVICE-30',
          why: `${what} returns zxid ${formatHex(zxid)}, but its Stat has a later one`,
        })
    for (const [path, change] of view.due)
      if (change <= zxid) {
        view.due.delete(path)
        findings.push({
          rule: 'SERVICE-40',
          why: `${what} returns zxid ${formatHex(zxid)} before the notification for ${path}, which changed at ${formatHex(change)}`,
        })
      }
    view.seen = zxid > view.seen ? zxid : view.seen
    const session = this.sessions.get(connection)
    if (session !== undefined) this.seen.set(session, view.seen)
    if (isWriteRequest(request) && zxid > this.acknowledged) this.acknowledged = zxid
    return findings
  }

  /** Tracks reads that set a watch and writes that trigger some, whose clients must be notified. */
  private learn(connection: number, request: Request, { err, zxid, result }: Reply): void {
    if (err !== ErrorCode.Ok) return
    if (request.op === 'getData' && request.watch) {
      this.views.get(connection)?.read.add(request.path)
      const watchers = this.watchers.get(request.path)
      if (watchers === undefined) this.watchers.set(request.path, new Set([connection]))
      else watchers.add(connection)
    }
    const isDone = result?.op !== 'multi' || result.results.every((part) => part.op !== 'error')
    const writes = request.op === 'multi' ? (isDone ? request.ops : []) : [request]
    for (const write of writes) {
      // The proxy can't tell which clients may still read the znode (WATCHER-39).
      if (write.op === 'setACL') this.watchers.delete(write.path)
      if (write.op !== 'setData' && write.op !== 'delete') continue
      for (const watcher of this.watchers.get(write.path) ?? []) {
        const view = this.views.get(watcher)
        if (view !== undefined && view.seen < zxid && view.watchesForCertain(write.path))
          view.due.set(write.path, zxid)
      }
      this.watchers.delete(write.path)
    }
  }

  private forgetWatcher(path: string, connection: number): void {
    const watchers = this.watchers.get(path)
    watchers?.delete(connection)
    if (watchers?.size === 0) this.watchers.delete(path)
  }

  private viewOf(connection: number): SessionView {
    const known = this.views.get(connection)
    if (known !== undefined) return known
    const view = new SessionView()
    this.views.set(connection, view)
    return view
  }
}

/** WIRE-31: only the replies to authentication and to unknown operations may pass earlier requests. */
function mayOvertake({ request }: SeenRequest, { err }: Reply): boolean {
  if (request === undefined) return err === ErrorCode.Unimplemented
  return request.op === 'auth' || request.op === 'sasl'
}

function statsOf({ result }: Reply): readonly Stat[] {
  if (result === undefined) return []
  if (result.op === 'multi' || result.op === 'multiRead')
    return result.results.flatMap((part) => ('stat' in part ? [part.stat] : []))
  return 'stat' in result ? [result.stat] : []
}

/** The operations in a row of the table; `any` if the row describes them in words. */
type RowOperations = readonly string[] | 'any'

let table: ReadonlyMap<number, RowOperations> | undefined

function readTable(): ReadonlyMap<number, RowOperations> {
  const { rows } = readSpecPage(specPage('spec/wire/README.md'))
  return new Map(
    rows.flatMap(({ cells: { err: code, 'answered to': where } }): (readonly [number, RowOperations])[] => {
      if (code === undefined || where === undefined) return []
      if (where.startsWith('none')) return [[Number(code), []]]
      const names = where.split(', ')
      const isList = names.every((name) => /^\w+$/.test(name))
      return [[Number(code), isList ? names : 'any']]
    }),
  )
}

/**
 * The errors that each operation may return, from the table of errors in `spec/wire/README.md`.
 * Whether an operation may return an error in some state of a service.
 */
function isPossible(op: Request['op'], err: number): boolean {
  table ??= readTable()
  const operations = table.get(err) ?? []
  return operations === 'any' || operations.includes(op)
}
