/** Runs `zoospec conform client`. */
import { conformClientWith } from '../../../src/cli/conform-client/conform-client-command.js'
import { runCliCommand } from '../../support/output.js'

/** Its exit code, and all that it printed. */
export const conformClient = (command: string, ...flags: string[]) =>
  runCliCommand((output) => conformClientWith(['--launch', command, ...flags], output), 'all')
