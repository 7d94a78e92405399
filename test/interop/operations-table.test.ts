/** The table "Operations at a glance" of `spec/wire`: run on this server and, where it is installed, on Apache ZooKeeper. */
import { readFileSync } from 'node:fs'
import test, { type ExecutionContext } from 'ava'
import {
  argumentsOf,
  ErrorCode,
  type ErrorName,
  extensions,
  fieldOf,
  OpCode,
  type Request,
} from '../../spec/vocabulary/index.js'
import { readSpecPage } from '../../src/base/rules/spec-page.js'
import { Bench } from '../support/bench.js'
import { startTemporary, type TemporaryServer } from '../support/server.js'
import { isApacheInstalled, isAtLeast, startApache } from './apache.js'
import { ask, buffer, headerOf, hello, int, long, no, ping, talk } from './bytes.js'
import { skipMissing } from '../support/skips.js'
import { sampleRequest } from '../../src/compare/scenario/sample-request.js'
import { argumentCodecs, JuteWriter } from '../../src/core/wire/index.js'

interface Row {
  readonly op: Request['op']
  readonly takesZxid: boolean
  readonly touches: boolean
  readonly unreadable: string
  readonly nullPath: string
  readonly isRefused?: boolean
}

const rows = readSpecPage(readFileSync('spec/wire/README.md', 'utf8'))
  .rows.filter(({ heading }) => heading === 'Operations at a glance')
  .map(({ cells }): Row => ({
    op: cells['operation'] as Request['op'],
    takesZxid: cells['takes a zxid'] === 'yes',
    touches: cells['touches the session'] === 'yes',
    unreadable: cells["a record that can't be read"] ?? '',
    nullPath: cells['a null path'] ?? '',
  }))

const nothing = buffer(null)
const acl = Buffer.concat([int(1), int(31), buffer('world'), buffer('anyone')])
const part = (type: number, ...record: Buffer[]): Buffer =>
  Buffer.concat([int(type), no, int(-1), ...record, int(-1), Buffer.from([1]), int(-1)])

/** The record with a path; for `reconfig` and operations without a path, the whole record. None succeeds in creating a znode. */
const records: Readonly<Record<string, (path: Buffer) => readonly Buffer[]>> = {
  create: (path) => [path, buffer('x'), acl, int(0)],
  create2: (path) => [path, buffer('x'), acl, int(0)],
  createContainer: (path) => [path, buffer('x'), acl, int(4)],
  createTTL: (path) => [path, buffer('x'), acl, int(5), long(1000n)],
  delete: (path) => [path, int(-1)],
  setData: (path) => [path, buffer('x'), int(-1)],
  setACL: (path) => [path, acl, int(-1)],
  check: (path) => [path, int(-1)],
  multi: (path) => [part(OpCode.delete, path, int(-1))],
  deleteContainer: (path) => [path],
  reconfig: () => [nothing, nothing, buffer('x'), long(-1n)],
  exists: (path) => [path, no],
  getData: (path) => [path, no],
  getACL: (path) => [path],
  getChildren: (path) => [path, no],
  getChildren2: (path) => [path, no],
  getAllChildrenNumber: (path) => [path],
  getEphemerals: (path) => [path],
  multiRead: (path) => [part(OpCode.getData, path, no)],
  sync: (path) => [path],
  addWatch: (path) => [path, int(0)],
  checkWatches: (path) => [path, int(3)],
  removeWatches: (path) => [path, int(3)],
  setWatches: (path) => [long(0n), int(1), path, int(0), int(0)],
  setWatches2: (path) => [long(0n), int(1), path, int(0), int(0), int(0), int(0)],
  ping: () => [],
  whoAmI: () => [],
  auth: () => [int(0), buffer('digest'), buffer('u:p')],
  sasl: () => [buffer('token')],
  ...Object.fromEntries(extensions.map((op) => [op, (path: Buffer) => sampleRecord(op, path)])),
}

function sampleRecord(op: Request['op'], path: Buffer): readonly Buffer[] {
  const sample = sampleRequest(op, '/none/such')
  return argumentsOf(op).map(([name, kind]) => {
    if (kind === 'path' || kind === 'prefix') return path
    const writer = new JuteWriter()
    argumentCodecs[kind].write(writer, fieldOf<never>(sample, name))
    return writer.take()
  })
}

test('The table has every operation that a client may ask for', (t) => {
  const all = [...Object.keys(records), 'closeSession']
  t.deepEqual(rows.map(({ op }) => op).sort(), all.sort() as Request['op'][])
})

