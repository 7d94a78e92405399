/** The names and types of the model checker's bounds, to type-check a variant's `bounds`. A test compares them with the models' own. */

const recipeBounds = {
  clients: 'number',
  lag: 'number',
  calls: 'number',
  ends: 'number',
  losses: 'number',
  abandoned: 'number',
  symmetry: 'boolean',
} as const

/** The bounds of the models in which servers lead, follow and fail. */
const ensembleBounds = {
  servers: 'number',
  transactions: 'number',
  forwarded: 'number',
  crashes: 'number',
  partitions: 'number',
  silences: 'number',
} as const
const broadcastBounds = {
  ...ensembleBounds,
  observers: 'number',
  handovers: 'number',
  snapshots: 'number',
  errors: 'number',
  snap: 'boolean',
} as const

export const modelBounds = {
  ensemble: {
    ...broadcastBounds,
    epochs: 'number',
    history: 'number',
    symmetry: 'boolean',
    counters: 'number',
  },
  broadcast: {
    ...broadcastBounds,
    committed: 'number',
    uncommitted: 'number',
    saved: 'boolean',
    symmetry: 'boolean',
  },
  election: {
    servers: 'number',
    observers: 'number',
    rounds: 'number',
    crashes: 'number',
    lapses: 'number',
    epochs: 'number',
    capacity: 'number',
    repeats: 'boolean',
    unequal: 'boolean',
    pending: 'boolean',
  },
  answers: {
    lagging: 'boolean',
    servers: 'number',
    observers: 'number',
    clients: 'number',
    requests: 'number',
    epochs: 'number',
    crashes: 'number',
    partitions: 'number',
  },
  composed: {
    ...broadcastBounds,
    rounds: 'number',
    history: 'number',
    capacity: 'number',
    added: 'number',
    removed: 'number',
    promoted: 'number',
  },
  reconfiguration: {
    ...ensembleBounds,
    epochs: 'number',
    joining: 'number',
    leaving: 'number',
    observers: 'number',
    promoted: 'number',
    demoted: 'boolean',
    late: 'boolean',
    apart: 'boolean',
    undone: 'boolean',
    empty: 'boolean',
    snap: 'boolean',
    weighted: 'boolean',
    edits: 'number',
    overrides: 'number',
    static: 'boolean',
    careless: 'boolean',
    messages: 'boolean',
    symmetry: 'boolean',
  },
  restoration: {
    ...ensembleBounds,
    epochs: 'number',
    observers: 'number',
    later: 'boolean',
    symmetry: 'boolean',
  },
  service: { sessions: 'number', requests: 'number', scenes: 'boolean', symmetry: 'boolean' },
  session: { sessions: 'number', connections: 'number', failovers: 'boolean' },
  lease: {
    timeout: 'number',
    'sync-limit': 'number',
    delay: 'number',
    failures: 'number',
    stalls: 'boolean',
    releases: 'boolean',
    'any-answer': 'boolean',
    'stop-on-disconnect': 'boolean',
  },
  resignation: { servers: 'number', symmetry: 'boolean' },
  recovery: { writes: 'number', znodes: 'number', sessions: 'number', multis: 'boolean' },
  watcher: {
    connections: 'number',
    paths: 'number',
    watches: 'number',
    'two-tables': 'boolean',
    'further-samples': 'boolean',
    symmetry: 'boolean',
  },
  tree: { requests: 'number', 'further-samples': 'boolean' },
  acl: { connections: 'number', 'further-samples': 'boolean', symmetry: 'boolean' },
  wire: { outstanding: 'number' },
  client: { requests: 'number', 'self-expiry': 'boolean' },
  lock: { ...recipeBounds, alone: 'boolean', deletions: 'boolean', exhaustion: 'boolean' },
  'shared-lock': { ...recipeBounds, deletions: 'boolean', exhaustion: 'boolean' },
  semaphore: { ...recipeBounds, deletions: 'boolean', exhaustion: 'boolean' },
  membership: { ...recipeBounds, sets: 'boolean', deletions: 'boolean' },
  counter: { ...recipeBounds, sets: 'boolean' },
  barrier: { ...recipeBounds, exhaustion: 'boolean' },
  queue: { ...recipeBounds, exhaustion: 'boolean' },
  topic: { ...recipeBounds, exhaustion: 'boolean' },
  value: recipeBounds,
} as const satisfies Readonly<Record<string, Readonly<Record<string, 'number' | 'boolean'>>>>

type Models = typeof modelBounds
type ValueOf<Kind> = Kind extends 'number' ? number : boolean
type BoundsOf<Bounds> = { readonly [Name in keyof Bounds]?: ValueOf<Bounds[Name]> }

/** The names of all bounds, with their types. */
type AnyBound = { [Model in keyof Models]: keyof Models[Model] }[keyof Models]
type KindOf<Name> = {
  [Model in keyof Models]: Name extends keyof Models[Model] ? Models[Model][Name] : never
}[keyof Models]

/** The bounds of a variant: those of `model` if it is given, else of any model. `upgrade` stands for the flag `--upgrade`. */
export type VariantBounds = { readonly upgrade?: boolean } & (
  | { readonly [Model in keyof Models]: BoundsOf<Models[Model]> & { readonly model: Model } }[keyof Models]
  | ({ readonly [Name in AnyBound]?: ValueOf<KindOf<Name>> } & { readonly model?: never })
)
