/** The entry of `mutated-server.ts`: `zoospec serve` without the other commands. */
import { main as serve } from '../../src/cli/serve/serve-command.js'

process.exitCode = await serve(process.argv.slice(2))
