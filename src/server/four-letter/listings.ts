/** The words whose answers grow with connections, sessions or watches. They yield line after line (WIRE-85). */
import { formatHex } from '../../core/tree/zxid.js'
import { describeConnections, describeServer, javaDate } from './format-answer.js'
import type { Inspection, Listing } from './inspection.js'

export const listings: Readonly<Record<string, (server: Inspection) => Iterable<string>>> = {
  stat: (server) => describeServer(server, true),
  cons: (server) => describeConnections(server, false),
  wchc: (server) => listWatches(server.watchesBySession(), formatHex, String),
  wchp: (server) => listWatches(server.watchesByPath(), String, formatHex),
  dump,
}

function* listWatches<Key, Value>(
  entries: Listing<Key, Value>,
  formatKey: (key: Key) => string,
  formatValue: (value: Value) => string,
): Generator<string> {
  for (const [key, values] of entries) {
    yield `${formatKey(key)}\n`
    for (const value of values) yield `\t${formatValue(value)}\n`
  }
  yield '\n'
}

function* dump(server: Inspection): Generator<string> {
  yield 'SessionTracker dump:\n'
  yield* listSessions(server)
  const ephemerals = server.ephemerals()
  yield `ephemeral nodes dump:\nSessions with Ephemerals (${ephemerals.length}):\n`
  for (const [id, paths] of ephemerals) {
    yield `${formatHex(id)}:\n`
    // The session may create and delete znodes between two lines.
    for (const path of [...paths]) yield `\t${path}\n`
  }
  yield 'Connections dump:\n'
  yield* listByExpiry(
    'Connections',
    server.connectionsByExpiry(),
    ({ address, sessionId }) => `ip: ${address} sessionId: ${formatHex(sessionId)}`,
  )
}

/** Apache's learners list the sessions that their leader expires by id. */
function* listSessions(server: Inspection): Generator<string> {
  const local = server.localSessionsByExpiry()
  if (local !== undefined) yield* listByExpiry('Local Session', local, formatHex)
  const global = server.sessionsByExpiry()
  if (global !== undefined)
    return yield* listByExpiry(local === undefined ? 'Session' : 'Global Session', global, formatHex)
  const timeouts = server.sessionTimeouts()
  yield `Global Sessions(${timeouts.length}):\n`
  for (const [id, timeout] of timeouts) yield `${formatHex(id)}\t${timeout}ms\n`
}

function* listByExpiry<Item>(
  title: string,
  sets: readonly (readonly [number, readonly Item[]])[],
  format: (item: Item) => string,
): Generator<string> {
  yield `${title} Sets (${sets.length})/(${sets.reduce((sum, [, items]) => sum + items.length, 0)}):\n`
  for (const [time, items] of sets) {
    yield `${items.length} expire at ${javaDate(time)}:\n`
    for (const item of items) yield `\t${format(item)}\n`
  }
}
