/** The sizes of a server's state: znodes, sessions, watches and files. */
import { setTimeout as sleep } from 'node:timers/promises'
import { CreateMode, ErrorCode, type MultiOp, type Request } from '../../../spec/vocabulary/index.js'
import {
  addWatch,
  anew,
  commands,
  create,
  inMultis,
  job,
  logins,
  multi,
  read,
  request,
  type Row,
  send,
  setData,
  setWatches,
  type Size,
  type Step,
  times,
  words,
} from './sizes.js'

const { ephemeralSequential, container, persistentWithTTL } = CreateMode

const figures: readonly Row[] = [
  ...words('srvr mntr'),
  ...commands('server_stats monitor'),
  { subject: 'page overview', work: (server) => server.http('admin', '/overview') },
  { subject: 'page metrics', work: (server) => server.http('metrics', '/metrics') },
]
const watchLists = [...words('wchs wchc wchp'), ...commands('watch_summary watches watches_by_path')]
const dumps = [...words('dump'), ...commands('dump')]

const ephemerals = (n: number): Request[] => inMultis(n, () => create('/e', ephemeralSequential))
const ttlNode = (path: string, ttl: bigint): MultiOp => ({
  ...create(path, persistentWithTTL),
  op: 'createTTL',
  ttl,
})

const watches = (n: number): Request[] => [
  ...times(n / 1000, (part) => setWatches(times(1000, (at) => `/w${part}-${at}`))),
  addWatch('/persistent'),
  addWatch('/recursive', 1),
]

const connectOwners: Step = async (server, n) => {
  await server.reconnect(n)
  await server.askEach(() => ephemerals(10))
}

const fromEach = (one: Request): Row => ({
  subject: `request ${one.op}`,
  detail: 'from each',
  work: (server) => server.askEach(() => [one]),
})

const disconnect: Row = { subject: 'job disconnect', work: (server) => server.disconnect() }

function restoration(): Row {
  let snapshot: Buffer
  return {
    subject: 'command restore',
    before: async (server) => (snapshot = await server.http('admin', '/commands/snapshot')),
    work: (server) => server.http('admin', '/commands/restore', snapshot),
  }
}

const unchanged = {
  op: 'reconfig',
  joiningServers: null,
  leavingServers: null,
  newMembers: null,
  curConfigId: -1n,
} as const

/** The leader checks the list and then refuses the client, so it never connects to these servers. */
function reconfig(field: 'joiningServers' | 'newMembers'): Row {
  const member = (at: number): string =>
    `server.${10 + at}=127.0.0.1:${1 + 2 * at}:${2 + 2 * at}:observer;9999`
  const voters = (n: number) => times(2, (at) => member(n + at).replace('observer', 'participant'))
  return request((n) => [{ ...unchanged, [field]: [...times(n, member), ...voters(n)].join() }], {
    detail: field,
    err: field === 'newMembers' ? ErrorCode.NewConfigNoQuorum : ErrorCode.NoAuth,
  })
}

