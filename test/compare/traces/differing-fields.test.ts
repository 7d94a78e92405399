/** Differences between two outputs are named by their path, except those that clients can't see. */
// runner: computes
import test from 'ava'
import type { ServiceOutput } from '../../../spec/service/service-events.js'
import { differingFields } from '../../../src/compare/traces/differing-fields.js'

const reply = (err: number, result: unknown): ServiceOutput =>
  ({ type: 'reply', connection: 1, reply: { xid: 7, zxid: 4n, err, result } }) as ServiceOutput

const differing = (found: ServiceOutput, due: ServiceOutput) =>
  differingFields(found, due).map(({ path, found, due }) => [path, found, due])

test('a nested field is named by its whole path', (t) => {
  const results = (version: number) => ({
    op: 'multi',
    results: [{ op: 'check' }, { op: 'setData', stat: { version, mzxid: 4n } }],
  })
  t.deepEqual(differing(reply(0, results(2)), reply(0, results(1))), [['results.1.stat.version', '2', '1']])
})

test('a field of only one output differs from "nothing"; errors have their names', (t) => {
  t.deepEqual(differing(reply(-101, undefined), reply(0, { op: 'create', path: '/a' })), [
    ['err', 'NoNode', 'Ok'],
    ['op', 'nothing', 'create'],
    ['path', 'nothing', '/a'],
  ])
})

test('bytes and 64-bit numbers are readable, and children have no order', (t) => {
  const data = (text: string, mzxid: bigint) => ({
    op: 'getData',
    data: new TextEncoder().encode(text),
    stat: { mzxid },
  })
  t.deepEqual(differing(reply(0, data('x', 0x1_0000_0002n)), reply(0, data('y', 3n))), [
    ['data', '"x"', '"y"'],
    ['stat.mzxid', '0x100000002', '0x3'],
  ])
  const children = (...names: string[]) => reply(0, { op: 'getChildren', children: names })
  t.deepEqual(differing(children('b', 'a'), children('a', 'b')), [])
})
