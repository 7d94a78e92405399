/** Runs `zoospec conform client`. */
import { conformClientWith } from '../../../src/cli/conform-client/conform-client-verb.js'
import { noPaint } from '../../../src/base/text/colors.js'

/** Its exit code, and all that it printed. */
export async function conformClient(
  command: string,
  ...flags: string[]
): Promise<{ code: number; text: string }> {
  let text = ''
  const write = (more: string): void => void (text += more)
  const look = { width: 100, paint: noPaint }
  const code = await conformClientWith(['--launch', command, ...flags], { write, aside: { write }, look })
  return { code, text }
}
