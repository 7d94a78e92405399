/** Help of `zoospec configuration`. */
import { formatHelp } from '../usage.js'

export const configurationHelp = formatHelp(
  'configuration [zoo.cfg]',
  `Prints the reference of zoo.cfg, docs/configuration.md. With a file, it validates the file, its certificates and its JAAS file
without starting a server, and prints the warnings and errors.
Exit codes: 0: a server would start with it; 1: it would not; 2: wrong arguments.`,
  {},
)
