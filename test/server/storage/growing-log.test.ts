/** Tools read logs while a server appends to them. What arrives during the reading is no damage. */
import {
  appendFileSync,
  closeSync,
  openSync,
  readFileSync,
  truncateSync,
  writeFileSync,
  writeSync,
} from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { OpCode } from '../../../spec/vocabulary/index.js'
import { silent } from '../../../src/base/platform/logger.js'
import { logParts } from '../../../src/cli/log/log-files.js'
import { main as logVerify } from '../../../src/cli/log/verify-command.js'
import { DataTree } from '../../../src/core/tree/data-tree.js'
import { JuteWriter } from '../../../src/core/wire/index.js'
import { FileDisk } from '../../../src/server/io/disk/file-disk.js'
import { logHeader, writeRecord } from '../../../src/server/storage/log/log-format.js'
import { LogReplay } from '../../../src/server/storage/log/log-replay.js'
import { temporaryFolder } from '../../support/folders.js'

function records(...zxids: readonly bigint[]): Uint8Array {
  const writer = new JuteWriter()
  for (const zxid of zxids) {
    const header = { clientId: 1n, cxid: 0, zxid, time: 0, type: OpCode.error }
    writeRecord(writer, { header, txn: { op: 'error', err: 0 } })
  }
  return writer.take()
}

const complete = Buffer.concat([logHeader(), records(1n, 2n, 3n, 4n)])
const firstEnd = logHeader().length + records(1n).length

/** A padded log with its first bytes. `finish` writes the rest, as the server would. */
function beginLog(t: ExecutionContext, written: number) {
  const folder = temporaryFolder(t)
  const file = join(folder, 'log.1')
  writeFileSync(file, complete.subarray(0, written))
  truncateSync(file, 4096)
  const finish = (from = written) => {
    const fd = openSync(file, 'r+')
    writeSync(fd, complete, from, complete.length - from, from)
    closeSync(fd)
  }
  return { folder, file, finish }
}

function replay(folder: string, onApplied: () => void): number {
  const tree = new DataTree({ extendedTypes: false })
  const log = new LogReplay({
    disk: new FileDisk(),
    logger: silent,
    folder,
    tree,
    sessions: new Map(),
    onApplied,
  })
  log.run([{ name: 'log.1', zxid: 1n }])
  return log.count
}

test('a log that grows while it is read ends where the reader found its end, and is not truncated', (t) => {
  for (const written of [firstEnd, firstEnd + 6, firstEnd + 20]) {
    const replayed = beginLog(t, written)
    t.is(
      replay(replayed.folder, () => replayed.finish()),
      1,
    )
    t.deepEqual(readFileSync(replayed.file).subarray(0, complete.length), complete)

    const listed = beginLog(t, written)
    const kinds = []
    for (const { kind } of logParts(listed.file)) {
      kinds.push(kind)
      listed.finish()
    }
    t.deepEqual(kinds, ['transaction'])
  }
})

test('a hole stays damage although the log grows behind it', (t) => {
  const { folder, finish } = beginLog(t, firstEnd)
  t.throws(() => replay(folder, () => finish(firstEnd + records(2n).length)), { message: /corrupt at byte/ })
})

test('log verify fails an empty file, only zeros, and bytes after the padding', async (t) => {
  const verify = (file: string) => logVerify([file], { line() {}, flush: async () => {} })
  const { file } = beginLog(t, firstEnd)
  t.is(await verify(file), 0)
  appendFileSync(file, 'other bytes')
  t.is(await verify(file), 1)
  for (const size of [0, 4096]) {
    writeFileSync(file, Buffer.alloc(size))
    t.is(await verify(file), 1)
  }
})
