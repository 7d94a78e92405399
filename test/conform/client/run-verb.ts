/** Runs `zoospec conform client`. */
import { conformClientWith } from '../../../src/cli/conform-client/conform-client-verb.js'
import { runVerb } from '../../support/output.js'

/** Its exit code, and all that it printed. */
export const conformClient = (command: string, ...flags: string[]) =>
  runVerb((output) => conformClientWith(['--launch', command, ...flags], output), 'all')
