/**
 * The data of the architecture diagram: a server's subsystems (`parts`), and the events and calls between them (`passings`). Each
 * table is keyed by an interface's type, so the compiler rejects a new event, output or call until it has a row here.
 */
import type { AclEvent } from '../acl/acl-machine.js'
import type { CausedEvent } from '../ensemble/composed-server.js'
import type { ServiceEvent, ServiceOutput } from '../service/service-events.js'
import type { Submodels } from '../service/submodels.js'
import type { AnswersEvent } from './answers-machine.js'

export const parts = {
  client: 'connects to any one server',
  session: 'takes the requests of each client in order; on the leader, it expires sessions',
  broadcast: 'gives all writes one order, on the disks of a quorum',
  election: 'chooses the leader',
  tree: 'the data, in znodes: each server has a copy',
  watcher: 'remembers which connection waits for which change',
  ACL: 'decides who may do what',
  otherServers: 'each runs the same subsystems',
} as const
type Part = keyof typeof parts

export interface Passing {
  readonly from: Part
  readonly to: Part
  readonly description: string
  readonly rule: string
  /** Part of the course of a write, or a failure. */
  readonly way?: 'normal' | 'error' | undefined
}

const passes = (from: Part, to: Part, rule: string, description: string, way?: Passing['way']): Passing => ({
  from,
  to,
  rule,
  description,
  way,
})

/** Null stands for an event or a call that stays within one part, or that another row shows. */
type Table<Name extends string> = Readonly<Record<Name, Passing | null>>

/** `service-machine.ts` */
const withClients: Table<ServiceEvent['type'] | ServiceOutput['type']> = {
  request: passes('client', 'session', 'SERVICE-11', '1. a request', 'normal'),
  reply: passes(
    'session',
    'client',
    'SERVICE-12',
    '6. the reply, once this server has applied the write',
    'normal',
  ),
  notification: passes('watcher', 'client', 'SERVICE-40', 'an event, before any reply that shows the change'),
  connect: passes('client', 'session', 'SERVICE-50', 'opens or renews its session'),
  expire: passes('session', 'broadcast', 'SERVICE-56', 'opening, closing and expiry are writes too'),
  connected: null,
  closed: null,
  disconnect: null,
  abandon: null,
  serve: null,
  tick: null,
  makeGlobal: null,
  giveUp: null,
  reap: null,
  skip: null,
  report: null,
  moved: null,
  throttle: null,
  restart: null,
}

/** `submodels.ts` */
const withinService: Table<keyof Submodels<unknown> | AclEvent['type']> = {
  evaluate: passes('session', 'tree', 'SERVICE-25', 'a read: the local copy answers it, without the leader'),
  watch: passes('session', 'watcher', 'WATCHER-20', 'a read can set a watch'),
  forget: passes(
    'session',
    'watcher',
    'WATCHER-70',
    'a lost connection: its watches go, until the client restores them',
  ),
  fire: passes('tree', 'watcher', 'WATCHER-34', '5. a change fires watches', 'normal'),
  mayHear: passes('watcher', 'ACL', 'WATCHER-39', 'may this client read the znode?'),
  authenticate: passes('session', 'ACL', 'SERVICE-37', 'auth adds an identity to the connection'),
  JUDGE: passes('tree', 'ACL', 'ACL-23', 'is the request permitted?'),
  GIVE: passes('tree', 'ACL', 'ACL-40', 'is the new ACL valid?'),
  closeSession: null,
  PROVE: null,
  emptyTree: null,
  reapable: null,
  noWatches: null,
  negotiate: null,
  isOverdue: null,
  session: null,
  isPermitted: null,
}

/** `answering-server.ts` */
const withBroadcast: Table<AnswersEvent['type'] | 'CLIENT'> = {
  CLIENT: passes(
    'session',
    'broadcast',
    'BROADCAST-50',
    '2. a write goes to the leader, which checks it by tree and ACL',
    'normal',
  ),
  WRITTEN: passes(
    'broadcast',
    'tree',
    'ANSWERS-11',
    "4. every server applies the committed write; a session's end deletes its ephemeral znodes",
    'normal',
  ),
  LEFT: passes(
    'broadcast',
    'session',
    'ANSWERS-14',
    'no leader: connections close; sessions live on, except local ones',
    'error',
  ),
  LEAD: passes(
    'broadcast',
    'session',
    'ANSWERS-10',
    'it is synchronized: clients may connect; a new leader restarts all timeouts',
  ),
  FOLLOW: null,
  SYNC: null,
  CLOSED: null,
  ASK: null,
  ANSWER: null,
}

/** `composed-server.ts` */
const withElection: Table<CausedEvent['type'] | 'ELECTED' | 'notifications' | 'packets'> = {
  ELECTED: passes('election', 'broadcast', 'ENSEMBLE-41', 'ELECTED: lead, follow or observe'),
  START: passes('broadcast', 'election', 'ENSEMBLE-42', 'START: vote with this epoch and last zxid'),
  LOOK: passes('broadcast', 'election', 'ENSEMBLE-42', 'LOOK: the leader or the quorum is lost', 'error'),
  ESTABLISHED: passes('broadcast', 'election', 'ENSEMBLE-43', 'ESTABLISHED: the new epoch'),
  notifications: passes('election', 'otherServers', 'ELECTION-31', 'votes are exchanged'),
  packets: passes('broadcast', 'otherServers', 'BROADCAST-51', '3. PROPOSAL, ACK, COMMIT', 'normal'),
  CRASH: null,
}

export const passings: Readonly<Record<string, Passing | null>> = {
  ...withClients,
  ...withinService,
  ...withBroadcast,
  ...withElection,
}

type PassingName = keyof (typeof withClients &
  typeof withinService &
  typeof withBroadcast &
  typeof withElection)

/** The labels of the overview: the course of a write, and the election before it. */
export const briefs: Readonly<Record<string, string>> = {
  request: '1. request',
  CLIENT: '2. write',
  packets: '3. replicate',
  WRITTEN: '4. apply',
  fire: '5. change',
  notification: 'event',
  reply: '6. reply',
  evaluate: 'read',
  JUDGE: 'permitted?',
  ELECTED: 'leader',
  notifications: 'votes',
} satisfies Partial<Record<PassingName, string>>
