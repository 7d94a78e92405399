/** The model sizes at which `zoospec mutate` checks mutants of the spec: small ones for all, and larger ones for mutants that need them. */
type Bounds = Readonly<Record<string, number | boolean>>

const faulty: Bounds = { ends: 1, losses: 1 }
const recipes: readonly Bounds[] = [
  { ...faulty, clients: 1, calls: 2 },
  { ...faulty, clients: 2, calls: 1 },
]

/** For each model, the cheapest first, so that most mutants are killed soon. Together they take nearly every transition. */
export const usualBounds: Readonly<Record<string, readonly Bounds[]>> = {
  ensemble: [
    { servers: 1, epochs: 2, transactions: 2, crashes: 1, snapshots: 1, errors: 1 },
    { servers: 2, observers: 1, history: 1, epochs: 2, transactions: 1, crashes: 0 },
    { servers: 1, observers: 1, history: 1, epochs: 1, transactions: 2, crashes: 0, snap: true },
    { servers: 4, epochs: 2, transactions: 0, crashes: 0 },
    { servers: 1, observers: 1, history: 1, epochs: 2, transactions: 1, forwarded: 1, crashes: 1 },
    { servers: 2, epochs: 2, transactions: 1, forwarded: 1, crashes: 1 },
    { servers: 2, epochs: 2, transactions: 1, crashes: 1, snapshots: 1, snap: true },
    { servers: 3, epochs: 3, transactions: 0, crashes: 0, partitions: 1 },
    { servers: 4, epochs: 1, transactions: 1, crashes: 0 },
    { servers: 2, observers: 1, history: 1, epochs: 2, transactions: 1, crashes: 0, partitions: 1 },
    { servers: 2, history: 1, epochs: 3, transactions: 1, crashes: 1, partitions: 1, errors: 1 },
    { servers: 3, history: 1, epochs: 2, transactions: 1, crashes: 1 },
    { servers: 3, history: 1, epochs: 2, transactions: 1, crashes: 0, partitions: 1 },
    { servers: 3, epochs: 2, transactions: 0, crashes: 1, partitions: 1 },
  ],
  broadcast: [{ servers: 2, transactions: 0 }, { servers: 2, observers: 1 }, { transactions: 0 }],
  election: [
    { servers: 1, observers: 1, rounds: 2, crashes: 1, lapses: 1, epochs: 1 },
    { servers: 2, rounds: 2, crashes: 1, lapses: 1, epochs: 1, repeats: true },
    { servers: 2, rounds: 3, crashes: 1, lapses: 1, epochs: 1 },
    { servers: 2, observers: 1, rounds: 1, epochs: 1 },
    { servers: 3, rounds: 1, epochs: 1 },
    { servers: 2, rounds: 3, crashes: 1, lapses: 2, epochs: 2, capacity: 2 },
    { servers: 3, rounds: 1, crashes: 1 },
  ],
  composed: [
    { servers: 1, observers: 1, rounds: 2, transactions: 0, crashes: 1 },
    { servers: 2, rounds: 2, transactions: 1, crashes: 1 },
    { servers: 2, rounds: 2, transactions: 0, crashes: 1, partitions: 1 },
    { servers: 1, added: 1, transactions: 0, crashes: 1 },
  ],
  reconfiguration: [
    { servers: 2, crashes: 0 },
    { servers: 2, crashes: 1 },
    { servers: 2, leaving: 2, crashes: 1 },
    { servers: 2, leaving: 0, crashes: 1 },
    { servers: 2, crashes: 0, partitions: 1, transactions: 1 },
    { servers: 2, leaving: 0, late: true, undone: true, crashes: 0 },
    { servers: 1, leaving: 0, promoted: 1, crashes: 1 },
  ],
  restoration: [
    { servers: 2, epochs: 2, transactions: 1, crashes: 1 },
    { servers: 2, epochs: 2, transactions: 1, crashes: 0, later: true },
    { servers: 3, epochs: 2, transactions: 0, crashes: 1 },
  ],
  recovery: [{ writes: 1 }, { writes: 2, znodes: 1 }, { writes: 3 }],
  answers: [{ crashes: 0 }, { epochs: 1 }],
  lock: recipes,
  'shared-lock': recipes,
  semaphore: [...recipes, { ...faulty, clients: 3, calls: 1, lag: 0 }],
  membership: [
    ...recipes,
    { ...faulty, clients: 1, calls: 1, abandoned: 1 },
    { ...faulty, clients: 1, calls: 1, abandoned: 1, sets: true },
  ],
  counter: [...recipes, { ...faulty, clients: 2, calls: 1, sets: true }],
  barrier: recipes,
  queue: [...recipes, { ...faulty, clients: 2, calls: 2, lag: 0 }],
  topic: [...recipes, { ...faulty, clients: 2, calls: 2, lag: 0 }],
  value: recipes,
}

/** The model and size for a mutant that survives `usualBounds`. This size is checked first, and exhaustively. */
interface MutantBounds {
  readonly model: string
  readonly bounds: Bounds
}

const whileSynchronized: MutantBounds = {
  model: 'ensemble',
  bounds: { history: 1, epochs: 2, transactions: 2, crashes: 2 },
}
const cutWhileSynchronized: MutantBounds = {
  model: 'ensemble',
  bounds: { epochs: 2, transactions: 2, crashes: 0, partitions: 2 },
}
const fromADirtyPast: MutantBounds = {
  model: 'broadcast',
  bounds: { observers: 1, committed: 0, uncommitted: 1, transactions: 0 },
}
const cutFromAnother: MutantBounds = {
  model: 'composed',
  bounds: { servers: 3, rounds: 1, transactions: 0, crashes: 0, partitions: 1 },
}
const aDiskFails: MutantBounds = {
  model: 'ensemble',
  bounds: { epochs: 2, transactions: 2, crashes: 0, errors: 1 },
}
const laterRound: MutantBounds = { model: 'election', bounds: { servers: 3, rounds: 2, epochs: 1 } }

/** Keys are mutant ids (`machine/state.EVENT/mutation`). A trailing `*` matches any rest. */
const far: Readonly<Record<string, MutantBounds>> = {
  'server/following.CLOSED/remove': cutFromAnother,
  'follower/synchronization.CLOSED/drop-action-forgetSynchronization': whileSynchronized,
  'follower/synchronization.GIVE_UP/drop-action-forgetSynchronization': cutWhileSynchronized,
  'follower/synchronization.awaitingSync.DIFF#1/*': fromADirtyPast,
  'follower/synchronization.awaitingSync.TRUNC#1/*': fromADirtyPast,
  'follower/broadcast.DISK_ERROR/*': aDiskFails,
  'leader/broadcast.DISK_ERROR/*': aDiskFails,
  'election/following.ESTABLISHED/drop-action-updateEpoch': laterRound,
  'election/leading.ESTABLISHED/drop-action-updateEpoch': laterRound,
}

/** The larger bounds for a mutant; undefined if the usual ones are enough. */
export function farBounds(mutant: string): MutantBounds | undefined {
  const key = Object.keys(far).find(
    (id) => id === mutant || (id.endsWith('*') && mutant.startsWith(id.slice(0, -1))),
  )
  return key === undefined ? undefined : far[key]
}