/** The result of a request on its own connection, between two pings: its error, and the number of zxids used. */
async function outcome(port: number, op: string, record: readonly Buffer[]) {
  const type = OpCode[op as keyof typeof OpCode]
  const { frames } = await talk(port, [hello(), ping, ask(5, type, ...record), ping], 4)
  const heads = frames.slice(1).map(headerOf)
  // The replies to auth and sasl may overtake others (WIRE-31); a ping's has its own xid.
  const reply = heads.find(({ xid }) => xid === 5 || (op === 'ping' && xid === -2))
  const [before, after] = op === 'ping' ? [heads[0], heads[2]] : heads.filter(({ xid }) => xid === -2)
  if (after === undefined) return { err: reply?.err, zxids: 0n, closed: true }
  return { err: reply!.err, zxids: after.zxid - before!.zxid, closed: false }
}

/** The row that the release under test follows. */
function onApache(row: Row): Row {
  if (!isAtLeast('3.8.7')) return row
  // Both refuse these operations from clients; `check` since ZOOKEEPER-2623.
  if (row.op === 'check' || row.op === 'deleteContainer') return { ...row, isRefused: true }
  if (!isAtLeast('3.9.6')) return row
  if (row.op === 'checkWatches') return { ...row, nullPath: 'NoWatcher' }
  if (row.op === 'multi') return { ...row, nullPath: 'MarshallingError' }
  // docs/waivers has the cases of SERVICE-39 for this release.
  return row.takesZxid ? { ...row, unreadable: '-' } : row
}

/** The connection ends, after the reply Unimplemented to a `check`. No ping follows, whose reply would race with the end. */
async function demandRefusal(
  t: ExecutionContext,
  port: number,
  op: Request['op'],
  record: readonly Buffer[],
) {
  const { frames, closed } = await talk(port, [hello(), ask(5, OpCode[op], ...record)], 3)
  const errors = frames.slice(1).map((reply) => headerOf(reply).err)
  t.deepEqual({ errors, closed }, { errors: op === 'check' ? [ErrorCode.Unimplemented] : [], closed: true })
}

function runs(name: string, start: () => Promise<TemporaryServer>, followed: readonly Row[]): void {
  const running = start()
  test.after.always(async () => (await running).stop())

  for (const { op, takesZxid, unreadable, nullPath, isRefused = false } of followed) {
    const record = records[op]
    if (record === undefined) continue
    const came = async (t: ExecutionContext, says: string, bytes: readonly Buffer[]): Promise<void> => {
      if (says === '-') return
      const { err, zxids, closed } = await outcome((await running).port, op, bytes)
      if (says === 'the connection is closed') {
        t.true(closed)
        return
      }
      const error = says.split(', ')[0]!
      t.is(err, error === 'success' ? ErrorCode.Ok : ErrorCode[error as ErrorName], says)
      t.is(zxids, takesZxid && !says.endsWith('no zxid') ? 1n : 0n, says)
    }
    test.serial(`Operations at a glance: ${op}, on ${name}`, async (t) => {
      if (isRefused) {
        for (const bytes of [record(buffer('/none/such')), [], record(nothing)])
          await demandRefusal(t, (await running).port, op, bytes)
        return
      }
      const { zxids } = await outcome((await running).port, op, record(buffer('/none/such')))
      t.is(zxids, takesZxid ? 1n : 0n)
      await came(t, unreadable, [])
      await came(t, nullPath, record(nothing))
    })
  }

  test.serial(`Operations at a glance: closeSession, on ${name}`, async (t) => {
    const { frames } = await talk((await running).port, [hello(), ping, ask(5, OpCode.closeSession)], 3)
    const [before, reply] = frames.slice(1).map(headerOf)
    t.is(reply!.zxid - before!.zxid, 1n)
    t.true(rows.find(({ op }) => op === 'closeSession')!.takesZxid)
  })
}

for (const { op, touches } of rows) {
  if (op === 'closeSession') continue
  const request =
    op === 'auth'
      ? { op, authType: 0, scheme: 'digest', auth: Buffer.from('u:p') }
      : sampleRequest(op, '/none/such')
  test(`SESSION-25: ${op} ${touches ? 'touches' : 'does not touch'} its session`, (t) => {
    const bench = new Bench({ tickTime: 1000 })
    bench.connect(1)
    bench.wait(8000)
    bench.send(1, 1, request)
    bench.durable()
    bench.wait(4000)
    const isOver = bench.logged.at(-1)!.txn.op === 'closeSession'
    t.is(isOver, !touches)
  })
}

runs('zoospec', () => startTemporary({ config: { maxClientCnxns: 0, release: '3.8' } }), rows)
if (isApacheInstalled)
  runs(
    'Apache ZooKeeper',
    () => startApache(undefined, ['maxClientCnxns=0', 'extendedTypesEnabled=true']),
    rows.filter(({ op }) => !extensions.includes(op)).map(onApache),
  )
else skipMissing('Operations at a glance on Apache ZooKeeper', 'zookeeper')
