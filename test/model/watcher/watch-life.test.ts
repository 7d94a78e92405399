/**
 * The machine of a watch's life, compared with the server. After each step of every short history, the owner has received the
 * machine's notifications, and the server has the watch exactly if the machine says so.
 */
// runner: computes, large
import assert from 'node:assert/strict'
import test from 'ava'
import { passwordOf } from '../../../spec/session/password.js'
import { ErrorCode, EventType, openAcl, Perms, type Request } from '../../../spec/vocabulary/index.js'
import {
  type WatchKind,
  type WatchLifeEvent,
  watchLifeMachine,
} from '../../../spec/watcher/watch-life-machine.js'
import { notifications } from '../../../spec/watcher/watch-transitions.js'
import { Bench } from '../../support/bench.js'
import { create } from '../../support/requests.js'
import { assertTaken } from '../support/assert-taken.js'
import { type FollowedMachine, follow } from '../support/followed-machine.js'
import { TransitionCoverage } from '../support/transition-coverage.js'

type Change = Extract<WatchLifeEvent, { type: 'CHANGE' }>['change']

const eventTypes: Readonly<Record<Change, number>> = {
  created: EventType.NodeCreated,
  dataChanged: EventType.NodeDataChanged,
  deleted: EventType.NodeDeleted,
  childrenChanged: EventType.NodeChildrenChanged,
}
const unreadable = openAcl.map(({ id }) => ({ perms: Perms.ALL & ~Perms.READ, id }))
const writer = 1
const coverage = new TransitionCoverage()
const bench = new Bench({ maxClientCnxns: 0, release: '3.8' })
bench.connect(writer)
let connections = writer

/** One watch on a path of its own, in the machine and on the server. */
class Life {
  readonly machine: FollowedMachine<typeof watchLifeMachine> = follow(watchLifeMachine, coverage)
  readonly expected: number[] = []
  readonly received: number[] = []
  private connection = ++connections
  private readonly path = `/${this.connection}`
  private readonly session: bigint
  private node: { mzxid: bigint; pzxid: bigint } | undefined
  private hasChild = false
  private isReadable = true
  private isConnected = true
  private seen = 0n

  constructor() {
    bench.connect(this.connection)
    this.session = bench.sessionOf(this.connection)
  }

  read(op: 'exists' | 'getData' | 'getChildren'): void {
    const err = this.node === undefined ? ErrorCode.NoNode : ErrorCode.Ok
    assert.equal(this.ask({ op, path: this.path, watch: true }), err)
    this.tell({ type: 'READ', op, err })
  }

  add(mode: number): void {
    this.ask({ op: 'addWatch', path: this.path, mode })
    this.tell({ type: 'ADD_WATCH', mode })
  }

  /** Creates the znode, or deletes it. */
  toggle(): void {
    if (this.hasChild) return
    const zxid = this.write(this.node ? { op: 'delete', path: this.path, version: -1 } : create(this.path))
    this.node = this.node ? undefined : { mzxid: zxid, pzxid: zxid }
    this.changed(this.node ? 'created' : 'deleted', 'here')
    this.isReadable = true
  }

  toggleChild(): void {
    if (this.node === undefined) return
    const path = `${this.path}/child`
    this.node.pzxid = this.write(this.hasChild ? { op: 'delete', path, version: -1 } : create(path))
    this.hasChild = !this.hasChild
    this.changed(this.hasChild ? 'created' : 'deleted', 'below')
    this.changed('childrenChanged', 'here')
  }

  setData(at: 'here' | 'below'): void {
    if (this.node === undefined || (at === 'below' && !this.hasChild)) return
    const path = at === 'here' ? this.path : `${this.path}/child`
    const zxid = this.write({ op: 'setData', path, data: null, version: -1 })
    if (at === 'here') this.node.mzxid = zxid
    this.changed('dataChanged', at)
  }

  hide(): void {
    if (this.node === undefined) return
    this.write({ op: 'setACL', path: this.path, acl: unreadable, version: -1 })
    this.isReadable = false
  }

  remove(): void {
    if (!this.isConnected) return
    this.ask({ op: 'removeWatches', path: this.path, type: 3 })
    this.tell({ type: 'REMOVE_WATCHES' })
  }

  close(): void {
    if (!this.isConnected) return
    this.ask({ op: 'closeSession' })
    this.hangUp()
    this.tell({ type: 'CLOSE' })
  }

  disconnect(): void {
    if (!this.isConnected) return
    this.seen = bench.logged.at(-1)!.header.zxid
    this.hangUp()
    this.tell({ type: 'CONNECTION_LOST' })
  }

  /** The owner returns after some time, and sets its watch again if its session is alive. */
  reconnect(after: number): void {
    if (this.isConnected) return
    for (let waited = 0; waited < after; waited += 5000) {
      bench.send(writer, -2, { op: 'ping' })
      bench.wait(5000)
      bench.durable()
    }
    this.connection = ++connections
    bench.greet(this.connection, { sessionId: this.session, passwd: passwordOf(this.session) })
    this.isConnected = !bench.ended.includes(this.connection)
    assert.equal(this.isConnected, after === 0, 'only a late owner loses its session')
    bench.sent.clear()
    if (!this.isConnected) return this.tell({ type: 'EXPIRED' })
    const list = (kind: WatchKind) => (this.machine.context.kind === kind ? [this.path] : [])
    this.ask({
      op: 'setWatches2',
      relativeZxid: this.seen,
      dataWatches: list('data'),
      existWatches: list('exist'),
      childWatches: list('child'),
      persistentWatches: list('persistent'),
      persistentRecursiveWatches: list('recursive'),
    })
    this.tell({ type: 'RECONNECTED', relativeZxid: this.seen, node: this.node, isReadable: this.isReadable })
  }

