/** Only one server can use a data directory, and a dead one leaves no lock. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { FileDisk } from '../../../src/server/io/disk/file-disk.js'
import { cliPath } from '../../support/cli.js'
import { create, pathsOf, refused, start } from '../../support/data-directory.js'
import { temporaryFolder } from '../../support/folders.js'

const sockets = (dataDir: string) =>
  readdirSync(join(dataDir, 'version-2')).filter((name) => name.endsWith('.lock'))

test('a second server on a data directory is rejected, and the first continues', async (t) => {
  const dataDir = temporaryFolder(t)
  const first = await start(dataDir)
  t.teardown(() => first.kill())
  await create(first, ['a'])
  const message = await refused(t, dataDir)
  t.regex(message, /another server uses .*: process \d+, .*Stop it first, or choose another dataDir/)
  await create(first, ['b'])
  await first.stop()
  t.deepEqual(sockets(dataDir), [])
  const next = await start(dataDir)
  t.deepEqual(pathsOf(next), ['/a', '/b'])
  await next.stop()
})

test('a second server is refused that shares only the logs', async (t) => {
  const dataLogDir = temporaryFolder(t)
  const first = await start(temporaryFolder(t), { dataLogDir })
  t.teardown(() => first.kill())
  const other = temporaryFolder(t)
  await refused(t, other, { dataLogDir })
  t.deepEqual(sockets(other), [])
  await first.stop()
  await (await start(other, { dataLogDir })).stop()
})

test('a server that was killed leaves no lock: the next one starts, and clears away its socket', async (t) => {
  const dataDir = temporaryFolder(t)
  const args = ['serve', '--data-dir', dataDir, '--client-port', '0']
  const child = spawn(process.execPath, [cliPath, ...args])
  t.teardown(() => void child.kill('SIGKILL'))
  let output = ''
  child.stdout.on('data', (bytes: Buffer) => (output += bytes.toString()))
  while (!output.includes('"msg":"serving"')) await once(child.stdout, 'data')
  t.regex(await refused(t, dataDir), new RegExp(`process ${child.pid!},`))
  child.kill('SIGKILL')
  await once(child, 'close')
  t.is(sockets(dataDir).length, 1)
  const next = await start(dataDir)
  t.is(sockets(dataDir).length, 1)
  await next.kill()
  t.deepEqual(sockets(dataDir), [])
})

test('at most one of the servers that start at once on a folder locks it', async (t) => {
  const disk = new FileDisk()
  for (let round = 0; round < 20; round++) {
    const folder = temporaryFolder(t)
    const claims = await Promise.all(Array.from({ length: 4 }, () => disk.lock(folder)))
    const held = claims.flatMap((claim) => (claim.kind === 'held' ? [claim] : []))
    t.true(held.length <= 1)
    for (const claim of held) claim.unlock()
  }
})

test('a folder whose path is longer than a socket may have is locked too', async (t) => {
  const dataDir = join(temporaryFolder(t), 'deep'.repeat(40))
  mkdirSync(dataDir, { recursive: true })
  const first = await start(dataDir)
  t.teardown(() => first.kill())
  t.regex(await refused(t, dataDir), /another server uses/)
  await first.stop()
  await (await start(dataDir)).stop()
})