export const stateSizes: readonly Size[] = [
  {
    name: 'znodes',
    n: 10_000,
    build: send((n) => inMultis(n, (at) => create(`/${at}`))),
    rows: [
      request(() => [read('getChildren', '/')]),
      request(() => [read('getChildren2', '/')]),
      request(() => [{ op: 'multiRead', ops: [read('getChildren', '/')] }]),
      ...figures,
      ...words('hash').map((row) => ({ ...row, before: send(() => times(128, () => setData('/'))) })),
      job('snapshot', { before: send(() => [setData('/')]) }),
      job('purge', { before: (server) => server.call('snapshot') }),
      ...commands('hash snapshot'),
      restoration(),
    ],
  },
  {
    name: 'containers and TTL nodes',
    n: 10_000,
    build: send((n) =>
      inMultis(n, (at) =>
        at % 2 === 0
          ? ttlNode(`/${at}`, 10n ** 9n)
          : { ...create(`/${at}`, container), op: 'createContainer' },
      ),
    ),
    rows: [
      job('reap', { detail: 'none is due' }),
      job('reap', {
        detail: 'a tenth is due',
        before: send((n) => inMultis(n / 10, (at) => ttlNode(`/due${at}`, 1n))),
      }),
    ],
  },
  {
    name: 'ephemerals of a session',
    n: 3000,
    build: send(ephemerals),
    rows: [
      request(() => [{ op: 'getEphemerals', prefixPath: '/e' }]),
      ...dumps,
      request(() => [{ op: 'closeSession' }], { before: anew(ephemerals) }),
    ],
  },
  {
    name: 'watches of a session',
    n: 10_000,
    build: send(watches),
    rows: [...figures, ...watchLists, { ...disconnect, before: anew(watches) }],
  },
  {
    name: 'connections with watches',
    n: 300,
    async build(server, n) {
      await server.ask([create('/0')])
      await connectOwners(server, n)
      await server.askEach(() => times(10, (at) => addWatch(`/${at}`, at % 2)))
    },
    rows: [
      ...figures,
      ...watchLists,
      ...dumps,
      ...words('stat cons crst srst ruok isro envi gtmk stmk'),
      ...commands('stats connections connection_stat_reset stat_reset ruok is_read_only get_trace_mask'),
      ...commands('environment system_properties initial_configuration'),
      ...commands('set_trace_mask', '?traceMask=0'),
      job('tick'),
      job('sample'),
      fromEach({ op: 'ping' }),
      fromEach(setData('/')),
      {
        subject: 'request setData',
        detail: 'all watch it',
        // A reply follows the connection's notifications.
        work: (server) =>
          server.ask(times(10, () => setData('/0'))).then(() => server.askEach(() => [read('exists', '/')])),
      },
    ],
  },
  {
    name: 'sessions',
    n: 200,
    rows: [
      job('expire', { before: (server, n) => connectOwners(server, n).then(() => server.disconnect()) }),
      { ...fromEach({ op: 'closeSession' }), before: connectOwners },
      { subject: 'request createSession', before: disconnect.work, work: (server, n) => server.connect(n) },
      { ...disconnect, before: (server, n) => server.reconnect(n) },
    ],
  },
  {
    name: 'files',
    n: 200,
    async build(server, n) {
      await server.ask(times(n + 2, () => setData('/')))
      await server.call('snapshot')
      await server.call('addFiles', n)
    },
    rows: [
      ...words('dirs conf'),
      ...commands('dirs configuration last_snapshot server_stats'),
      job('purge', { before: (server, n) => server.call('addFiles', n) }),
    ],
  },
  {
    name: 'items at a follower',
    n: 100,
    servers: 3,
    build: (server, n) => server.reconnect(n),
    rows: [
      ...commands('leader observers observer_connection_stat_reset voting_view zabstate'),
      ...dumps,
      {
        subject: 'job heartbeat',
        detail: 'sessions',
        work: (server) => server.askEach(() => [{ op: 'ping' }]).then(() => sleep(120)),
      },
      fromEach(setData('/')),
      fromEach({ op: 'sync', path: '/' }),
      request((n) => times(10 * n, () => setData('/')), { detail: '10 N pipelined' }),
      request((n) => [multi(times(10 * n, () => setData('/')))], { detail: '10 N parts' }),
      reconfig('joiningServers'),
      reconfig('newMembers'),
      request((n) => [{ ...unchanged, newMembers: `server.1=[${':'.repeat(n)}x]:${'[:'.repeat(30 * n)}` }], {
        detail: 'colons',
        err: ErrorCode.BadArguments,
      }),
      request((n) => [{ ...unchanged, newMembers: `${'\\'.repeat(100 * n)}x${'x\\,'.repeat(10 * n)}` }], {
        detail: 'escapes',
        err: ErrorCode.BadArguments,
      }),
      request(() => times(20, () => setData('/')), { detail: 'identities', before: anew(logins) }),
    ],
  },
]
