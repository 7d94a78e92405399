/**
 * Loaded by ava before each test file. Records the time of each file for `npm test`, and ends the
 * process, also if it still runs half a minute after its tests: a failed test can leave a server open.
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import { relative, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import test, { registerCompletionHandler } from 'ava'

const exitWaitMs = 30_000
registerCompletionHandler(() => {
  // Node loops forever at its end if it can't close a socket (src/base/io/reset-socket.ts), and ava would wait for it.
  process.once('beforeExit', () => process.exit())
  setTimeout(() => {
    process.stderr.write(`${test.meta.file} left something open, and is ended\n`)
    process.exit()
  }, exitWaitMs).unref()
})

/** Milliseconds of the processor and of the clock, by test file. */
const spent = new Map<string, readonly [used: number, lasted: number]>()
const ownFile = relative('dist', fileURLToPath(test.meta.file)).replaceAll(sep, '/').replace(/js$/, 'ts')
let turn = { file: ownFile, used: 0, now: 0 }

/** From now on, the process works for this file. */
export function chargeTo(file: string): void {
  // The start of a shared process counts for its first file.
  const last = turn.file.startsWith('test/') ? turn.file : file
  const { user, system } = process.cpuUsage()
  const next = { file, used: (user + system) / 1000 + timeOfChildren(), now: process.uptime() * 1000 }
  const [used, lasted] = spent.get(last) ?? [0, 0]
  spent.set(last, [used + next.used - turn.used, lasted + next.now - turn.now])
  turn = next
  // So `ps` and `top` show which file is busy.
  process.title = file
}

process.title = ownFile

const times = process.env['ZOOSPEC_TEST_TIMES']
// A run of ava within this file is part of its time already.
delete process.env['ZOOSPEC_TEST_TIMES']
if (times !== undefined) {
  process.on('exit', () => {
    chargeTo(turn.file)
    const lines = [...spent].map(
      ([file, [used, lasted]]) => `${Math.round(used)}\t${file}\t${Math.round(lasted)}\n`,
    )
    appendFileSync(times, lines.join(''))
  })
}

/** Processor time of ended child processes in milliseconds, as Linux reports it: fields 16 and 17, in hundredths of a second. */
function timeOfChildren(): number {
  if (!existsSync('/proc/self/stat')) return 0
  const [, fields = ''] = readFileSync('/proc/self/stat', 'utf8').split(') ')
  const [user, system] = fields.split(' ').slice(13)
  return 10 * (Number(user) + Number(system))
}
