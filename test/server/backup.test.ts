/** Backup and restoration of a standalone server while clients use it. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { ErrorCode, type Request } from '../../spec/vocabulary/index.js'
import { logParts } from '../../src/cli/log/log-files.js'
import { main as snapshotDiff } from '../../src/cli/snapshot/diff-command.js'
import { verifySnapshot } from '../../src/cli/snapshot/verify-snapshot.js'
import type { Client } from '../../src/client/recording-client.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import type { BackupError } from '../../src/server/backup/backup.js'
import { digestOf } from '../../src/core/tree/digest/sum.js'
import { filesOf, start } from '../support/data-directory.js'
import { temporaryFolder } from '../support/folders.js'
import { createWithData, exists } from '../support/requests.js'

const errOf = async (client: Client, request: Request) => (await client.request(request)).err

/** Writes until it is told to stop. */
async function load(client: Client, isOver: () => boolean): Promise<void> {
  for (let at = 0; !isOver(); at++) {
    const path = `/n${at % 3000}`
    await Promise.all([
      client.request({ op: 'setData', path, data: Buffer.from(`${at}`), version: -1 }),
      client.request({ op: 'delete', path: `/n${(at * 7) % 3000}`, version: -1 }),
      client.request(createWithData(`/n${(at * 5) % 3000}`)),
    ])
  }
}

async function* bytesOf(...chunks: readonly Uint8Array[]): AsyncGenerator<Uint8Array> {
  yield* chunks
}

test('SERVICE-72: a snapshot taken under load is the tree after one transaction', async (t) => {
  const dataDir = temporaryFolder(t)
  const server = await start(dataDir)
  const client = await connectClient({ port: server.port })
  await Promise.all(Array.from({ length: 3000 }, (_, at) => client.request(createWithData(`/n${at}`))))
  let isOver = false
  const loading = load(client, () => isOver)
  const taken = [await server.backup.snapshot()]
  // On a slow disk, none of the load's writes need commit between the two.
  await client.request(createWithData('/between'))
  taken.push(await server.backup.snapshot())
  isOver = true
  await loading
  await client.close()
  await server.stop()
  const digests = new Map<bigint, bigint>()
  for (const log of filesOf('log', dataDir))
    for (const part of logParts(log))
      if (part.kind === 'transaction')
        digests.set(part.transaction.header.zxid, digestOf(part.transaction.digest!))
  t.true(taken[1]!.zxid > taken[0]!.zxid)
  for (const { zxid, file, bytes } of taken) {
    const { problems, isDigestCompared, scanned } = await verifySnapshot(file)
    t.deepEqual(problems, [])
    t.true(isDigestCompared)
    t.is(scanned.trailer.digest?.digest, digests.get(zxid))
    t.is(readFileSync(file).length, bytes)
  }
})

test('SERVICE-73, SERVICE-74: a restored tree replaces all, sessions end, and later writes survive a restart', async (t) => {
  const dataDir = temporaryFolder(t)
  let server = await start(dataDir)
  const client = await connectClient({ port: server.port })
  await client.request(createWithData('/kept'))
  await client.request(createWithData('/ephemeral', 1))
  const { file, zxid } = await server.backup.snapshot()
  const backup = readFileSync(file)
  await client.request(createWithData('/later'))
  await client.request({ op: 'setData', path: '/kept', data: null, version: -1 })
  const { sessionId } = client
  const tree = await server.backup.restore(bytesOf(backup.subarray(0, 50), backup.subarray(50)))
  t.true(tree.zxid > zxid)
  // SERVICE-74: its session has ended, whether or not the snapshot had it.
  const again = await connectClient({ port: server.port, sessionId, passwd: client.passwd })
  t.is(again.sessionId, 0n)
  const other = await connectClient({ port: server.port, lastZxidSeen: tree.zxid - 1n })
  t.is(await errOf(other, exists('/kept')), ErrorCode.Ok)
  t.is(await errOf(other, exists('/later')), ErrorCode.NoNode)
  t.is(await errOf(other, exists('/ephemeral')), ErrorCode.NoNode)
  t.is(await errOf(other, createWithData('/after')), ErrorCode.Ok)
  await other.close()
  await server.stop()
  // SERVICE-73: nothing of the earlier history is read again, and it is kept.
  t.true(readdirSync(join(dataDir, 'version-2')).includes(`replaced.${tree.zxid.toString(16)}`))
  server = await start(dataDir)
  t.deepEqual(server.core.state.tree.childNames(server.core.state.tree.get('/')!).sort(), [
    'after',
    'kept',
    'zookeeper',
  ])
  t.is(server.core.state.tree.get('/kept')?.data?.toString(), '/kept')
  t.is(server.core.state.tree.digest?.mismatches, 0)
  const next = await server.backup.snapshot()
  const lines: string[] = []
  await snapshotDiff([file.replace('version-2', `version-2/replaced.${tree.zxid.toString(16)}`), next.file], {
    line: (line) => void lines.push(line),
    flush: async () => {},
  })
  t.deepEqual(lines.slice(1), [
    '+ /after  6 bytes',
    '- /ephemeral  10 bytes',
    '1 added, 1 removed, 1 changed',
  ])
  await server.stop()
})

test('SERVICE-73, RESTORATION-11: an incomplete snapshot changes nothing', async (t) => {
  const dataDir = temporaryFolder(t)
  const server = await start(dataDir)
  const client = await connectClient({ port: server.port })
  await client.request(createWithData('/kept'))
  const { file } = await server.backup.snapshot()
  const backup = readFileSync(file)
  for (const bytes of [backup.subarray(0, -40), Buffer.from('hello'), Buffer.alloc(0)]) {
    const error = await t.throwsAsync<BackupError>(server.backup.restore(bytesOf(bytes)))
    t.is(error.problem, 'invalid')
    t.regex(error.message, /snapshot: it /)
  }
  const both = [server.backup.restore(bytesOf(backup)), server.backup.restore(bytesOf(backup))]
  const [, second] = await Promise.allSettled(both)
  t.is((second as PromiseRejectedResult).reason.problem, 'busy')
  t.deepEqual(
    readdirSync(join(dataDir, 'version-2')).filter((name) => name.startsWith('tmp.')),
    [],
  )
  await server.stop()
})
