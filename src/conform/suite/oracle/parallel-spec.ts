/**
 * The test oracle of `zoospec conform`: runs the spec as a reference model in lockstep with the server under test (the "target"), to get the
 * expected outputs. It adopts the target's zxids and session ids. Other clients may write too, so zxids may skip but never decrease.
 */
import {
  type ConnectRequest,
  type ConnectResponse,
  ErrorCode,
  Perms,
  type Reply,
  type Zxid,
} from '../../../../spec/vocabulary/index.js'
import { permits } from '../../../../spec/acl/acl-model.js'
import type { AbstractService } from '../../../../spec/service/abstract-service.js'
import { isToBeGlobal } from '../../../../spec/service/local-sessions.js'
import type {
  Asked,
  ConnectionId,
  ServiceEvent,
  ServiceOutput,
} from '../../../../spec/service/service-events.js'
import type { Service } from '../../../../spec/service/service-state.js'
import { isWriteRequest } from '../../../../spec/service/serve-requests.js'
import { ttlOf } from '../../../../spec/tree/owners.js'
import type { Settings, Tree, Znode } from '../../../../spec/tree/tree-types.js'
import { tableIn, type TableName, tableNames, type Watches } from '../../../../spec/watcher/watch-tables.js'
import { endsSession, ServiceDriver, type TakenStep } from '../../../compare/service-driver.js'
import { ExpectedOutputs } from '../../../compare/traces/expected-output.js'
import { formatHex } from '../../../core/tree/zxid.js'
import { formatEvent } from '../../../compare/traces/format-event.js'
import type { Coverage } from '../../../compare/traces/rule-coverage.js'
import { DeviationError } from './deviation.js'
import { hasError } from './reply-error.js'
import { type Subtree, subtreeOf } from './read-subtree.js'
import { type Period, UnknownTimes } from './unknown-times.js'
import type { DifferingField } from '../../../compare/traces/differing-fields.js'
import { Details } from './details.js'
import { wrongPzxid } from './wrong-output.js'

/** The target's tree when the case begins. */
export interface InitialState {
  readonly settings: Settings
  readonly zxid: Zxid
  /** Znodes by path, including their parents. Their times are not known yet. */
  readonly nodes: ReadonlyMap<string, Znode>
  /** The earliest time at which they can have been created, by this machine's clock. */
  readonly since?: number
  /** The address that the target knows its clients by. */
  readonly address: string
  /** The clients are on several servers, each of which may lag behind. */
  readonly isEnsemble?: boolean
}

/** A step in which the spec has served a connection's next request. */
export interface ServedRequest extends Pick<Service, 'outputs' | 'rules'> {
  readonly before: Service
  readonly connection: ConnectionId
}

/** The end of a session, which the target has confirmed. */
interface SessionEnd {
  readonly session: bigint
  readonly how: 'was closed' | 'has expired'
  /** The tree before it. */
  readonly tree: Tree
  /** The number of wrong details before it. */
  readonly earlierDetails: number
}

export class ParallelSpec {
  readonly times: UnknownTimes
  readonly expected = new ExpectedOutputs((output) => this.times.inTargetsTime(output))
  hasRestarted = false
  /** The requests since {@link begin}, in the order in which the target has served them. */
  readonly served: ServedRequest[] = []
  /** The failed requests of the whole case. */
  readonly refused: ServedRequest[] = []
  readonly sessionEnds: SessionEnd[] = []
  readonly silentlyClosed = new Set<ConnectionId>()
  private readonly driver: ServiceDriver
  /** The last zxid that each session's client has been shown, or has named in its handshake. */
  private readonly seen = new Map<bigint, Zxid>()
  private readonly firstTree: Tree
  /** The last write that was answered before the requests that are under way were sent. */
  private answered = 0n
  /** The current step's reply is not expected. */
  private isSilent = false
  /** The spec's zxids of writes whose real ones no reply has shown. Each is the least possible. */
  private readonly unknownZxids = new Set<string>()
  /** The watches before each step that notifies. */
  private readonly watchesBefore = new WeakMap<ServiceOutput, Watches>()

