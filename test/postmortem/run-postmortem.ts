/** Runs `zoospec postmortem` in this process. */
import { postmortemVerb } from '../../src/cli/postmortem/postmortem-verb.js'
import type { Report } from '../../src/postmortem/report.js'
import { noPaint } from '../../src/base/text/colors.js'

export async function run(...args: readonly string[]): Promise<{ code: number; text: string }> {
  let text = ''
  const output = {
    write: (more: string) => void (text += more),
    aside: { write: () => true },
    look: { width: 100, paint: noPaint },
  }
  return { code: await postmortemVerb(args, output), text }
}

/** Its zxids are text. */
export const reportOf = async (...args: readonly string[]): Promise<Report> =>
  JSON.parse((await run(...args, '--json')).text) as Report
