/** Short runs of each model, which together see all outcomes of guards that the models can show. */
import type { Run } from './one-sided-guards.js'

const calls = { calls: 3, ends: 2, losses: 2, abandoned: 1, symmetry: false }
const faults = {
  epochs: 4,
  transactions: 3,
  forwarded: 1,
  crashes: 2,
  partitions: 1,
  observers: 1,
  symmetry: false,
}

const recipe = (model: string, bounds: Run['bounds'] = {}): Run => ({
  model,
  bounds: { ...calls, ...bounds },
  walks: 60,
})

export const guardRuns: readonly Run[] = [
  { model: 'client', walks: 100 },
  { model: 'wire', states: 1000 },
  { model: 'session', states: 500 },
  { model: 'lease', walks: 30 },
  { model: 'lease', bounds: { timeout: 2, delay: 0, failures: 3 }, walks: 100 },
  {
    model: 'lease',
    bounds: { 'any-answer': true, 'stop-on-disconnect': true, stalls: true, failures: 3 },
    walks: 30,
  },
  { model: 'tree', states: 20 },
  { model: 'acl', states: 20 },
  recipe('lock', { deletions: true, exhaustion: true }),
  recipe('semaphore', { deletions: true, exhaustion: true }),
  recipe('membership', { deletions: true, sets: true }),
  recipe('counter', { sets: true }),
  ...['barrier', 'queue', 'topic'].map((model) => recipe(model, { exhaustion: true })),
  recipe('value'),
  { model: 'lock', bounds: { lag: 0 }, states: 2000 },
  { model: 'queue', bounds: { lag: 0 }, states: 5000 },
  { model: 'topic', bounds: { lag: 0, calls: 4, symmetry: false }, walks: 500 },
  { model: 'recovery', bounds: { writes: 8 }, walks: 200 },
  { model: 'resignation', states: 1000 },
  { model: 'ensemble', bounds: { ...faults, history: 1, errors: 1, counters: 2 }, walks: 60 },
  { model: 'broadcast', bounds: { observers: 1, committed: 0, symmetry: false }, walks: 60 },
  { model: 'election', bounds: { observers: 1, rounds: 3, crashes: 2, lapses: 2, epochs: 2 }, walks: 30 },
  { model: 'composed', bounds: { servers: 1, promoted: 1, added: 1 }, walks: 30 },
  {
    model: 'reconfiguration',
    bounds: { servers: 1, leaving: 0, observers: 1, transactions: 1 },
    states: 20_000,
  },
  { model: 'reconfiguration', bounds: { leaving: 0, late: true, undone: true, crashes: 0 }, states: 20_000 },
  { model: 'reconfiguration', bounds: { servers: 1, leaving: 0, observers: 1, snap: true }, states: 10_000 },
  { model: 'reconfiguration', bounds: { leaving: 0, crashes: 1 }, states: 30_000 },
  { model: 'reconfiguration', bounds: { joining: 0, servers: 3, demoted: true }, states: 100_000 },
  { model: 'restoration', bounds: { epochs: 3, transactions: 0 }, states: 30_000 },
  { model: 'restoration', bounds: { epochs: 4, later: true, symmetry: false }, walks: 100 },
  { model: 'answers', bounds: { epochs: 1, requests: 4 }, walks: 50 },
  { model: 'watcher', bounds: { connections: 1, watches: 1 }, machines: ['watchLife'], states: 200 },
  { model: 'watcher', bounds: { connections: 1, watches: 2, 'two-tables': true }, states: 100 },
  {
    model: 'service',
    bounds: { sessions: 1, requests: 1 },
    machines: ['tree', 'permission', 'acl'],
    states: 20_000,
  },
]
