/** The embedded server obeys each key of `config`, or rejects it. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { freePort } from '../../../src/base/io/free-ports.js'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { temporaryFolder } from '../../support/folders.js'

test('clientPort, clientPortAddress and dataDir do the same as their options', async (t) => {
  const [port, dataDir] = [await freePort(), temporaryFolder(t)]
  const server = await startServer({
    port,
    config: { clientPort: port, 'zookeeper.clientPortAddress': 'localhost', dataDir },
  })
  await server.stop()
  t.like(server, { address: `localhost:${port}`, dataDir })
  t.true(existsSync(join(dataDir, 'version-2')))
  const again = await startServer({ config: { clientPort: port, 'admin.enableServer': false } })
  await again.stop()
  t.is(again.port, port)
})

test('a key that contradicts its option, or has no effect here, is rejected by name', async (t) => {
  for (const options of [
    { port: 0, config: { clientPort: 2181 } },
    { host: '127.0.0.1', config: { clientPortAddress: '127.0.0.2' } },
    { dataDir: 'one', config: { dataDir: 'other' } },
    { config: { 'admin.serverPort': 8080 } },
  ])
    await t.throwsAsync(startServer(options), {
      name: 'ConfigError',
      message: new RegExp(Object.keys(options.config)[0]!),
    })
})
