/** Selects the smoke tests of `zoospec conform` for a server in development: the handshake, and creating, reading, changing and deleting znodes. */
import { type Case, serversOf } from './case.js'
import { featuresOf } from './target/features-of.js'
import type { Feature } from './target/target.js'

const core: ReadonlySet<Feature> = new Set([
  ...(['create', 'delete', 'exists', 'getData', 'setData', 'getChildren', 'ping'] as const),
])

export function isCore(each: Case): boolean {
  const { kind, steps, destructive } = each
  if (kind === 'crashes' || kind === 'files' || destructive !== undefined || serversOf(each) > 1) return false
  if (![...featuresOf(each)].every((feature) => core.has(feature))) return false
  if (kind === 'bytes') {
    const { sent, closes } = each.exchange('/')
    return sent === undefined && closes === undefined // of the cases in raw bytes, only successful handshakes
  }
  // No session moves or expires, and all requests are readable.
  return steps.every(({ commands }) =>
    commands.every(
      (command) =>
        (command.type === 'request' && command.request.op !== 'malformed') ||
        (command.type === 'connect' && command.session === undefined && command.seen === 0n),
    ),
  )
}
