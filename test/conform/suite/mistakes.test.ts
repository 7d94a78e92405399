/** The name of a mistake: the first field that differs, its rule, and a text that is the same in every case. */
import test from 'ava'
import { ErrorCode, EventType, KeeperState, type Notification } from '../../../spec/vocabulary/index.js'
import { service } from '../../../spec/service/standard-service.js'
import { defaultSettings } from '../../../spec/tree/default-settings.js'
import { UnreadableAnswer } from '../../../src/client/recorded-events.js'
import { ExpectedOutputs } from '../../../src/compare/traces/expected-output.js'
import { wrongFrame } from '../../../src/conform/suite/bytes/run-exchange.js'
import {
  missingNotification,
  unexpectedNotification,
} from '../../../src/conform/suite/oracle/wrong-notification.js'
import type { CaseClient } from '../../../src/conform/suite/case-client.js'
import { DeviationError } from '../../../src/conform/suite/oracle/deviation.js'
import { missingOutput, unexpectedOutput } from '../../../src/conform/suite/oracle/validate-output.js'
import { ParallelSpec } from '../../../src/conform/suite/oracle/parallel-spec.js'
import { stillOpen } from '../../../src/conform/suite/oracle/still-open.js'
import { unreadable, wrongField } from '../../../src/conform/suite/oracle/wrong-output.js'
import { MarshallingError } from '../../../src/core/wire/index.js'

const welcome = `00000000${'.'.repeat(24)}00000010${'.'.repeat(32)}00`
const header = (xid: number, err: number) => {
  const bytes = Buffer.alloc(16)
  bytes.writeInt32BE(xid)
  bytes.writeInt32BE(err, 12)
  return bytes
}
const refusal = `00000005${'.{16}'}fffffffb`

test('the first differing field of a frame is named', (t) => {
  const hello = Buffer.concat([Buffer.alloc(19), Buffer.from([16]), Buffer.alloc(16)])
  const frame = (bytes: Buffer, pattern = refusal) => wrongFrame(bytes, { pattern, op: 'getData' }, 'WIRE-42')
  t.deepEqual(wrongFrame(hello, { pattern: welcome, op: 'connect' }, 'WIRE-11'), {
    rule: 'SESSION-18',
    cause: 'the handshake response has no readOnly',
    code: 'wrong-field connected readOnly none value',
    why: 'the handshake response has no readOnly',
  })
  t.like(frame(header(5, ErrorCode.NoNode)), {
    rule: 'WIRE-42',
    cause: 'getData returns NoNode instead of MarshallingError',
    why: 'err is NoNode, not MarshallingError',
  })
  t.is(frame(header(6, ErrorCode.MarshallingError)).why, 'xid is 6, not 5')
  t.is(
    frame(header(5, 0), `00000005.{16}00000000${'.'.repeat(20)}`).cause,
    'the reply to getData has no data',
  )
})

test('an early reply is reported as such', (t) => {
  const due = { pattern: `00000005${'.'.repeat(16)}00000000.*`, op: 'sync' } as const
  const later = { pattern: `fffffffe${'.'.repeat(16)}00000000`, op: 'ping' } as const
  t.like(wrongFrame(header(-2, 0), due, 'WIRE-11', later), {
    rule: 'SERVICE-12',
    cause: 'ping is answered before earlier requests',
    why: 'the reply to ping arrives first',
  })
  t.is(wrongFrame(header(-2, 0), { ...due, op: 'notification' }, 'WIRE-35', later).rule, 'SERVICE-43')
})

test('a refused handshake is not reported as a wrong password', (t) => {
  const due = { pattern: `${'0'.repeat(32)}00000010${'0'.repeat(32)}`, op: 'connect' } as const
  const short = Buffer.concat([Buffer.alloc(16), Buffer.alloc(4, 0xff)])
  t.like(wrongFrame(short, due, 'SESSION-42'), {
    rule: 'SESSION-42',
    cause: 'the refusal has a wrong passwd',
  })
})

test('a wrong Stat field has the same text in every reply, without the case’s numbers', (t) => {
  const named = (path: string, found: string, due: string) =>
    wrongField('reply', 'exists', [{ path, found, due }], 'TREE-70')
  t.deepEqual(named('stat.cversion', '2', '3'), {
    rule: 'TREE-22',
    code: 'wrong-field stat cversion value value',
    cause: 'a Stat has a wrong cversion',
  })
  t.deepEqual(named('results.1.stat.cversion', '0', '7'), named('stat.cversion', '2', '3'))
  t.is(named('path', '/x/n-1', '/x/n-0000000001').rule, 'TREE-42')
  t.is(named('data', 'null', '""').cause, 'the reply to exists has data null instead of ""')
})

test('a missing permission check has the same text for every operation', (t) => {
  const granted = (op: string) =>
    wrongField('reply', op, [{ path: 'err', found: 'Ok', due: 'NoAuth' }], 'TREE-57')
  t.is(granted('setData').rule, 'ACL-50')
  t.deepEqual(granted('delete'), { ...granted('setData'), code: 'not-refused Ok delete' })
  const refused = wrongField('reply', 'delete', [{ path: 'err', found: 'AuthFailed', due: 'NoAuth' }], '')
  t.is(refused.cause, 'requests without permission get AuthFailed instead of NoAuth')
})