  constructor(
    service: AbstractService,
    private readonly initial: InitialState,
    private readonly coverage?: Coverage,
    readonly details = new Details(true),
  ) {
    const { settings, zxid, nodes, since, isEnsemble = false } = initial
    this.times = new UnknownTimes(!isEnsemble, since)
    const made = [...nodes].map(([path, node]): [string, Znode] => {
      const time = this.times.next()
      return [path, { ...node, ctime: time, mtime: time }]
    })
    this.firstTree = new Map([...service.initial(settings).tree, ...made])
    const first = service.initial(settings, { zxid, tree: this.firstTree, now: this.times.next() })
    this.driver = new ServiceDriver(service, first, {
      stepped: (step, before, event) => this.expect(step, before, event),
      refused: (rule, why, event) =>
        new DeviationError(rule, `impossible-step ${event.type}`, `${formatEvent(event)}: ${why}`),
    })
  }

  private get state(): Service {
    return this.driver.state
  }

  /** The last zxid that any client of the case has seen. */
  get zxid(): Zxid {
    return this.state.zxid
  }

  /**
   * Applies a handshake with its result: the spec uses the target's session id.
   * @param left the session's connection to another server, if it has one
   */
  connect(
    connection: ConnectionId,
    request: ConnectRequest,
    response: ConnectResponse | undefined,
    left?: ConnectionId,
  ): void {
    const { sessionId = 0n, passwd = new Uint8Array(16) } = response ?? {}
    const { address } = this.initial
    if (left !== undefined && sessionId !== 0n) this.disconnect(left)
    this.driver.step({
      type: 'connect',
      connection,
      request,
      address,
      grant: { sessionId, passwd },
      isMoving: left !== undefined,
      isUnnumbered: true,
      now: this.now(),
    })
    this.seen.set(sessionId, request.lastZxidSeen)
  }

  disconnect(connection: ConnectionId): void {
    this.driver.disconnect(connection, this.now())
    this.expected.forget(connection)
  }

  /** Applies a request, with its reply if one came. */
  request(connection: ConnectionId, xid: number, request: Asked, reply: Reply | undefined): void {
    if (request.op === 'deleteContainer' && (reply === undefined || reply.err === ErrorCode.Unimplemented))
      return this.refuseByClosing(connection, xid, reply !== undefined)
    this.driver.step({ type: 'request', connection, xid, request, now: this.now() })
    const zxid = placeOf(request.op, reply)
    const { session } = this.state.connections.get(connection)!
    if (isToBeGlobal(this.state, { session }))
      this.driver.step({ type: 'makeGlobal', session, isUnnumbered: true, now: this.now() })
    // SESSION-94: closing a local session is no write.
    const isLocalEnd = request.op === 'closeSession' && this.state.sessions.get(session)?.isLocal === true
    const isWrite = isWriteRequest(request) && !isLocalEnd
    if (this.initial.isEnsemble === true && zxid > 0n && zxid < this.state.zxid && !isWrite)
      return this.serveLagging(connection, request, zxid)
    if (zxid > 0n) this.adoptZxid(request, isWrite, reply!)
    if (request.op === 'closeSession' && (reply?.err === ErrorCode.Ok || this.isSilent))
      this.noteEnd(session, 'was closed')
    const before = this.zxid
    this.driver.step({ type: 'serve', connection, now: this.now() })
    if (zxid <= 0n && this.zxid > before) this.unknownZxids.add(formatHex(this.zxid))
  }

  /** Applies a `closeSession` of a target that is known not to answer it. */
  closeSilently(connection: ConnectionId, xid: number): void {
    this.silentlyClosed.add(connection)
    this.isSilent = true
    this.request(connection, xid, { op: 'closeSession' }, undefined)
    this.isSilent = false
  }

  /** Whether a field differs only because the spec had to guess a write's zxid. */
  fitsUnknownZxid({ path, found, due }: DifferingField): boolean {
    return (
      path.endsWith('zxid') &&
      this.unknownZxids.has(due) &&
      /^0x[\da-f]{1,15}$/.test(found) &&
      BigInt(found) > BigInt(due)
    )
  }

  /** Marks the time at which requests are sent, which a `sync` among them refers to. */
  begin(): void {
    this.answered = this.state.zxid
    this.served.length = 0
    this.times.begin()
  }

