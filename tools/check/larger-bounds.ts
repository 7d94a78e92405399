/** The bounds of `npm run task check:bounds`, which take too long for a test. */
import type { ModelRequest } from '../../src/check/model/counterexample.js'

export const largerBounds: readonly ModelRequest[] = [
  // The first two are those of Apache's runs of TLC on its TLA+ specifications.
  { model: 'ensemble', bounds: { servers: 3, epochs: 2, transactions: 1, crashes: 1 } },
  { model: 'ensemble', bounds: { servers: 2, epochs: 3, transactions: 2, crashes: 2, partitions: 1 } },
  { model: 'ensemble', bounds: { servers: 3, epochs: 2, transactions: 2, crashes: 1 } },
  { model: 'ensemble', bounds: { servers: 3, epochs: 2, transactions: 1, crashes: 1, snap: true } },
  {
    model: 'ensemble',
    bounds: { servers: 3, history: 1, epochs: 2, transactions: 1, crashes: 1, partitions: 1 },
  },
  {
    model: 'ensemble',
    bounds: { servers: 3, history: 1, epochs: 2, transactions: 1, crashes: 1, errors: 1 },
  },
  { model: 'ensemble', bounds: { servers: 3, history: 1, epochs: 3, transactions: 1, crashes: 2 } },
  {
    model: 'ensemble',
    bounds: { servers: 2, observers: 1, epochs: 2, transactions: 1, crashes: 1, snapshots: 1 },
  },
  { model: 'broadcast', bounds: { transactions: 1 } },
  { model: 'broadcast', bounds: { transactions: 0, crashes: 1 } },
  { model: 'broadcast', bounds: { transactions: 0, partitions: 1 } },
  { model: 'election', bounds: { servers: 3, rounds: 2 } },
  { model: 'composed', bounds: { servers: 2, rounds: 3, transactions: 2, crashes: 2, partitions: 1 } },
  { model: 'composed', bounds: { servers: 2, observers: 1, rounds: 1, transactions: 1, crashes: 0 } },
  { model: 'composed', bounds: { servers: 3, rounds: 1, transactions: 0, crashes: 0 } },
  { model: 'reconfiguration', bounds: { servers: 3 } },
  { model: 'ensemble', bounds: { servers: 3, epochs: 3, transactions: 2, crashes: 2 } },
  // The longest, with over 100 million states.
  { model: 'ensemble', bounds: { servers: 3, epochs: 3, transactions: 2, crashes: 2, errors: 1 } },
]
