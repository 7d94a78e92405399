/** The admin server is off until it is asked for. Then its port must be free, or its address would lead to another server. */
// runner: alone
import { existsSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { main as checkConfiguration } from '../../../src/cli/configuration/configuration-command.js'
import { main as serve } from '../../../src/cli/serve/serve-command.js'
import { hasAdmin } from '../../../src/server/config/config.js'
import { readConfig } from '../../../src/server/config/read-config.js'
import { adminFor } from '../../support/admin.js'
import { temporaryFile, temporaryFolder } from '../../support/folders.js'
import { serveFor } from '../../support/server.js'
import { listenFor } from '../../support/sockets.js'
import { withSlashes } from '../../support/with-slashes.js'

test('only admin.enableServer or a port switches the admin server on', (t) => {
  const isOn = (...lines: string[]) => hasAdmin(readConfig(lines.join('\n'), 'zoo.cfg').config)
  t.false(isOn())
  t.false(isOn('admin.snapshot.enabled=false'))
  t.false(isOn('admin.serverPort=8080', 'admin.enableServer=false'))
  t.true(isOn('admin.serverPort=8080'))
  t.true(isOn('admin.enableServer=true'))
})

async function check(t: ExecutionContext, lines: readonly string[], ...flags: string[]) {
  let text = ''
  const file = temporaryFile(t, 'zoo.cfg', lines.join('\n'))
  return { code: await checkConfiguration([file, ...flags], { write: (part) => (text += part) }), text }
}

test('a key for an admin server that is off is warned about', async (t) => {
  const lines = ['dataDir=/nowhere', 'admin.serverAddress=0.0.0.0']
  t.regex((await check(t, lines)).text, /cfg:2: .* the admin server is off; add admin\.enableServer=true/)
  t.regex((await check(t, lines, '--admin-port', '8080')).text, /0 warnings, no error/)
})

test('a file needs dataDir, unless a flag gives it', async (t) => {
  const { code, text } = await check(t, ['clientPort=2181'])
  t.is(code, 1)
  t.regex(text, /dataDir is not set; expected a line such as dataDir=.*zoospec-data, or the flag --data-dir/)
  t.like(await check(t, ['clientPort=2181'], '--data-dir', temporaryFolder(t)), { code: 0 })
})

test('a server whose admin port is taken stops before it opens its data', async (t) => {
  const port = await listenFor(t, createServer())
  const dataDir = join(temporaryFolder(t), 'data')
  const flags = ['--client-port', '0', '--data-dir', dataDir, '--admin-port', String(port)]
  t.is(await serve([...flags, '--log-level', 'silent']), 1)
  t.false(existsSync(dataDir))
})

test('zoospec configuration tells the running server’s own admin port from that of another server', async (t) => {
  const { server } = await serveFor(t)
  const port = await adminFor(t, server)
  const lines = (dataDir: string) => [`dataDir=${withSlashes(dataDir)}`, `admin.serverPort=${port}`]
  t.like(await check(t, lines(server.config.dataDir)), { code: 0 })
  const { code, text } = await check(t, lines(temporaryFolder(t)))
  t.is(code, 1)
  t.regex(text, /port \d+ is in use; set admin\.serverPort to a free port, or set admin\.enableServer=false/)
})
