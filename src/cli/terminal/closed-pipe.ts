/** Ends the command when the reader of its output has left, as in `zoospec check | head`. An unfinished run never exits with 0. */
import { allowExit } from './early-exit.js'

/** The code of a process that SIGPIPE has ended. */
const brokenPipe = 141
/** Milliseconds in which a command that has printed its result can still return its own exit code. */
const grace = 1000

export function exitWhenUnread(error: NodeJS.ErrnoException): void {
  if (error.code !== 'EPIPE') throw error
  setTimeout(() => process.exit(process.exitCode ?? brokenPipe), grace).unref()
}

/** For a command that only prints, a reader that has read enough is a success. */
export function succeedWhenUnread(): void {
  process.stdout.once('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') return
    allowExit()
    process.exit(0)
  })
}
