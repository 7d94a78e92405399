/** Runs `zoospec conform` in this process, for tests. */
import { conformWith } from '../../../src/cli/conform/conform-verb.js'
import type { Output } from '../../../src/cli/terminal/output.js'
import { noPaint } from '../../../src/base/text/colors.js'

/** The exit code and the report, or the error message if there is no report. */
export const runConform = (...args: string[]) => runConformUntil(undefined, ...args)

export async function runConformUntil(
  signal: AbortSignal | undefined,
  ...args: string[]
): Promise<{ code: number; text: string }> {
  let text = ''
  let beside = ''
  const output: Output = {
    write: (more) => void (text += more),
    aside: { write: (more: string) => (beside += more) },
    look: { width: 100, paint: noPaint },
  }
  const code = await conformWith(args, output, signal)
  return { code, text: text || beside }
}
