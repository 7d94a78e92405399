// A ZooKeeper client without dependencies. ../writing-a-client.md explains each step.
import { connect } from 'node:net'

// Jute (WIRE-10).
export const int = (value) => {
  const bytes = Buffer.alloc(4)
  bytes.writeInt32BE(value)
  return bytes
}
export const long = (value) => {
  const bytes = Buffer.alloc(8)
  bytes.writeBigInt64BE(value)
  return bytes
}
export const bool = (value) => Buffer.from([value ? 1 : 0])
export const buffer = (value) =>
  value === null ? int(-1) : Buffer.concat([int(Buffer.byteLength(value)), Buffer.from(value)])
const paths = (list) => Buffer.concat([int(list.length), ...list.map(buffer)])
const frame = (...parts) => Buffer.concat([int(Buffer.concat(parts).length), ...parts])

// Types (WIRE-50), and the xids that are reserved (WIRE-32).
export const op = {
  create: 1,
  delete: 2,
  exists: 3,
  getData: 4,
  setData: 5,
  getChildren: 8,
  getChildren2: 12,
  addWatch: 106,
}
const ping = { type: 11, xid: -2 }
const auth = { type: 100, xid: -4 }
const setWatches = { type: 101, xid: -8 }
const setWatches2 = { type: 105, xid: -8 }
const closeSession = -11
const notification = -1
const noNode = -101
const longestWatchList = 128 * 1024

