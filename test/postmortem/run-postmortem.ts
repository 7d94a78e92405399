/** Runs `zoospec postmortem` in this process. */
import { main as postmortemCommand } from '../../src/cli/postmortem/postmortem-command.js'
import type { Report } from '../../src/postmortem/report.js'
import { runCliCommand } from '../support/output.js'

export const run = (...args: readonly string[]) => runCliCommand((output) => postmortemCommand(args, output))

/** Its zxids are text. */
export const reportOf = async (...args: readonly string[]): Promise<Report> =>
  JSON.parse((await run(...args, '--json')).text) as Report