test('SERVICE-10: a connection that stays open is reported with the reason why it should end', (t) => {
  t.like(stillOpen(['SERVICE-53']), {
    rule: 'SERVICE-53',
    cause: 'a connection stays open after its session moved to another one',
  })
  t.is(stillOpen(['SERVICE-57', 'WATCHER-32']).rule, 'SERVICE-57')
})

test('SERVICE-54: a reply instead of the connection’s end violates the rule of that end', (t) => {
  const ground = { settings: defaultSettings, zxid: 7n, nodes: new Map(), address: '127.0.0.1' }
  const spec = new ParallelSpec(service, ground)
  const hello = { protocolVersion: 0, lastZxidSeen: 99n, timeOut: 9, sessionId: 0n, readOnly: false }
  spec.connect(1, { ...hello, passwd: new Uint8Array(16) }, undefined)
  const from = { id: 1, name: 'a', asked: new Map() } as unknown as CaseClient
  const response = {
    protocolVersion: 0,
    timeOut: 0,
    sessionId: 0n,
    passwd: new Uint8Array(),
    readOnly: false,
  }
  const said = { type: 'connected', connection: 1, response } as const
  const found = unexpectedOutput(spec, from, said, spec.expected.first(1))
  t.is(found.rule, 'SERVICE-54')
  t.is(found.cause, 'a connection stays open though its client has seen a later zxid')
})

test('TREE-85: a parent that does not change when an ephemeral is deleted is reported as such', (t) => {
  const ground = { settings: defaultSettings, zxid: 7n, nodes: new Map(), address: '127.0.0.1' }
  const error = t.throws(() => new ParallelSpec(service, ground).expire(1n, 7n), {
    instanceOf: DeviationError,
  })
  t.like(error, { rule: 'TREE-85' })
  t.regex(error.message, /^a znode was deleted, but its parent's pzxid is 0x7/)
})

test('an unreadable reply is reported with the wrong field', (t) => {
  const type = new MarshallingError(20, "the type of a multi's result", '0')
  t.like(unreadable(new UnreadableAnswer('the reply to multi', type)), {
    rule: 'WIRE-61',
    cause: "the reply to multi can’t be read: expected the type of a multi's result, found 0",
  })
  const short = new MarshallingError(60, 'a long of 8 bytes', '0 bytes left')
  t.like(unreadable(new UnreadableAnswer('the reply to getData', short, 'stat.pzxid')), {
    rule: 'WIRE-51',
    cause: 'a Stat is truncated before pzxid',
  })
})

test('the rule of a surplus or missing notification depends on the client’s permissions and requests', (t) => {
  const changed: Notification = {
    zxid: -1n,
    event: { type: EventType.NodeDataChanged, state: KeeperState.SyncConnected, path: '/x/y' },
  }
  const lists = { dataWatches: ['/x/y'], existWatches: [], childWatches: [] }
  const setWatches = { op: 'setWatches', relativeZxid: 1n, ...lists } as const
  const recursive = { op: 'addWatch', path: '/x', mode: 1 } as const
  const plain = { requests: [], pending: undefined, mayRead: true }
  t.is(unexpectedNotification(changed, plain).rule, 'SERVICE-47')
  t.is(unexpectedNotification(changed, { ...plain, mayRead: false }).rule, 'WATCHER-39')
  t.is(unexpectedNotification(changed, { ...plain, pending: setWatches }).rule, 'WATCHER-61')
  const ofOtherPath = { ...setWatches, dataWatches: ['/z'] }
  t.is(unexpectedNotification(changed, { ...plain, pending: ofOtherPath }).rule, 'SERVICE-47')
  t.is(missingNotification(changed, plain).rule, 'WATCHER-31')
  t.is(missingNotification(changed, { ...plain, pending: setWatches }).rule, 'WATCHER-61')
  t.is(missingNotification(changed, { ...plain, requests: [recursive] }).rule, 'WATCHER-34')
})

test('a pending setWatches is not blamed for the missing notification of a concurrent write', (t) => {
  const event = { type: EventType.NodeChildrenChanged, state: KeeperState.SyncConnected, path: '/' }
  const setWatches = { op: 'setWatches', dataWatches: [], existWatches: [], childWatches: ['/'] }
  const from = { id: 1, name: 'a', requests: new Map([[-8, setWatches]]) } as unknown as CaseClient
  const ruleIfCausedBy = (rule: string) => {
    const expected = new ExpectedOutputs()
    expected.add([{ type: 'notification', connection: 1, notification: { zxid: -1n, event } }], [rule], false)
    expected.add(
      [{ type: 'reply', connection: 1, reply: { xid: -8, zxid: 1n, err: 0 } }],
      ['SERVICE-43'],
      false,
    )
    return missingOutput(
      { expected, mayRead: () => true, findWatch: () => 'child' } as unknown as ParallelSpec,
      from,
    )?.rule
  }
  t.deepEqual(['TREE-50', 'SERVICE-43'].map(ruleIfCausedBy), ['WATCHER-33', 'WATCHER-63'])
})
