/**
 * Ends the process of a stopped server without waiting for the name service. A look-up can't be cancelled, and even
 * `process.exit` joins its thread. Only the C library's `_exit` doesn't, so this needs the optional package koffi.
 */

/** Milliseconds in which the process normally ends by itself. */
const graceMs = 500

export function abandonLookups(): void {
  const isLookup = (resource: string) => /^Get(Addr|Name)Info/.test(resource)
  setTimeout(() => {
    // Without `_exit`, the process ends when the resolver gives up.
    if (process.getActiveResourcesInfo().some(isLookup)) exitAtOnce().catch(() => {})
  }, graceMs).unref()
}

async function exitAtOnce(): Promise<void> {
  const { default: koffi } = await import('koffi')
  const exit = koffi.load(null).func('void _exit(int)')
  // The earlier listeners flush the log.
  process.once('exit', (code) => void exit(code))
  process.exit()
}
