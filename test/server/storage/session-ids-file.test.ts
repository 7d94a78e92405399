/** Session ids never repeat across restarts, also when the clock is set back. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { startServer } from '../../../src/server/io/server.js'
import { temporaryFolder } from '../../support/folders.js'

test('SESSION-11, SESSION-12: after a restart with a clock that was set back, no id of an ended session is generated', async (t) => {
  const dataDir = temporaryFolder(t)
  const given: bigint[] = []
  for (const now of [1_700_000_000_000, 1_700_000_000_000 - 30_000, 1_700_000_000_000]) {
    const server = await startServer({ port: 0, dataDir, now: () => now })
    const clients = [await connectClient({ port: server.port }), await connectClient({ port: server.port })]
    given.push(...clients.map(({ sessionId }) => sessionId))
    // All of them have ended: no snapshot has their ids.
    for (const client of clients) await client.close()
    await server.stop()
  }
  t.is(new Set(given).size, 6, given.map((id) => id.toString(16)).join())
  const file = join(dataDir, 'version-2', 'sessionIds')
  writeFileSync(file, 'yesterday')
  const { message } = (await t.throwsAsync(startServer({ port: 0, dataDir })))!
  t.regex(message, /sessionIds: expected milliseconds since 1970, found "yesterday"/)
})