export class Client {
  sessionId = 0n
  lastZxidSeen = 0n
  state = 'connecting'
  #passwd = Buffer.alloc(16)
  #servers
  #turn
  #timeout
  #told
  #socket
  #heardAt = 0
  #sentAt = 0
  #xid = 0
  #identities = []
  #waiting = []
  #sent = []
  #watches = {
    data: new Set(),
    exist: new Set(),
    child: new Set(),
    persistent: new Set(),
    recursive: new Set(),
  }
  #timer

  /** `servers`: `{ host, port }` each. `told` hears `{ state }` and `{ event: { type, path } }`. */
  constructor(servers, { timeout = 10_000, told = () => {} } = {}) {
    this.#servers = servers
    this.#turn = Math.floor(Math.random() * servers.length)
    this.#timeout = timeout
    this.#told = told
    this.#connect()
  }

  /** Sends a request when the client is connected. `watch`: the path, if the record asks for a watch. */
  request(type, record, watch) {
    return new Promise((resolve, reject) => {
      if (!this.#isAlive) return reject(new Error(this.state))
      this.#waiting.push({ type, record, watch, resolve, reject })
      this.#flush()
    })
  }

  get #isAlive() {
    return this.state === 'connecting' || this.state === 'connected'
  }

  exists(path, isWatching = false) {
    return this.request(op.exists, Buffer.concat([buffer(path), bool(isWatching)]), isWatching && path)
  }

  getData(path, isWatching = false) {
    return this.request(op.getData, Buffer.concat([buffer(path), bool(isWatching)]), isWatching && path)
  }

  /** Mode 0 is persistent, 1 persistent and recursive. */
  addWatch(path, mode) {
    return this.request(op.addWatch, Buffer.concat([buffer(path), int(mode)]), path)
  }

  auth(scheme, credentials) {
    const identity = Buffer.concat([int(0), buffer(scheme), buffer(credentials)])
    this.#identities.push(identity)
    if (this.state === 'connected') this.#write(auth, identity)
  }

  async close() {
    // If the connection ends first, the session ends by its timeout.
    if (this.state === 'connected') await this.request(closeSession, Buffer.alloc(0)).catch(() => {})
    this.#end('closed')
  }

  /** Cuts the connection without a word, as a network can. */
  drop() {
    this.#socket.destroy()
  }

  #connect() {
    if (!this.#isAlive) return
    const server = this.#servers[this.#turn++ % this.#servers.length]
    const socket = connect({ ...server, noDelay: true })
    this.#socket = socket
    this.#heardAt = Date.now()
    let held = Buffer.alloc(0)
    let isFirst = true
    socket.on('connect', () => {
      const { lastZxidSeen, sessionId } = this
      socket.write(
        frame(
          int(0),
          long(lastZxidSeen),
          int(this.#timeout),
          long(sessionId),
          buffer(this.#passwd),
          bool(false),
        ),
      )
    })
    socket.on('data', (bytes) => {
      this.#heardAt = Date.now()
      held = Buffer.concat([held, bytes])
      while (!socket.destroyed && held.length >= 4 && held.length >= 4 + held.readInt32BE(0)) {
        const body = held.subarray(4, 4 + Math.max(0, held.readInt32BE(0)))
        held = held.subarray(4 + body.length)
        if (body.length < (isFirst ? 36 : 16)) socket.destroy() // shorter than its header
        else if (isFirst) this.#answered(body)
        else this.#reply(body)
        isFirst = false
      }
    })
    socket.on('error', () => {}) // 'close' comes behind it
    socket.on('close', () => this.#lost())
    clearInterval(this.#timer)
    this.#timer = setInterval(() => this.#beat(), this.#timeout / 12)
  }

  /** The handshake's answer: a welcome or a refusal. */
  #answered(body) {
    const timeout = body.readInt32BE(4)
    const sessionId = body.readBigInt64BE(8)
    const isOther = this.sessionId !== 0n && sessionId !== this.sessionId
    if (timeout <= 0 || isOther) return this.#end('expired')
    this.#timeout = timeout
    this.sessionId = sessionId
    this.#passwd = Buffer.from(body.subarray(20, 36))
    this.#enter('connected')
    for (const identity of this.#identities) this.#write(auth, identity)
    this.#restoreWatches()
    this.#flush()
  }

  #restoreWatches() {
    const left = Object.values(this.#watches).map((list) => [...list])
    while (left.some((list) => list.length > 0)) {
      let size = 0
      const lists = left.map((list) => {
        let count = 0
        while (count < list.length && size < longestWatchList) size += 4 + Buffer.byteLength(list[count++])
        return list.splice(0, count)
      })
      const isPersistent = lists[3].length + lists[4].length > 0
      const record = lists.slice(0, isPersistent ? 5 : 3).map(paths)
      this.#write(isPersistent ? setWatches2 : setWatches, long(this.lastZxidSeen), ...record)
    }
  }

  #flush() {
    if (this.state !== 'connected') return
    for (const request of this.#waiting.splice(0)) {
      request.xid = ++this.#xid
      this.#sent.push(request)
      this.#write(request, request.record)
    }
  }

  #write({ xid, type }, ...record) {
    this.#sentAt = Date.now()
    this.#socket.write(frame(int(xid), int(type), ...record))
  }

  #reply(frame) {
    const xid = frame.readInt32BE(0)
    const zxid = frame.readBigInt64BE(4)
    const err = frame.readInt32BE(12)
    const body = frame.subarray(16)
    if (xid === notification) return this.#notified(body)
    if (zxid > 0n) this.lastZxidSeen = zxid
    if (xid === auth.xid && err !== 0) return this.#end('auth failed')
    if (xid < 0) return
    if (this.#sent[0]?.xid !== xid) return this.#socket.destroy()
    const request = this.#sent.shift()
    if (request.watch) this.#watch(request, err)
    request.resolve({ err, zxid, body })
  }

  #watch({ type, watch, record }, err) {
    const { data, exist, child, persistent, recursive } = this.#watches
    if (type === op.exists && err === noNode) exist.add(watch)
    if (err !== 0) return
    if (type === op.exists || type === op.getData) data.add(watch)
    if (type === op.getChildren || type === op.getChildren2) child.add(watch)
    if (type === op.addWatch)
      (record.readInt32BE(record.length - 4) === 0 ? persistent : recursive).add(watch)
  }

  #notified(body) {
    const type = body.readInt32BE(0)
    const path = body.subarray(12).toString()
    const { data, exist, child } = this.#watches
    const lists = {
      1: [data, exist],
      2: [data, exist, child],
      3: [data, exist],
      4: [child],
    }
    if (!(type in lists)) return
    for (const list of lists[type]) list.delete(path)
    this.#told({ event: { type, path } })
  }

  #beat() {
    const now = Date.now()
    if (now - this.#heardAt > (this.#timeout * 2) / 3) this.#socket.destroy()
    else if (this.state === 'connected' && now - this.#sentAt > this.#timeout / 3) this.#write(ping)
  }

  #lost() {
    clearInterval(this.#timer)
    for (const { reject } of this.#sent.splice(0)) reject(new Error('connection loss'))
    if (!this.#isAlive) return
    this.#enter('connecting')
    setTimeout(() => this.#connect(), 50 + Math.random() * 200)
  }

  #end(state) {
    this.#enter(state)
    for (const { reject } of this.#waiting.splice(0)) reject(new Error(state))
    this.#socket.destroy()
  }

  #enter(state) {
    if (this.state === state) return
    this.state = state
    this.#told({ state })
  }
}
