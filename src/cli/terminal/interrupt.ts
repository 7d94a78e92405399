/** Ctrl-C: the first one asks a command to stop and report its progress, the second ends the process. */
import { once } from 'node:events'

type Signal = 'SIGINT' | 'SIGTERM'

/** @param signals those that interrupt; batch systems end a job with SIGTERM */
export async function untilInterrupted(
  run: (signal: AbortSignal) => Promise<number>,
  signals: readonly Signal[] = ['SIGINT'],
): Promise<number> {
  const stop = new AbortController()
  // The listener stays after the first Ctrl-C: without one, others would end the process (src/base/io/scratch-folder.ts).
  const interrupt = () => (stop.signal.aborted ? process.exit(130) : stop.abort())
  for (const signal of signals) process.on(signal, interrupt)
  try {
    return await run(stop.signal)
  } finally {
    for (const signal of signals) process.off(signal, interrupt)
  }
}

export async function whenAborted(signal: AbortSignal): Promise<undefined> {
  if (!signal.aborted) await once(signal, 'abort')
}
