/**
 * A client with a mistake, for the cases that have to find it: `node mistaken-client.js MISTAKE HOST:PORT`. It is `zoospec/client`, or the
 * client of `docs/writing-a-client.md`, which has one-time watches.
 */
import { ErrorCode, type Reply, type Request } from '../../../spec/vocabulary/index.js'
import type { LengthLimit } from '../../../src/client/length-limit.js'
import { KeepAlive } from '../../../src/client/session/keep-alive.js'
import { LateTimer, SessionConnection } from '../../../src/client/session/session-connection.js'
import { type QueuedRequest, RequestQueue } from '../../../src/client/session/request-queue.js'
import { RequestWriter } from '../../../src/client/session/request-writer.js'
import { ServerLogin } from '../../../src/client/session/server-login.js'
import { SessionHandshake } from '../../../src/client/session/session-handshake.js'
import { WatchedPaths } from '../../../src/client/watches/watched-paths.js'
import { WritableSearch } from '../../../src/client/session/writable-search.js'
import { SocketHost } from '../../../src/client/io/socket-host.js'
import { FrameSplitter } from '../../../src/core/wire/index.js'
import { drivePageClient } from './page-client.js'
import { pageMistakes } from './page-mistakes.js'

/** An object with its private members. */
interface Inner {
  [name: string]: unknown
}
type Original = (...args: unknown[]) => unknown
type Method = (this: Inner, ...args: unknown[]) => unknown

/** Throws if the client lacks the method: a mistake that changes nothing would pass for a conformant client. */
function method(of: object, name: string): Method {
  const found: unknown = Reflect.get(of, name)
  if (typeof found !== 'function') throw new TypeError(`${of.constructor.name} has no method ${name}`)
  return found as Method
}

/** Replaces a method. The new one gets the original as its first argument. */
function change(
  of: { readonly prototype: object },
  name: string,
  changed: (this: Inner, original: Original, ...args: unknown[]) => unknown,
): void {
  const original = method(of.prototype, name)
  Reflect.set(of.prototype, name, function (this: Inner, ...args: unknown[]) {
    return changed.call(this, (...given) => original.apply(this, given), ...args)
  })
}

/** Replaces a method by one that does nothing. */
const omit = (of: { readonly prototype: object }, name: string) => () => change(of, name, () => {})

const isRead = (asked: unknown): boolean =>
  (asked as { readonly request: { readonly op: string } }).request.op.startsWith('get')

const crash = (why: string): void =>
  queueMicrotask(() => {
    throw new Error(why)
  })

/** Changes the options for TLS, from the second connection on. */
const laterTls = (changed: (tls: object) => object | undefined) => () =>
  change(SocketHost, 'open', function (open) {
    open()
    this['tls'] &&= changed(this['tls'])
  })

/** Changes each request, as JSON, before it is sent. */
const inRequests = (right: RegExp, wrong: string) => () =>
  change(RequestWriter, 'writeAsked', (writeAsked, xid, request, now) => {
    const text = JSON.stringify(request).replace(right, wrong)
    const revive = (_: string, value: { type?: string; data: number[] }) =>
      value?.type === 'Buffer' ? Buffer.from(value.data) : value
    return writeAsked(xid, JSON.parse(text, revive), now)
  })

/** Changes each line that the application prints. */
const inOutput = (right: RegExp, wrong: string) => () => {
  const { log } = console
  console.log = (line: string) => log(line.replace(right, wrong))
}

/** Reports the end of the session some milliseconds after it has lost its connection. */
const givesUp =
  (after: number, isForgotten = true) =>
  () => {
    let timer: NodeJS.Timeout | undefined
    change(SessionConnection, 'lost', function (lost, why) {
      lost(why)
      timer ??= setTimeout(() => {
        console.log(JSON.stringify({ state: 'Expired' }))
        if (isForgotten) (this['handshake'] as SessionHandshake).forget()
      }, after)
    })
  }

