/** A server works without its admin server, and says how to get one. */
import { createServer } from 'node:net'
import test from 'ava'
import { openAdmin } from '../../../src/server/io/admin/open-admin.js'
import { logMessagesTo } from '../../support/loggers.js'
import { serveFor } from '../../support/server.js'
import { listenFor } from '../../support/sockets.js'

test('a port that another program has is warned about with its key', async (t) => {
  const port = await listenFor(t, createServer())
  const { server } = await serveFor(t)
  const warnings: string[] = []
  const logger = logMessagesTo(warnings, 'warn')
  t.is(await openAdmin(server, { ...server.config, adminPort: port }, logger, null), undefined)
  t.deepEqual(warnings, [
    `the admin server is off: port ${port} is in use; set admin.serverPort to a free port, or admin.enableServer=false`,
  ])
})
