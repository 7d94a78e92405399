/** The probes of a standalone server whose fsync doesn't return. */
// runner: large, alone
import test from 'ava'
import { main } from '../../src/cli/status/status-command.js'
import { serverCommands } from '../../src/server/admin/server-commands.js'
import type { ServedCommand } from '../../src/server/admin/command.js'
import { ThreadedDisk } from '../../src/server/io/disk/threaded-disk.js'
import { eventually } from '../support/until.js'
import { create, run, say } from './keys/keyed-server.js'

let disk = Promise.resolve()
const createFile = Reflect.get(ThreadedDisk.prototype, 'create')
ThreadedDisk.prototype.create = function (path) {
  const file = createFile.call(this, path)
  const sync = file.fsync.bind(file)
  file.fsync = (done) => void disk.then(() => sync(done))
  return file
}

test('status fails while the disk is stuck, and the probes for liveness succeed', async (t) => {
  const { server, client, lines } = await run(t, [
    'tickTime=500',
    'minSessionTimeout=60000',
    'maxSessionTimeout=60000',
    '4lw.commands.whitelist=*',
  ])
  const status = async (...flags: string[]) => {
    let printed = ''
    const output = { write: (text: string) => (printed += text) }
    return `${await main([String(server.port), ...flags], output, output, {})} ${printed}`
  }
  let release!: () => void
  disk = new Promise((resolve) => (release = resolve))
  const written = client.request(create('/a'))
  t.true(await eventually(() => lines.some(({ message }) => message.startsWith('the disk is stuck'))))
  t.regex(await status(), /^1 the disk is stuck: an fsync has not returned for \d+ ms\n$/)
  t.regex(await status('--alive'), /^0 /)
  t.is(await say(server.port, 'ruok'), 'imok')
  const srvr = serverCommands.find(({ names }) => names.includes('srvr')) as ServedCommand
  t.regex(
    srvr.run(server.core.context.parts.inspection, undefined as never, new Map())['error'] as string,
    /not currently serving requests: the disk/,
  )
  release()
  await written
  t.is(await status(), '0 standalone\n')
})
