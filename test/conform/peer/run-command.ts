/** Runs `zoospec conform peer` on servers of this build. */
import { fileURLToPath } from 'node:url'
import { conformPeerWith } from '../../../src/cli/conform-peer/conform-peer-command.js'
import { runCliCommand } from '../../support/output.js'

/** A command that runs one of this build's files as a server. */
export function launches(file: string): string {
  return `"${process.execPath}" "${fileURLToPath(new URL(`../../../${file}`, import.meta.url))}"`
}

export const zoospec = `${launches('src/cli/main.js')} serve {config}`

/** Its exit code, and all that it printed. */
export const conformPeer = (command: string, ...flags: string[]) =>
  runCliCommand(
    (output) => conformPeerWith(['--launch', command, '--reply-timeout', '60', ...flags], output),
    'all',
  )
