/** A user's variant or model runs in this process. If it ends the process before the command has a result, the exit code is 2. */

/** Node's code for a process whose top-level await never settles. */
const unsettled = 13

function failEarlyExit(code: number): void {
  if (code !== 0 && code !== unsettled) return
  process.stderr.write(
    'the command ended without a result; a variant or model may have called process.exit, or awaits a promise that never settles\n',
  )
  process.exitCode = 2
}

export const forbidExit = (): void => void process.on('exit', failEarlyExit)

export const allowExit = (): void => void process.off('exit', failEarlyExit)
