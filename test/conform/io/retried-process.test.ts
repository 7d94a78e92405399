/** A server's complaint about a busy port excuses only a failed start. */
import test, { type ExecutionContext } from 'ava'
import { RetriedProcess } from '../../../src/conform/io/retried-process.js'
import { temporaryFolder } from '../../support/folders.js'
import { onPosix } from '../../support/skips.js'
import { waitFor } from '../../support/until.js'

/** Whether a server that prints a message and exits is started again. */
async function isRetried(
  t: ExecutionContext,
  message: string,
  { hasAnswered = false } = {},
): Promise<boolean> {
  const command = `echo started; echo ${message}; sleep 0.2; exit 1`
  const server = new RetriedProcess({ command, folder: temporaryFolder(t), settings: [], clientPort: 0 }, [])
  const hasRestarted = () => server.output.split('started').length > 2
  server.start()
  if (hasAnswered) server.noteAnswer()
  await waitFor(() => hasRestarted() || !server.isRunning)
  await server.kill()
  return hasRestarted()
}

onPosix(test)('a start that fails over a busy port is retried', async (t) => {
  t.true(await isRetried(t, 'EADDRINUSE'))
})

onPosix(test)('a start that fails otherwise is not retried', async (t) => {
  t.false(await isRetried(t, 'ENOENT'))
})

onPosix(test)("a server that has answered can't blame its exit on a port", async (t) => {
  t.false(await isRetried(t, 'EADDRINUSE', { hasAnswered: true }))
})
