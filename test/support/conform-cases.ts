/** The arguments of `zoospec conform`, with the cases that they select. */
import { parseWithoutCases, withCases } from '../../src/cli/conform/conform-arguments.js'

export const conformArguments = (args: readonly string[]) => withCases(parseWithoutCases(args))
