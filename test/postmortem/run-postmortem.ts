/** Runs `zoospec postmortem` in this process. */
import { main as postmortemVerb } from '../../src/cli/postmortem/postmortem-verb.js'
import type { Report } from '../../src/postmortem/report.js'
import { runVerb } from '../support/output.js'

export const run = (...args: readonly string[]) => runVerb((output) => postmortemVerb(args, output))

/** Its zxids are text. */
export const reportOf = async (...args: readonly string[]): Promise<Report> =>
  JSON.parse((await run(...args, '--json')).text) as Report
