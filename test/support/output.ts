/** Runs commands in this process, and keeps what they print. */
import { noPaint } from '../../src/base/text/colors.js'
import type { Output } from '../../src/cli/terminal/output.js'

/** An output that keeps the result as `text`, remarks as `said`, and both in their order as `all`. */
export function kept(): Output & Readonly<Record<'text' | 'said' | 'all', () => string>> {
  const text: string[] = []
  const said: string[] = []
  const all: string[] = []
  const writeTo = (stream: string[]) => (part: string) => {
    stream.push(part)
    all.push(part)
  }
  return {
    write: writeTo(text),
    aside: { write: writeTo(said) },
    look: { width: 100, paint: noPaint },
    text: () => text.join(''),
    said: () => said.join(''),
    all: () => all.join(''),
  }
}

/** The exit code of a command, and what it printed. */
export async function runCliCommand(
  verb: (output: Output) => Promise<number>,
  stream: 'text' | 'all' = 'text',
): Promise<{ code: number; text: string }> {
  const output = kept()
  return { code: await verb(output), text: output[stream]() }
}
