/** A server whose folder is missing doesn't start, and stops no other server. */
import { rmSync } from 'node:fs'
import test from 'ava'
import { ServerProcess } from '../../../src/base/io/server-process.js'
import { newFolder } from '../../support/folders.js'

test('a server that can’t be started reports the reason, and can be killed', async (t) => {
  const folder = newFolder()
  const server = new ServerProcess({ command: 'true', folder, settings: [], clientPort: 2181 })
  rmSync(folder, { recursive: true })
  server.start()
  await server.kill()
  t.false(server.isRunning)
  t.regex(server.output, /ENOENT/)
})
