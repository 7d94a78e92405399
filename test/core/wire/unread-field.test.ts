/** An error names the field at which a record ends. */
// runner: computes
import test from 'ava'
import type { Result, Stat } from '../../../spec/vocabulary/index.js'
import {
  JuteWriter,
  readConnectResponse,
  readResult,
  unreadField,
  writeResult,
} from '../../../src/core/wire/index.js'

const stat: Stat = {
  czxid: 1n,
  mzxid: 1n,
  ctime: 1,
  mtime: 1,
  version: 0,
  cversion: 0,
  aversion: 0,
  ephemeralOwner: 0n,
  dataLength: 0,
  numChildren: 0,
  pzxid: 1n,
}

function fieldOf(result: Result, missing: number): string | undefined {
  const writer = new JuteWriter()
  writeResult(writer, result)
  const bytes = Buffer.from(writer.take())
  return unreadField(bytes.subarray(0, bytes.length - missing), (reader) => readResult(result.op, reader))
}

test('the first field that is not there is named, wherever it is in the record', (t) => {
  t.is(fieldOf({ op: 'getData', data: Buffer.from('abc'), stat }, 8), 'stat.pzxid')
  t.is(fieldOf({ op: 'getData', data: Buffer.from('abc'), stat }, 9), 'stat.numChildren')
  t.is(fieldOf({ op: 'getData', data: Buffer.from('abc'), stat }, 70), 'data')
  t.is(fieldOf({ op: 'getChildren', children: ['a', 'longer'] }, 1), 'children.1')
  t.is(fieldOf({ op: 'create', path: '/x' }, 6), 'path')
  t.is(unreadField(Buffer.alloc(10), readConnectResponse), 'sessionId')
})

test('a record that can be read has none', (t) => {
  t.is(fieldOf({ op: 'exists', stat }, 0), undefined)
})
