/** The first lines of the log have every port, and the last one has the reason of a failure. */
import test from 'ava'
import type { Logger } from '../../src/base/platform/logger.js'
import type { WritableFile } from '../../src/server/storage/disk.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { FileDisk } from '../../src/server/io/disk/file-disk.js'
import { outsideOf } from '../../src/server/io/server.js'
import { Server } from '../../src/server/server.js'
import { ChangingMembers } from '../support/changing-members.js'
import { temporaryFolder } from '../support/folders.js'
import { type LogLine, logLinesTo } from '../support/loggers.js'
import { secured } from '../support/secured-server.js'
import { configOf, create, run } from './keys/keyed-server.js'

/** Its files can't grow once it is full. */
class FullDisk extends FileDisk {
  isFull = false

  override create(path: string): WritableFile {
    const file = super.create(path)
    return {
      append: (bytes) => {
        if (this.isFull) throw new Error('ENOSPC: no space left on device, write')
        file.append(bytes)
      },
      resize: (size) => file.resize(size),
      fsync: (done) => file.fsync(done),
      close: () => file.close(),
    }
  }
}

function recorded(): { readonly lines: LogLine[]; readonly logger: Logger } {
  const lines: LogLine[] = []
  return { lines, logger: logLinesTo(lines) }
}

test('a full disk stops the server, and the last line of the log says so', async (t) => {
  const disk = new FullDisk()
  Object.assign(disk, { background: undefined })
  const { lines, logger } = recorded()
  const config = { ...configOf(['preAllocSize=64']), dataDir: temporaryFolder(t), clientPort: 0 }
  const server = new Server({ ...outsideOf(config), disk }, { config, logger })
  await server.start()
  const client = await connectClient({ port: server.port })
  disk.isFull = true
  await t.throwsAsync(client.request(create('/a')))
  await t.throwsAsync(server.stopped, { message: /ENOSPC/ })
  const last = lines.at(-1)!
  t.is(last.level, 'error')
  t.regex(
    last.message,
    /^the server has stopped: .*ENOSPC: no space left on device.* Free or repair the disk/,
  )
})

test('a server names the ports that it has when it serves', async (t) => {
  const { server, lines } = await run(t, secured)
  const { port, securePort } = server
  const serving = lines.find(({ message }) => message === 'serving')!
  t.like(serving.fields, { port, securePort })
})

test('a server without a port for plain text names only the one for TLS', async (t) => {
  const { lines, logger } = recorded()
  const config = { ...configOf(secured), dataDir: temporaryFolder(t), clientPort: null }
  const server = new Server(outsideOf(config), { config, logger })
  await server.start()
  t.teardown(() => server.kill())
  const { fields } = lines.find(({ message }) => message === 'serving')!
  t.is(fields['securePort'], server.securePort)
  t.false('port' in fields)
})

test('a member of an ensemble names its ports for other servers, too', async (t) => {
  const { lines, logger } = recorded()
  const members = new ChangingMembers(1, {}, () => logger)
  members.start([1])
  await members.until('it leads', () => members.server(1).mode === 'leading')
  const { fields } = lines.find(({ message }) => message === 'member starts')!
  t.deepEqual([fields['quorumPorts'], fields['electionPorts']], [[2888], [3888]])
})
