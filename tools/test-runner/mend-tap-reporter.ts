/**
 * The TAP reporter of ava 7 crashes at a timeout, at `process.exit` and at an error without a stack, before it names the tests. It
 * also keeps only one line of a stack. ava has no hook for reporters, so `ava.config.js` mends this one in place.
 */
interface ReportedError {
  readonly type?: string
  readonly message?: string
  readonly stack?: string
  readonly originalError?: Error
}

type Write = (event: { readonly err?: ReportedError | undefined }, more: unknown) => void

export async function mendTapReporter(): Promise<void> {
  const module = new URL('../lib/reporters/tap.js', import.meta.resolve('ava'))
  const { prototype } = (await import(module.href)).default as {
    prototype: Record<'writeTest' | 'writeCrash', Write>
  }
  for (const method of ['writeTest', 'writeCrash'] as const) {
    const write = prototype[method]
    prototype[method] = function (event, more) {
      write.call(this, { ...event, err: event.err && printable(event.err) }, more)
    }
  }
}

function printable(error: ReportedError): object {
  if (error.type === 'unknown') return error
  const { message = '' } = error.originalError ?? error
  const { stack = '' } = error
  const frames = stack.split('\n').filter((line) => /^\s+at /.test(line) && !/node_modules|node:/.test(line))
  // The reporter prints a plain object as it is.
  return { name: 'Error', ...error, stack, originalError: { message, stack, trace: frames.join('\n') } }
}
