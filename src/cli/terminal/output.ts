/** The output interface of subcommands, which tests can replace, and its implementation for the terminal: width, colours and progress line. */
import { paintFor, type Look } from '../../base/text/colors.js'
import type { ProgressSink } from '../../check/report/progress-line.js'

export interface Output {
  /** The result. */
  write(text: string): void
  /** Progress and remarks, on standard error. */
  readonly aside: ProgressSink
  readonly look: Look
}

/** This process's output. */
export function terminal(): Output {
  return {
    write: (text) => void process.stdout.write(text),
    aside: process.stderr,
    look: {
      width: Math.max(40, Math.min(process.stdout.columns ?? 100, 160)),
      paint: paintFor(process.stdout, process.env),
    },
  }
}

/** Overwrites the progress line; does nothing if the output is not a terminal. */
export function progress({ aside }: Pick<Output, 'aside'>, text: string): void {
  if (aside.isTTY === true) aside.write(`\r\u001b[2K${text}`)
}

export interface LongOutput {
  line(text: string): void
  /** Writes the lines so far, and waits until the reader can take more. */
  flush(): Promise<void>
}

/** Writes output of any length at the speed of its reader, so that it doesn't pile up in memory. */
export function standardOutput(): LongOutput {
  let lines: string[] = []
  return {
    line: (text) => void lines.push(text),
    async flush() {
      if (lines.length === 0) return
      const text = `${lines.join('\n')}\n`
      lines = []
      // A failed write calls back too, and `closed-pipe.ts` handles its error.
      await new Promise((resolve) => process.stdout.write(text, resolve))
    },
  }
}
