/** Mistakes and harmless habits for the client of `docs/writing-a-client.md`, as edits of its source. */
import type { Edit } from './page-client.js'

const restore = '    this.#restoreWatches()\n'
const notify = 'this.#told({ event: { type, path } })'
const forget = 'for (const list of lists[type]) list.delete(path)'
const greet = 'this.#connect()\n  }'
const dropWatches: Edit = [restore, 'for (const list of Object.values(this.#watches)) list.clear()\n']

export const pageMistakes: Readonly<Record<string, readonly Edit[]>> = {
  'follows the page': [],
  'asks ruok before it connects': [
    [greet, 'this.#probe()\n  }'],
    ['setTimeout(() => this.#connect(),', 'setTimeout(() => this.#probe(),'],
    [
      '  #connect() {',
      `#probe() {
        this.#socket = connect(this.#servers[this.#turn % this.#servers.length])
        this.#socket.on('error', () => {}).on('close', () => this.#connect()).resume().write('ruok')
      }
      #connect() {`,
    ],
  ],
  'pings before each request': [
    ['request.xid = ++this.#xid', 'this.#write(ping); request.xid = ++this.#xid'],
  ],
  'drops its watches': [dropWatches],

  'keeps its own timeout': [['    this.#timeout = timeout\n    this.sessionId', 'this.sessionId']],
  'asks for its timeout in seconds': [['int(this.#timeout),', 'int(4),']],
  'sends waiting calls in reverse': [
    ['const request of this.#waiting.splice(0)', 'const request of this.#waiting.splice(0).reverse()'],
  ],
  'reports lost calls as expired': [["new Error('connection loss')", "new Error('expired')"]],
  'counts the characters of a string': [['int(Buffer.byteLength(value))', 'int(value.length)']],
  'ends the connection at null data': [
    [
      'if (xid < 0) return',
      'if (xid < 0) return\nif (body.length > 4 && body.readInt32BE(0) === -1) return this.#socket.destroy()',
    ],
  ],
  'keeps zxids as doubles': [['this.lastZxidSeen = zxid', 'this.lastZxidSeen = BigInt(Number(zxid))']],
  'keeps its session id as a double': [
    ['this.sessionId = sessionId', 'this.sessionId = BigInt(Number(sessionId))'],
  ],
  'ends its password at a zero byte': [
    ['body.subarray(20, 36)', 'body.subarray(20, Math.min(36, body.indexOf(0, 20)))'],
  ],
  'swaps NodeCreated and NodeDeleted': [
    [notify, 'this.#told({ event: { type: type < 3 ? 3 - type : type, path } })'],
  ],
  'reports each event twice': [[notify, `${notify}; ${notify}`]],
  'drops events of children': [[notify, `if (type !== 4) ${notify}`]],
  'drops its watches without a word': [
    dropWatches,
    ["this.#enter('connecting')", "this.state = 'connecting'"],
  ],
  'sets no exist watches again': [[restore, `this.#watches.exist.clear(); ${restore}`]],
  'sends relativeZxid 0': [['long(this.lastZxidSeen), ...record', 'long(0n), ...record']],
  'keeps watches that have fired': [[forget, '']],
  'takes every exists for an exist watch': [
    ['op.getData) data.add(watch)', 'op.getData) (type === op.exists ? exist : data).add(watch)'],
  ],
  'keeps watchers that it does not set again': [
    [restore, 'this.stale = new Set(this.#watches.data)\n'],
    [notify, `${notify}; if (this.stale.delete(path)) ${notify}`],
  ],
  'reports a change after each reconnection': [
    [restore, `for (const path of this.#watches.data) this.#told({ event: { type: 3, path } }); ${restore}`],
  ],
  'drops the events of setWatches': [
    [restore, `this.isSetting = true; ${restore}`],
    ['if (xid < 0) return', 'if (xid < 0) return\nthis.isSetting = false'],
    [notify, `if (!this.isSetting) ${notify}`],
  ],
  'sets only the first watches again': [['while (left.some', 'if (left.some']],
  'sets its watches behind waiting calls': [[restore, `this.#flush(); ${restore}`]],
}