  /** Expires the session of a silent client, with the zxid of that write if it is known. */
  expire(session: bigint, zxid: Zxid | undefined): void {
    if (zxid !== undefined) this.adoptDeletion(zxid, 'TREE-85', 'with the session of its owner')
    this.noteEnd(session, 'has expired')
    this.driver.giveUp(session)
    this.driver.step({ type: 'expire', session, now: this.now() })
  }

  /** Applies the target's deletion of a znode, with the zxid of that write if it is known. */
  reap(path: string, zxid: Zxid): void {
    this.adoptDeletion(zxid, 'SERVICE-60', 'when it is reaped')
    // The spec's clock only counts writes, so the wait for a time to live is added.
    this.driver.step({ type: 'reap', path, now: this.now() + this.ttlOf(path) })
  }

  /** TREE-87: when a znode's time to live ends; undefined if it has none. */
  endOfLife(path: string): Period | undefined {
    const ttl = this.ttlOf(path)
    if (ttl === 0) return undefined
    const { from, to } = this.times.placeOf(this.state.tree.get(path)!.mtime)
    return { from: from + ttl, to: to + ttl }
  }

  /** SERVICE-70: after a crash, the server still has everything that clients have seen, and their sessions. */
  restart(): void {
    this.driver.step({ type: 'restart', isPartial: true, now: this.now() })
    this.expected.clear()
    this.hasRestarted = true
  }

  /** The last write that a session's client was shown. */
  seenBy(session: bigint): Zxid {
    return this.hasSession(session) ? (this.seen.get(session) ?? 0n) : 0n
  }

  /** A session is neither closed nor expired. */
  hasSession(session: bigint): boolean {
    return this.state.sessions.has(session)
  }

  /** A znode that a session owns, if it owns any. */
  ephemeralOf(session: bigint): string | undefined {
    return [...this.state.tree].find(([, { ephemeralOwner }]) => ephemeralOwner === session)?.[0]
  }

  ownerOf(path: string): bigint | undefined {
    return this.state.tree.get(path)?.ephemeralOwner
  }

  /** A znode and all below it. */
  subtree(root: string): Subtree {
    return subtreeOf(this.state.tree, root, this.state.settings)
  }

  /** Whether a client may read a znode. A deleted znode counts with its last ACL. */
  mayRead(connection: ConnectionId, path: string): boolean {
    const { tree, history, connections, settings } = this.state
    let node = tree.get(path)
    for (let at = history; node === undefined && at !== null; at = at.before) node = at.tree.get(path)
    const identities = connections.get(connection)?.identities ?? []
    return node === undefined || permits(node.acl, Perms.READ, identities, settings)
  }

  /** The first table in which the watch for an expected notification is. Undefined if it is on another path, or was just set. */
  findWatch(output: ServiceOutput, path: string): TableName | undefined {
    const watches = this.watchesBefore.get(output)!
    return tableNames.find((name) => tableIn(watches, name).get(path)?.has(output.connection))
  }

  isOpen(connection: ConnectionId): boolean {
    return this.driver.isOpen(connection)
  }

  private noteEnd(session: bigint, how: SessionEnd['how']): void {
    this.sessionEnds.push({ session, how, tree: this.state.tree, earlierDetails: this.details.found.length })
  }

  /** SERVICE-20, SERVICE-24, SERVICE-30: a reply contains the zxid of the last write; the reply to a write, its own. */
  private adoptZxid(request: Asked, isWrite: boolean, reply: Reply): void {
    const { zxid, err } = reply
    const min = isWrite ? this.state.zxid + 1n : this.state.zxid
    if (zxid >= min) return this.driver.skipTo(isWrite ? zxid - 1n : zxid)
    const error = new DeviationError(
      isWrite ? 'SERVICE-20' : 'SERVICE-24',
      isWrite ? `zxid-reused ${err === ErrorCode.Ok ? 'write' : 'error'}` : 'stale-read',
      `the reply to ${request.op} has zxid ${formatHex(zxid)}, after a reply with ${formatHex(this.state.zxid)}`,
      [`a zxid of ${formatHex(min)} or more`],
      isWrite
        ? `a ${err === ErrorCode.Ok ? '' : 'failed '}write has no zxid of its own`
        : 'a read returns older data than an earlier reply',
    )
    if (zxid < this.zxid || !hasFailed(reply)) throw error
    // The write has changed nothing, so the spec can use the last zxid again.
    this.details.note(error)
    this.driver.state = { ...this.state, zxid: zxid - 1n }
  }