/** Never reconnects if a connection ends right after the client has sent this message of its set-up. */
const hangsDuring = (step: string) => () => {
  let isWaiting = false
  const isHandshake = step === 'the handshake'
  change(RequestWriter, isHandshake ? 'writeHandshake' : 'write', (write, ...args) => {
    isWaiting ||= isHandshake || (args[1] as Request).op.startsWith(step)
    write(...args)
  })
  change(SessionConnection, 'received', (received, bytes) => {
    isWaiting = false
    received(bytes)
  })
  change(SessionConnection, 'scheduleAttempt', (schedule) => isWaiting || schedule())
}

const mistakes: Readonly<Record<string, () => void>> = {
  'always tries the same server': () =>
    change(SocketHost, 'open', function (open) {
      this['turn'] = 0
      open()
    }),
  'hangs after a loss during the handshake': hangsDuring('the handshake'),
  'hangs after a loss during auth': hangsDuring('auth'),
  'hangs after a loss during sasl': hangsDuring('sasl'),
  'hangs after a loss during setWatches': hangsDuring('setWatches'),
  'waits for a welcome without end': omit(LateTimer, 'afterRunning'),
  'connects again at once': () =>
    change(SessionConnection, 'scheduleAttempt', function () {
      setImmediate(() => method(this, 'step').call(this, { type: 'ATTEMPT' }))
    }),
  'forgets what it has seen': () =>
    change(SessionHandshake, 'write', function (write, writer, _, failures) {
      write(writer, 0n, failures)
    }),
  'gives up its session with a failed attempt': () =>
    change(SessionConnection, 'lost', function (lost, why) {
      if (!this['isConnected']) (this['handshake'] as SessionHandshake).forget()
      lost(why)
    }),
  'takes every welcome for its own session': () => change(SessionConnection, 'isOwn', () => true),
  'closes without closeSession': () =>
    change(SessionConnection, 'closeSession', function () {
      setImmediate(() => method(this, 'giveUp').call(this))
    }),
  'ignores close': omit(SessionConnection, 'close'),
  'waits for a connection to close': () =>
    change(SessionConnection, 'close', function (close) {
      if (this['isConnected'] === true) close()
    }),
  'forgets its session': () =>
    change(SessionHandshake, 'write', function (write, ...args) {
      method(this, 'forget').call(this)
      write(...args)
    }),
  'hides the end of a session': omit(SessionConnection, 'reportEnd'),
  'sends no pings': omit(SessionConnection, 'ping'),
  'waits for a silent server': () => change(KeepAlive, 'leaveAt', () => Infinity),
  'sends every other request later': () => {
    let calls = 0
    change(SessionConnection, 'ask', function (ask, asked) {
      if (calls++ % 2 === 0) ask(asked)
      else setTimeout(() => ask(asked), 20)
    })
  },
  'forgets unanswered reads': () =>
    change(RequestQueue, 'lose', function (lose) {
      const add = method(this, 'add')
      this['add'] = () => {}
      const waiting = this['waiting'] as Set<unknown>
      lose()
      for (const asked of waiting) if (isRead(asked)) waiting.delete(asked)
      this['add'] = add
    }),
  'forgets calls without a connection': () =>
    change(SessionConnection, 'ask', function (ask, asked) {
      if (this['isConnected'] === true || !isRead(asked)) ask(asked)
    }),
  'repeats writes': () =>
    change(RequestQueue, 'lose', function () {
      const sent = method(this, 'takeSent').call(this) as readonly { readonly asked: unknown }[]
      for (const { asked } of sent) method(this, 'add').call(this, asked)
    }),
  'carries writes into the next session': omit(RequestQueue, 'expire'),
  'starts its xids again': () =>
    change(RequestQueue, 'lose', function (lose) {
      lose()
      this['xid'] = 0
    }),
  'loses its watches without a word': () => {
    inOutput(/Disconnected/, 'SyncConnected')()
    omit(WatchedPaths, 'missed')()
    change(WatchedPaths, 'paths', () => ({ persistent: [], recursive: [] }))
  },
  'sets all watches in one request': () =>
    change(RequestWriter, 'writeWatches', function (writeWatches, ...args) {
      ;(this['limit'] as LengthLimit).watchBytes = 2 ** 30
      writeWatches(...args)
    }),
  'proves its identity once': () =>
    change(SessionConnection, 'setWatches', function (setWatches) {
      setWatches()
      this['identities'] = []
    }),
  'throws at an unknown error': () =>
    change(RequestQueue, 'answer', function (answer, reply) {
      const { err } = reply as Reply
      if (Object.values(ErrorCode).includes(err as ErrorCode)) answer(reply)
      else crash(`unknown error ${err}`)
    }),
  'throws at an unknown event': () =>
    change(WatchedPaths, 'notify', function (notify, event) {
      const { type } = event as { readonly type: number }
      if (type > 4) crash(`unknown event ${type}`)
      else notify(event)
    }),
  'stays on a connection that it can not read': omit(SessionConnection, 'giveUp'),
  'continues half a frame on the next connection': () => {
    change(SessionConnection, 'lost', function (lost, why) {
      this['half'] = this['splitter']
      lost(why)
    })
    change(SessionConnection, 'takeSession', function (takeSession) {
      takeSession()
      this['splitter'] = this['half'] ?? this['splitter']
    })
  },
  'takes each chunk for whole frames': () =>
    change(SessionConnection, 'received', function (received, bytes) {
      if (this['isConnected'] === true) this['splitter'] = new FrameSplitter()
      received(bytes)
    }),
  'reads no long answers': () =>
    change(FrameSplitter, 'checked', function (checked, length) {
      if ((length as number) > 500_000) throw new Error('too long')
      return checked(length)
    }),
  'loses each long list': inOutput(/"result":\["00000".*\]/, '"error":-4'),
  'loses the first long list': () => {
    let count = 0
    change(FrameSplitter, 'checked', (checked, length) => {
      if ((length as number) > 500_000 && count++ === 0) throw new Error('too late')
      return checked(length)
    })
    // This client repeats a read by itself, and most others fail it.
    inOutput(/"id":2,"result":\["00000".*\]/, '"id":2,"error":-4')()
  },
  'gives up its session with its connection': () =>
    change(SessionConnection, 'lost', function (lost, why) {
      ;(this['handshake'] as SessionHandshake).forget()
      lost(why)
    }),
  'gives up its session after three quarters of the timeout': givesUp(3000),
  'gives up its session after the timeout': givesUp(4200),
  'reports an expiry, and keeps the session': givesUp(4200, false),
  'gives up its session after a pause': () =>
    change(SessionConnection, 'checkConnection', function (check, standstill, isAgain) {
      if (!((standstill as number) > 1000)) return check(standstill, isAgain)
      ;(this['handshake'] as SessionHandshake).forget()
      return method(this, 'giveUp').call(this)
    }),
  'forgets what it has seen with its session': () =>
    change(SessionConnection, 'forgetSession', function (forgetSession) {
      forgetSession()
      this['lastZxid'] = 0n
    }),
  'reports events later': () =>
    change(WatchedPaths, 'notify', (notify, event) => setTimeout(notify, 200, event)),
  'reports a write as done on a read-only server': () =>
    change(SessionConnection, 'ask', function (ask, asked) {
      const { request, done } = asked as { request: Request; done(reply: object): void }
      if (request.op.startsWith('create')) done({ err: 0, result: { op: 'create2', path: '/b', stat: {} } })
      else ask(asked)
    }),
  'stays on a read-only server': omit(WritableSearch, 'start'),
  'guesses the answers that it has lost': () =>
    change(RequestQueue, 'lose', function (lose) {
      for (const { xid, asked } of method(this, 'takeSent').call(this) as {
        xid: number
        asked: QueuedRequest
      }[])
        asked.done({ xid, zxid: 0n, err: ErrorCode.NoNode })
      lose()
    }),
  'keeps the session of a read-only server': () =>
    change(SessionConnection, 'takeReadOnly', function (takeReadOnly) {
      ;(this['handshake'] as SessionHandshake).take()
      takeReadOnly()
    }),
  'continues without an identity that was refused': () =>
    change(SessionConnection, 'refused', function () {
      this['identities'] = []
      this['login'] = new ServerLogin(undefined, this as never)
    }),
  'sends requests while it authenticates': () =>
    change(ServerLogin, 'begin', function (begin, server) {
      begin(server)
      this['isPending'] = false
    }),
  'reports lost writes as done': () =>
    change(SessionConnection, 'ask', (ask, asked) => {
      const { done } = asked as { done(reply: unknown): void }
      const success = { err: 0, result: { op: 'setData', stat: {} } }
      ask({ ...(asked as object), done: (reply: unknown) => done(reply instanceof Error ? success : reply) })
    }),
  'ignores ephemeral': inRequests(/"flags":1/, '"flags":0'),
  'ignores sequential': inRequests(/"flags":2/, '"flags":0'),
  'ignores versions': inRequests(/"version":\d+/, '"version":-1'),
  'sends empty data as null': inRequests(/\{"type":"Buffer","data":\[\]\}/, 'null'),
  'cuts long data': inRequests(/("data":\[[\d,]{200000})[\d,]*/, '$010'),
  'sets recursive watches as persistent ones': inRequests(/"mode":1/, '"mode":0'),
  'ends the chroot with a slash': inRequests(/(?<="op":"getChildren2","path":"\/app)"/, '/"'),
  'leaves the chroot out of a check': inRequests(/"op":"check","path":"\/app/, '"op":"check","path":"'),
  'leaves the chroot in events': inOutput(/(?<="event":"\w+","path":")/, '/app'),
  'sets its watches again without the chroot': () =>
    change(WatchedPaths, 'paths', (paths) => ({
      persistent: (paths() as { persistent: string[] }).persistent.map(
        (path) => path.slice('/app'.length) || '/',
      ),
      recursive: [],
    })),
  'hides changes of children': inOutput(/NodeChildrenChanged/, 'None'),
  'reports NoAuth as NoNode': inOutput(/-102/, '-101'),
  'reports the wrong part of a multi': inOutput(/-103/, '-2'),
  'swaps two fields of a Stat': inOutput(/"cversion"(.*)"aversion"/, '"aversion"$1"cversion"'),
  'keeps removed watches for the next connection': () =>
    change(WatchedPaths, 'paths', (paths) => {
      const { persistent, recursive } = paths() as Record<string, string[]>
      return { persistent: persistent!.length > 0 ? [...persistent!, '/a'] : [], recursive }
    }),
  'forgets recursive watches with the connection': () =>
    change(WatchedPaths, 'paths', (paths) => ({ ...(paths() as object), recursive: [] })),
  'falls back to plain text': laterTls(() => undefined),
  'accepts any certificate': laterTls((tls) => ({ ...tls, rejectUnauthorized: false })),
  'accepts any name': laterTls((tls) => ({ ...tls, checkServerIdentity: () => undefined })),
  'answers reads from its memory': () => {
    const known = new Map<string, unknown>()
    change(SessionConnection, 'ask', (ask, asked) => {
      const { request, done } = asked as { request: Request; done(reply: unknown): void }
      const key = /^(get|exists)/.test(request.op) ? JSON.stringify(request) : undefined
      if (key === undefined) ask(asked)
      else if (known.has(key)) done(known.get(key))
      else ask({ ...(asked as object), done: (reply: unknown) => done(known.set(key, reply).get(key)) })
    })
  },
}

const [mistake] = process.argv.splice(2, 1) as [string]
if (mistake in pageMistakes) await drivePageClient(pageMistakes[mistake])
else {
  mistakes[mistake]!()
  await import(new URL('../../../../adapters/zoospec-client.mjs', import.meta.url).href)
}
