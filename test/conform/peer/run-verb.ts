/** Runs `zoospec conform peer` on servers of this build. */
import { fileURLToPath } from 'node:url'
import { conformPeerWith } from '../../../src/cli/conform-peer/conform-peer-verb.js'
import { noPaint } from '../../../src/base/text/colors.js'

/** A command that runs one of this build's files as a server. */
export function launches(file: string): string {
  return `"${process.execPath}" "${fileURLToPath(new URL(`../../../${file}`, import.meta.url))}"`
}

export const zoospec = `${launches('src/cli/main.js')} serve {config}`

/** Its exit code, and all that it printed. */
export async function conformPeer(
  command: string,
  ...flags: string[]
): Promise<{ code: number; text: string }> {
  let text = ''
  const write = (more: string): void => void (text += more)
  const look = { width: 100, paint: noPaint }
  const code = await conformPeerWith(['--launch', command, '--patience', '60', ...flags], {
    write,
    aside: { write },
    look,
  })
  return { code, text }
}
