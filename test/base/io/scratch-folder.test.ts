/** Embedded servers leave no files. */
// runner: alone
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import test from 'ava'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { onPosix } from '../../support/skips.js'

const ends = ['exit', 'SIGINT', 'SIGTERM'] as const
const listeners = () => ends.map((end) => process.listenerCount(end))

test('servers that run one after another, or together, listen once for the exit, and for no signal', async (t) => {
  const before = listeners()
  const one = await startServer()
  const during = listeners()
  t.deepEqual(during, [before[0]! + 1, ...before.slice(1)])
  const other = await startServer()
  t.deepEqual(listeners(), during)
  await one.stop()
  t.deepEqual(listeners(), during)
  await other.stop()
  t.deepEqual(listeners(), before)
  t.false(existsSync(one.dataDir))
})

for (const signal of ['SIGINT', 'SIGTERM'] as const)
  onPosix(test)(`a process that ${signal} ends leaves no folder, and reports the signal`, async (t) => {
    const module = new URL('../../../src/base/io/scratch-folder.js', import.meta.url).href
    const program = `const { ScratchFolder } = await import('${module}')
      console.log(new ScratchFolder('ended').path)
      setInterval(() => {}, 1000)`
    const child = spawn(process.execPath, ['--input-type=module', '-e', program])
    const [path] = (await once(child.stdout, 'data')) as [Buffer]
    const folder = path.toString().trim()
    t.true(existsSync(folder))
    child.kill(signal)
    t.deepEqual(await once(child, 'exit'), [null, signal])
    t.false(existsSync(folder))
  })