  /** The states of the machine that fit what the server has. `checkWatches` sees every connection's watches (WATCHER-52). */
  get fittingStates(): readonly string[] {
    if (this.ask({ op: 'checkWatches', path: this.path, type: 3 }, writer) === ErrorCode.Ok)
      return ['oneTimeWatch', 'persistentWatch']
    if (this.isConnected) return ['noWatch', 'usedUp', 'removed']
    const isAlive = !bench.logged.some(
      ({ header, txn }) => header.clientId === this.session && txn.op === 'closeSession',
    )
    return isAlive ? ['disconnected', 'persistentDisconnected'] : ['lost', 'removed']
  }

  private hangUp(): void {
    bench.core.connectionClosed(this.connection)
    this.isConnected = false
  }

  private changed(change: Change, at: 'here' | 'below'): void {
    this.tell({ type: 'CHANGE', change, at, isReadable: at === 'below' || this.isReadable })
  }

  private tell(event: WatchLifeEvent): void {
    for (const action of this.machine.send(event).flatMap(({ actions }) => actions as string[])) {
      if (action in notifications) this.expected.push(notifications[action as keyof typeof notifications])
      if (action === 'tellChange' && event.type === 'CHANGE') this.expected.push(eventTypes[event.change])
    }
  }

  private write(request: Request): bigint {
    const err = this.ask(request, writer)
    if (err !== ErrorCode.Ok) throw new Error(`${request.op} has failed with ${err}`)
    return bench.logged.at(-1)!.header.zxid
  }

  /** Returns the reply's error, and collects the owner's notifications. */
  private ask(request: Request, by = this.connection): number {
    bench.send(by, 1, request)
    if (!bench.core.isIdle) bench.durable()
    for (const frame of bench.frames(this.connection))
      if (frame.readInt32BE(0) === -1) this.received.push(frame.readInt32BE(16))
    const err = bench.errors(by).at(-1)!
    bench.sent.clear()
    return err
  }
}

type Steps = Readonly<Record<string, (life: Life) => void>>

const settings: Steps = {
  exists: (life) => life.read('exists'),
  getData: (life) => life.read('getData'),
  getChildren: (life) => life.read('getChildren'),
  addWatch: (life) => life.add(0),
  addRecursiveWatch: (life) => life.add(1),
}
const steps: Steps = {
  ...settings,
  toggle: (life) => life.toggle(),
  toggleChild: (life) => life.toggleChild(),
  setData: (life) => life.setData('here'),
  setChildData: (life) => life.setData('below'),
  hide: (life) => life.hide(),
  remove: (life) => life.remove(),
  close: (life) => life.close(),
  disconnect: (life) => life.disconnect(),
  reconnect: (life) => life.reconnect(0),
  reconnectLate: (life) => life.reconnect(15_000),
}

const writes = ['toggle', 'toggleChild', 'setData', 'setChildData', 'hide']
const pairs = writes.flatMap((first) => writes.map((second) => [first, second]))
const courses = [
  ...pairs,
  ...[[], ...pairs].map((missed) => [
    'disconnect',
    ...missed,
    'reconnect',
    'toggleChild',
    'setData',
    'toggle',
  ]),
  ...[['disconnect', 'reconnectLate'], ['remove'], ['close']],
]

test('the server notifies and keeps a watch as the machine does, on every transition', (t) => {
  for (const before of [[], ['toggle'], ['toggle', 'toggleChild']])
    for (const setting of Object.keys(settings))
      for (const course of courses) {
        const life = new Life()
        const history = [...before, setting, ...course]
        for (const [at, step] of history.entries()) {
          steps[step]!(life)
          const { state } = life.machine
          if (life.received.join() !== life.expected.join() || !life.fittingStates.includes(state))
            t.fail(
              `${history.slice(0, at + 1).join(' ')}: ${state} with [${life.expected.join()}], but the server sent [${life.received.join()}] and fits ${life.fittingStates.join()}`,
            )
          if (at >= before.length && ['noWatch', 'usedUp', 'lost', 'removed'].includes(state)) break
        }
      }
  t.deepEqual(coverage.missed(watchLifeMachine), [])
  assertTaken(
    t,
    coverage.rules(watchLifeMachine),
    `WATCHER-11 WATCHER-20 WATCHER-21 WATCHER-22 WATCHER-23 WATCHER-25 WATCHER-30 WATCHER-31 WATCHER-32 WATCHER-33
    WATCHER-34 WATCHER-36 WATCHER-39 WATCHER-51 WATCHER-60 WATCHER-61 WATCHER-62 WATCHER-63 WATCHER-64 WATCHER-67
    WATCHER-70 WATCHER-71 WATCHER-83`,
  )
})
