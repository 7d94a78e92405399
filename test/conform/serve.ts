/** The entry of `mutated-server.ts`: `zoospec serve` without the other verbs. */
import { main as serve } from '../../src/cli/serve/serve-verb.js'

process.exitCode = await serve(process.argv.slice(2))
