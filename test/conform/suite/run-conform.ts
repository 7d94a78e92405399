/** Runs `zoospec conform` in this process, for tests. */
import { conformWith } from '../../../src/cli/conform/conform-command.js'
import { kept } from '../../support/output.js'

/** The exit code and the report, or the error message if there is no report. */
export const runConform = (...args: string[]) => runConformUntil(undefined, ...args)

export async function runConformUntil(
  signal: AbortSignal | undefined,
  ...args: string[]
): Promise<{ code: number; text: string }> {
  const output = kept()
  const code = await conformWith(args, output, signal)
  // On a busy machine, lines of progress precede the message.
  return { code, text: output.text() || output.said().replaceAll(/^\d+ of \d+ cases played.*\n/gm, '') }
}
