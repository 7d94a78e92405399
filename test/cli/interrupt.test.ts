/** Ctrl-C while a command has temporary folders, as with a server that it started: it still reports its progress. */
// runner: computes, alone
import { existsSync } from 'node:fs'
import { once } from 'node:events'
import test from 'ava'
import { untilInterrupted } from '../../src/cli/terminal/interrupt.js'
import { ScratchFolder } from '../../src/base/io/scratch-folder.js'

test('the first Ctrl-C leaves the process to the verb, and its folders to those who have them', async (t) => {
  const ending = untilInterrupted(async (signal) => {
    const folder = new ScratchFolder('interrupt')
    await once(signal, 'abort')
    const isThere = existsSync(folder.path)
    folder.remove()
    return isThere ? 2 : 1
  })
  process.emit('SIGINT', 'SIGINT')
  t.is(await ending, 2)
  t.is(process.listenerCount('SIGINT'), 0)
})
