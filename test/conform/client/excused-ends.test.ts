/** The oracle excuses the end of a client's session only while a cause lasts. */
// runner: computes
import test from 'ava'
import { ErrorCode } from '../../../spec/vocabulary/index.js'
import { getData, type AdapterOutput } from '../../../src/conform/client/calls.js'
import { type Frame, ClientHistory, type Recording } from '../../../src/conform/client/oracle/history.js'
import { validateOwnErrors } from '../../../src/conform/client/oracle/validate-calls.js'
import { validateExpiry, validateSessions } from '../../../src/conform/client/oracle/validate-connections.js'
import type { ProxiedMessage } from '../../../src/server/trace/client-input.js'

/** Records a client that accepts read-only servers. Each event takes a millisecond. */
class Script {
  private readonly frames: Frame[] = []
  private readonly calls: Recording['calls'][number][] = []
  private readonly told: AdapterOutput[] = []
  private connection: { number: number; garbledAt?: number } = { number: 0 }
  private now = 0

  get finding(): string | undefined {
    const { frames, calls, told } = this
    const history = new ClientHistory({ frames, calls, told, chroot: '', readChanges: () => [] })
    return (validateSessions(history) ?? validateExpiry(history) ?? validateOwnErrors(history))?.code
  }

  connect(asked: bigint, granted = asked, readOnly = false): this {
    this.connection = { number: this.connection.number + 1 }
    const common = { protocolVersion: 0, timeOut: 10_000, passwd: new Uint8Array(16) }
    this.add({ type: 'connect', request: { ...common, sessionId: asked, lastZxidSeen: 0n, readOnly: true } })
    this.add({ type: 'connected', response: { ...common, sessionId: granted, readOnly } })
    return this
  }

  /** The server answers with NoNode. Another error is the client's own. */
  read(error: number = ErrorCode.NoNode): this {
    const id = this.calls.push({ call: getData('/a'), at: ++this.now })
    if (error === ErrorCode.NoNode) {
      this.add({ type: 'request', xid: id, opcode: 4, request: { op: 'getData', path: '/a', watch: false } })
      this.add({ type: 'reply', reply: { xid: id, zxid: 0n, err: error } }, this.frames.at(-1))
    }
    this.told.push({ type: 'answer', id, answer: { type: 'error', error }, at: ++this.now, date: 0 })
    return this
  }

  garble(): this {
    this.connection.garbledAt = ++this.now
    return this
  }

  expire(): this {
    this.told.push({ type: 'state', state: 'Expired', at: ++this.now, date: 0 })
    return this
  }

  private add(message: ProxiedMessage, answered?: Frame): void {
    const { connection } = this
    this.frames.push({ message, connection, length: 0, isLost: false, answered, at: ++this.now })
  }
}

const served = () => new Script().connect(0n, 1n).read()

test('CLIENT-16: garbled bytes excuse an expiry only until a later connection serves', (t) => {
  for (const end of [(of: Script) => of.expire(), (of: Script) => of.read(ErrorCode.SessionExpired)]) {
    t.is(end(served().garble()).finding, undefined)
    t.regex(end(served()).garble().finding!, /^invented-/)
    t.regex(end(served().garble().connect(1n).read()).finding!, /^invented-/)
  }
})

test('CLIENT-70, CLIENT-71: a client may use a second session only on a read-only server', (t) => {
  t.is(served().connect(0n, 2n, true).read().connect(1n).read().finding, undefined)
  t.is(served().connect(0n, 2n).connect(1n).read().finding, undefined)
  t.is(served().connect(0n, 2n).read().finding, 'session-abandoned')
  t.is(served().connect(0n, 2n).connect(2n).read().finding, 'session-abandoned')
})
