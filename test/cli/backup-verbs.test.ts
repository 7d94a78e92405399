/** `zoospec backup` and `zoospec restore`, on a running server and on the folder of a stopped one. */
import { join } from 'node:path'
import test from 'ava'
import { ErrorCode } from '../../spec/vocabulary/index.js'
import { backup } from '../../src/cli/backup/backup-verb.js'
import { restore } from '../../src/cli/backup/restore-verb.js'
import { silent } from '../../src/base/platform/logger.js'
import { openAdmin } from '../../src/server/io/admin/open-admin.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { start } from '../support/data-directory.js'
import { temporaryFolder } from '../support/folders.js'
import { create } from '../support/requests.js'

test.serial('a backup goes from a running server to a new folder, and back to the server', async (t) => {
  const [dataDir, folder] = [temporaryFolder(t), temporaryFolder(t)]
  const server = await start(dataDir, { adminPort: 0, adminRateIntervalMs: 0 })
  const admin = await openAdmin(server, server.config, silent, null)
  const address = `127.0.0.1:${admin!.port}`
  const client = await connectClient({ port: server.port })
  await client.request(create('/kept'))
  const file = join(folder, 'a.bak')
  const lines: string[] = []
  const output = { write: (text: string) => void lines.push(text) }
  t.is(await backup([address, '--out', file], output), 0)
  await t.throwsAsync(backup([address, '--out', file]), { message: /a\.bak exists already/ })
  await client.request(create('/later'))
  await t.throwsAsync(restore([file, dataDir]), { message: /another server uses this folder/ })
  t.is(await restore([file, address], output), 0)
  const next = await connectClient({ port: server.port })
  t.is((await next.request({ op: 'exists', path: '/later', watch: false })).err, ErrorCode.NoNode)
  await next.close()
  await admin!.close()
  // Its port is this test's own, and closed.
  await t.throwsAsync(backup([address, '--out', join(folder, 'b.bak')]), { message: /does not answer/ })
  await server.stop()

  const copy = join(folder, 'new')
  t.is(await restore([file, copy, '--new'], output), 0)
  t.is(await backup([dataDir, '--out', join(folder, 'c.bak')], output), 0)
  t.is(lines.length, 4)
  t.regex(
    lines.join(''),
    /a\.bak: 5 znodes at zxid 0x\d+\nrestored 5 znodes .*\nrestored 5 znodes; the server starts/,
  )
  const restored = await start(copy)
  t.deepEqual(restored.core.state.tree.childNames(restored.core.state.tree.get('/')!).sort(), [
    'kept',
    'zookeeper',
  ])
  await restored.stop()
})
