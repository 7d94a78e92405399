/**
 * Loaded by ava before each test file. Records the time of the file's process for `npm test`, and ends the
 * process, also if it still runs half a minute after its tests: a failed test can leave a server open.
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import { relative, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import test, { registerCompletionHandler } from 'ava'

// So `ps` and `top` show which file is busy.
process.title = relative('dist/test', fileURLToPath(test.meta.file))

const patience = 30_000
registerCompletionHandler(() => {
  // Node loops forever at its end if it can't close a socket (src/base/io/reset-socket.ts), and ava would wait for it.
  process.once('beforeExit', () => process.exit())
  setTimeout(() => {
    process.stderr.write(`${test.meta.file} left something open, and is ended\n`)
    process.exit()
  }, patience).unref()
})

const times = process.env['ZOOSPEC_TEST_TIMES']
if (times !== undefined) {
  process.on('exit', () => {
    const { user, system } = process.cpuUsage()
    const milliseconds = Math.round((user + system) / 1000) + timeOfChildren()
    const file = relative('', fileURLToPath(test.meta.file)).replaceAll(sep, '/')
    appendFileSync(times, `${milliseconds}\t${file}\t${Math.round(performance.now())}\n`)
  })
}

/** Processor time of ended child processes in milliseconds, as Linux reports it: fields 16 and 17, in hundredths of a second. */
function timeOfChildren(): number {
  if (!existsSync('/proc/self/stat')) return 0
  const [, fields = ''] = readFileSync('/proc/self/stat', 'utf8').split(') ')
  const [user, system] = fields.split(' ').slice(13)
  return 10 * (Number(user) + Number(system))
}
