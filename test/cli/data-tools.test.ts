/** `zoospec snapshot` and `zoospec log`, on the files of a server. */
import { copyFileSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { openAcl } from '../../spec/vocabulary/index.js'
import { main as logRecover } from '../../src/cli/log/recover-command.js'
import { main as logShow } from '../../src/cli/log/show-command.js'
import { main as logVerify } from '../../src/cli/log/verify-command.js'
import { main as snapshotDiff } from '../../src/cli/snapshot/diff-command.js'
import { main as snapshotShow } from '../../src/cli/snapshot/show-command.js'
import { main as snapshotVerify } from '../../src/cli/snapshot/verify-command.js'
import type { LongOutput } from '../../src/cli/terminal/output.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { nodeCompression } from '../../src/server/io/disk/node-compression.js'
import type { ServerConfig } from '../../src/server/config/config.js'
import { readSnapshot } from '../../src/server/storage/snapshot/read-snapshot.js'
import { writeSnapshot } from '../../src/server/storage/snapshot/snapshot-format.js'
import { DataTree } from '../../src/core/tree/data-tree.js'
import { crc32Of } from '../../src/core/tree/digest/crc32.js'
import { filesOf, start, snapshotWritten } from '../support/data-directory.js'
import { temporaryFolder } from '../support/folders.js'
import { create } from '../support/requests.js'

const createSized = (path: string, size: number) => create(path, 0, openAcl, Buffer.alloc(size, 'x'))

type Command = (args: readonly string[], output: LongOutput) => Promise<number>

async function run(verb: Command, ...args: readonly string[]): Promise<{ code: number; lines: string[] }> {
  const lines: string[] = []
  const code = await verb(args, { line: (text) => void lines.push(text), flush: async () => {} })
  return { code, lines }
}

/** The folder of a server that wrote `/a` with ten children, and snapshots on the way. */
async function written(t: ExecutionContext, config: Partial<ServerConfig> = {}): Promise<string> {
  const dataDir = temporaryFolder(t)
  const server = await start(dataDir, { snapCount: 8, preAllocSizeInKb: 64, ...config })
  const client = await connectClient({ port: server.port })
  await client.request(createSized('/a', 3))
  for (let at = 0; at < 10; at++) {
    await client.request(createSized(`/a/${at}`, 100 * at))
    await snapshotWritten(server)
  }
  await client.request({ op: 'setData', path: '/a', data: Buffer.from('two'), version: -1 })
  await client.close()
  await server.stop()
  return dataDir
}

test('snapshot show counts subtrees and names the largest znodes, whatever the compression', async (t) => {
  for (const snapshotCompression of ['checked', 'gz', 'snappy'] as const) {
    const dataDir = await written(t, { snapshotCompression })
    const { lines } = await run(snapshotShow, dataDir, '/a', '--json', '--largest', '1')
    const { subtrees, largest } = JSON.parse(lines[0]!) as Record<string, readonly { path: string }[]>
    t.is(subtrees![0]!.path, '/a')
    t.is(largest!.length, 1)
    const znodes = (await run(snapshotShow, dataDir, '/a', '--list', '--data', 'text')).lines
    t.true(znodes.some((line) => /^\/a\/1 {2}100 bytes .*"x{100}"$/.test(line)))
    t.false(znodes.some((line) => line.startsWith('/zookeeper')))
    t.is((await run(snapshotVerify, dataDir)).code, 0)
  }
})

test('snapshot diff names each change, or the subtrees that grew', async (t) => {
  const dataDir = await written(t)
  const files = filesOf('snapshot', dataDir)
  const [first, last] = [files[0]!, files.at(-1)!]
  const { code, lines } = await run(snapshotDiff, first, last)
  t.is(code, 1)
  t.true(lines.includes('+ /a/1  100 bytes'))
  t.true((await run(snapshotDiff, last, first)).lines.includes('- /a/1  100 bytes'))
  t.deepEqual(await run(snapshotDiff, last, last), { code: 0, lines: ['the trees are the same'] })
  const grown = await run(snapshotDiff, first, last, '--znodes', '3', '--json')
  t.deepEqual(
    grown.lines.map((line) => (JSON.parse(line) as { path: string }).path),
    ['/', '/a'],
  )
})

test('snapshot diff applies the logs of a data directory, and never passes what it has not compared', async (t) => {
  const dataDir = await written(t, { snapCount: 1000 })
  const [empty] = filesOf('snapshot', dataDir) as [string]
  const { code, lines } = await run(snapshotDiff, empty, dataDir, '/a')
  t.is(code, 1)
  t.is(lines.at(-1), '11 added, 0 removed, 0 changed')
  t.is((await run(snapshotDiff, dataDir, join(dataDir, 'version-2'))).code, 0)
  await t.throwsAsync(run(snapshotDiff, dataDir, dataDir, '/b'), { message: /^neither tree has \/b;/ })
  for (const log of filesOf('log', dataDir)) rmSync(log)
  await t.throwsAsync(run(snapshotDiff, empty, dataDir), { message: /has no log .* \S+snapshot\.0 / })
})

test('FILES-32: zeros follow the last record of a closed log, and of a recovered one', async (t) => {
  const dataDir = await written(t)
  const logs = filesOf('log', dataDir)
  const recovered = join(dataDir, 'recovered')
  await run(logRecover, logs.at(-1)!, '--out', recovered)
  for (const file of [...logs, recovered])
    t.deepEqual(readFileSync(file).subarray(-12), Buffer.alloc(12), file)
})

test('verifying a data directory names the files that it leaves out', async (t) => {
  const dataDir = await written(t)
  for (const [verb, name] of [
    [logVerify, 'log.1.gz'],
    [snapshotVerify, 'snapshot.5.zst'],
  ] as const) {
    writeFileSync(join(dataDir, 'version-2', name), '')
    const remarks: string[] = []
    await verb([dataDir], { line() {}, flush: async () => {} }, { write: (text) => remarks.push(text) })
    t.true(remarks.length === 1 && remarks[0]!.includes(`${name}: not verified`), remarks.join())
  }
})

test('snapshot verify names the damaged file, and what is wrong with it', async (t) => {
  const dataDir = await written(t)
  const whole = filesOf('snapshot', dataDir).at(-1)!
  const bytes = readFileSync(whole)
  const damaged = join(dataDir, 'snapshot.5')
  for (const [change, expected] of [
    [() => bytes.subarray(0, 90), /snapshot\.5: not a valid snapshot: it ends at byte 90,/],
    [
      () => Buffer.concat([bytes.subarray(0, 60), Buffer.from([99]), bytes.subarray(61)]),
      /its checksum is \d+/,
    ],
    [() => Buffer.from('PK'.repeat(50)), /does not begin as a snapshot does|before its last checksum/],
  ] as const) {
    writeFileSync(damaged, change())
    const { code, lines } = await run(snapshotVerify, whole, damaged)
    t.is(code, 1)
    t.regex(lines[0]!, /\d+ znodes at zxid 0x.*with the right digest/)
    t.regex(lines[1]!, expected)
    await t.throwsAsync(run(snapshotShow, damaged), { message: expected })
  }
})

test('log show prints a range, a session or a subtree', async (t) => {
  const dataDir = await written(t)
  const { lines } = await run(logShow, dataDir)
  t.is(lines.length, 14)
  t.regex(lines[1]!, /^0x2 {2}\d{4}-.* session 0x\w+ cxid 1 {2}create \/a, 3 bytes$/)
  t.deepEqual((await run(logShow, dataDir, '--from', '0x3', '--to', '4')).lines, lines.slice(2, 4))
  t.deepEqual((await run(logShow, dataDir, '--path', '/a/9')).lines, [lines[11]])
  t.deepEqual((await run(logShow, dataDir, '--session', '0x77')).lines, [])
})

test('log recover leaves out a damaged record, and a server opens the rest', async (t) => {
  const dataDir = await written(t, { snapCount: 1000 })
  const log = join(dataDir, 'version-2', 'log.1')
  t.is((await run(logVerify, dataDir)).code, 0)
  const bytes = readFileSync(log)
  const broken = bytes.indexOf('/a/5')
  bytes[broken + 30]! ^= 1
  writeFileSync(log, bytes)
  const { code, lines } = await run(logVerify, log)
  t.is(code, 1)
  t.regex(lines[0]!, /log\.1: bytes \d+ to \d+ are damaged: a record whose checksum is wrong/)
  await t.throwsAsync(start(dataDir), { message: /corrupt at byte/ })
  const recovered = await run(logRecover, log)
  t.is(recovered.code, 1)
  t.deepEqual(readFileSync(log), bytes)
  t.true(recovered.lines.includes('replaced by a transaction that does nothing: 0x8'))
  await t.throwsAsync(run(logRecover, log), { message: /log\.1\.recovered exists already/ })
  copyFileSync(`${log}.recovered`, log)
  t.is((await run(logVerify, dataDir)).code, 0)
  const server = await start(dataDir)
  t.is(server.core.state.tree.get('/a')?.childCount, 9)
  t.is(server.core.state.tree.get('/a/5'), undefined)
  await server.stop()
})

test('a file or folder without such content is named', async (t) => {
  const empty = temporaryFolder(t)
  await t.throwsAsync(run(snapshotShow, join(empty, 'x')), { message: /x: there is no such file/ })
  await t.throwsAsync(run(snapshotShow, empty), { message: /no snapshot in/ })
  await t.throwsAsync(run(logShow, empty), { message: /no log in/ })
  t.false(existsSync(join(empty, 'x')))
})

test('FILES-46: a digest is not compared with a snapshot that has a later change', async (t) => {
  const validate = async (changed: bigint) => {
    const mismatches: bigint[] = []
    const mismatch = (zxid: bigint) => void mismatches.push(zxid)
    const options = {
      extendedTypes: false,
      digests: { crc32: crc32Of(nodeCompression), mismatches: 0, mismatch },
    }
    const tree = new DataTree(options)
    const { value } = tree.digest!
    const header = { clientId: 1n, cxid: 1, zxid: changed, time: 0, type: 5 }
    tree.apply({ header, txn: { op: 'setData', path: '/', data: Buffer.from('x'), version: 1 } }, () => {})
    // Apache changes the tree first, and its zxid and digest afterwards.
    tree.lastProcessedZxid = 5n
    Object.defineProperty(tree.digest, 'value', { value })
    const file = join(temporaryFolder(t), 'snapshot.5')
    writeFileSync(file, Buffer.concat([...writeSnapshot(tree, [])]))
    readSnapshot([readFileSync(file)], options, 5n)
    return [(await run(snapshotVerify, file)).code, mismatches]
  }
  t.deepEqual(await validate(5n), [1, [5n]])
  t.deepEqual(await validate(6n), [0, []])
})