  /** The target's own deletions are writes too. Only the parent's Stat shows their zxids (TREE-50). */
  private adoptDeletion(pzxid: Zxid, rule: string, when: string): void {
    if (pzxid > this.state.zxid) return this.driver.skipTo(pzxid - 1n)
    const error = new DeviationError(
      rule,
      'pzxid-not-updated',
      `a znode was deleted, but its parent's pzxid is ${formatHex(pzxid)}, after a reply with ${formatHex(this.state.zxid)}`,
      [`the zxid of its deletion, ${formatHex(this.state.zxid + 1n)} or more`],
      `deleting a znode ${when} does not update its parent's pzxid`,
    )
    const { code, cause } = wrongPzxid()
    this.details.note(new DeviationError(rule, code, error.message, error.allowed, cause), error)
    this.unknownZxids.add(formatHex(this.zxid + 1n))
  }

  /** SERVICE-25: a read on a server that may lag behind, but not behind what its client has seen, nor behind a `sync`. */
  private serveLagging(connection: ConnectionId, request: Asked, zxid: Zxid): void {
    const isSync = request.op === 'sync'
    const min = isSync ? this.answered : this.seenBy(this.state.connections.get(connection)!.session)
    if (zxid < min)
      throw new DeviationError(
        isSync ? 'SERVICE-33' : 'SERVICE-24',
        `stale-zxid ${request.op}`,
        `${request.op} returns zxid ${formatHex(zxid)}, but ${isSync ? 'an earlier write has' : 'its client has already seen'} ${formatHex(min)}`,
        [`a zxid of ${formatHex(min)} or more`],
      )
    this.driver.serveAt({ zxid, tree: this.treeAt(zxid) }, connection, this.now())
  }

  /** TREE-88: the server closes the connection, with or without the reply to an unknown type. */
  private refuseByClosing(connection: ConnectionId, xid: number, isAnswered: boolean): void {
    this.driver.step({ type: 'disconnect', connection, now: this.now() })
    const reply = { xid, zxid: -1n, err: ErrorCode.Unimplemented }
    if (isAnswered) this.expected.add([{ type: 'reply', connection, reply }], ['TREE-88'], false)
    this.expected.add([{ type: 'closed', connection }], ['TREE-88'], false)
  }

  /** The tree after the write with the given zxid. */
  private treeAt(zxid: Zxid): Tree {
    let commit = this.state.history
    while (commit !== null && commit.zxid > zxid) commit = commit.before
    return commit?.tree ?? this.firstTree
  }

  private ttlOf(path: string): number {
    const { tree, settings } = this.state
    return Number(ttlOf(tree.get(path)?.ephemeralOwner ?? 0n, settings) ?? 0n)
  }

  private expect(step: TakenStep, before: Service, event: ServiceEvent): void {
    const { rules } = step
    const outputs = this.isSilent ? step.outputs.filter(({ type }) => type !== 'reply') : step.outputs
    this.coverage?.record(step)
    this.expected.add(outputs, rules, endsSession(before, event))
    for (const output of outputs)
      if (output.type === 'notification') this.watchesBefore.set(output, before.watches as Watches)
    if (event.type !== 'serve') return
    const served = { before, connection: event.connection, outputs, rules }
    this.served.push(served)
    if (hasError(outputs)) this.refused.push(served)
    const { session } = before.connections.get(event.connection)!
    for (const output of outputs)
      if (output.type === 'reply' && output.reply.zxid > this.seenBy(session))
        this.seen.set(session, output.reply.zxid)
  }

  /** A new placeholder for a time. The target's first Stat with it supplies the real value. */
  private now(): number {
    return this.times.next()
  }
}

/** The zxid that places a reply among the writes, or 0. Replies to `auth` and `sasl` have no place, whatever they carry (SERVICE-30b). */
export const placeOf = (op: Asked['op'] | undefined, reply: Reply | undefined): Zxid =>
  reply === undefined || op === 'auth' || op === 'sasl' ? 0n : reply.zxid

export const hasFailed = ({ err, result }: Reply): boolean =>
  err !== ErrorCode.Ok || (result?.op === 'multi' && result.results.some(({ op }) => op === 'error'))
