/** A faulty server that closes the election connections of smaller sids, and doesn't connect back. */
import { main as serve } from '../../../src/cli/serve/serve-command.js'
import { ElectionConnections } from '../../../src/core/election/election-connections.js'
import type { Link } from '../../../src/base/platform/peer-network.js'

Reflect.set(ElectionConnections.prototype, 'connectBack', (_to: bigint, _peer: unknown, link: Link) =>
  link.close(),
)

process.exitCode = await serve(process.argv.slice(2))
