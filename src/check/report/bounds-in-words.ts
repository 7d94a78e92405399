/** Describes bounds for a reader: `3 servers, 2 elections, 1 write and 2 crashes`. */
import { joinWords } from '../../base/text/join-words.js'
import type { ModelRequest } from '../model/counterexample.js'

type Bounds = ModelRequest['bounds']

/** The singular of what a bound counts. Other bounds are shown by their names. */
const nouns: Readonly<Record<string, string>> = {
  servers: 'server',
  observers: 'observer',
  joining: 'joining server',
  leaving: 'leaving server',
  promoted: 'promoted observer',
  clients: 'client',
  sessions: 'session',
  connections: 'connection',
  paths: 'path',
  znodes: 'znode',
  epochs: 'election',
  rounds: 'round',
  requests: 'request',
  calls: 'call',
  writes: 'write',
  transactions: 'write',
  forwarded: 'forwarded write',
  history: 'earlier write',
  committed: 'earlier write',
  uncommitted: 'uncommitted write',
  crashes: 'crash',
  handovers: 'handover',
  partitions: 'partition',
  silences: 'silent server',
  snapshots: 'snapshot',
  errors: 'disk error',
  lapses: 'lost connection',
  ends: 'ended session',
  losses: 'lost response',
}

/** These only say how the states are explored. */
const technical = ['symmetry', 'messages', 'capacity', 'partial']

/** Leaves out the bounds that are 0 or off. */
export const listBounds = (bounds: Bounds): readonly string[] =>
  Object.entries(bounds).flatMap(([name, value]) =>
    value && !technical.includes(name) ? [describeBound(name, value)] : [],
  )

function describeBound(name: string, value: Bounds[string]): string {
  if (name === 'upgrade') return value === 'new' ? 'only new servers' : 'old and new versions'
  if (name === 'without') return "Apache's protocol"
  if (name === 'goal') return `the goal ${value}`
  if (typeof value !== 'number' || !Object.hasOwn(nouns, name))
    return value === true ? `--${name}` : `${name} ${value}`
  const noun = nouns[name]!
  return `${value} ${noun}${value === 1 ? '' : noun.endsWith('sh') ? 'es' : 's'}`
}

/** `ensemble with 3 servers and 1 write`. */
export function describeRequest({ model, bounds }: ModelRequest): string {
  const words = listBounds(bounds)
  return words.length === 0 ? model : `${model} with ${joinWords(words)}`
}
