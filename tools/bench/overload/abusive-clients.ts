/** The kinds of abusive clients. Each runs on one server, and starts again when it ends or loses a connection. */
import { setTimeout as sleep } from 'node:timers/promises'
import {
  AddWatchMode,
  CreateMode,
  type MultiOp,
  type MultiReadOp,
  Perms,
  type Request,
} from '../../../spec/vocabulary/index.js'
import type { AbusiveConnection } from './abusive-connection.js'
import { create, deepPaths, largeData, openAcl, paths, setData, times } from './abusive-tree.js'

/** An abusive client's view of its server. */
interface Visit {
  /** Scales the loads; 1 is their full size. */
  readonly size: number
  /** The beginning of paths that the clients of other servers don't use. */
  readonly prefix: string
  /** Opens a session. */
  open(this: void, timeOut?: number): Promise<AbusiveConnection>
  askWord(this: void, word: string): Promise<void>
  /** Waits between large writes in a long run, which would otherwise fill the disk. */
  rest(this: void, seconds: number): Promise<void>
}

export interface AbusiveKind {
  readonly name: string
  /** Present if all its requests set this znode, whose version then counts them. */
  readonly sets?: string
  run(visit: Visit): Promise<unknown>
}

const getData = (path: string): MultiReadOp => ({ op: 'getData', path, watch: false })
const watchBelow = (path: string): Request => ({
  op: 'addWatch',
  path,
  mode: AddWatchMode.persistentRecursive,
})
const logIn = (user: number): Request => ({
  op: 'auth',
  authType: 0,
  scheme: 'digest',
  auth: Buffer.from(`${String(user).padStart(1000, 'u')}:secret`),
})
const closeSession: Request = { op: 'closeSession' }

/** Longer than the server waits for a connection that makes no progress. */
const stallMs = 15_000

async function flood(connection: AbusiveConnection, count: number, request: Request): Promise<never> {
  const requests = times(count, () => request)
  for (;;) await connection.ask(requests)
}

const together = <Result>(count: number, run: (at: number) => Promise<Result>): Promise<Result[]> =>
  Promise.all(times(count, run))

/** Kinds whose sessions leave work behind come last. */
export const abusiveKinds: readonly AbusiveKind[] = [
  { name: 'pipelined reads', run: async ({ open }) => flood(await open(), 10_000, getData(paths.small)) },
  {
    name: 'costly reads',
    async run({ open, size }) {
      const connection = await open()
      for (;;) {
        await connection.ask(times(2000 * size, () => ({ op: 'getAllChildrenNumber', path: paths.wide })))
        await connection.ask(times(200 * size, () => ({ op: 'getChildren', path: paths.wide, watch: false })))
      }
    },
  },
  {
    name: 'large reads behind a write, stalled',
    async run({ open, size }) {
      const connection = await open()
      for (;;) {
        connection.stall(stallMs * size)
        await connection.ask([setData(paths.scratch), ...times(300 * size, () => getData(paths.large))])
      }
    },
  },
  {
    name: 'slow reader',
    async run({ open }) {
      const connection = await open(6000)
      connection.bytesPerMs = 2000
      return flood(connection, 300, getData(paths.medium))
    },
  },
  {
    name: 'stalled watchers',
    async run({ open, size }) {
      const watchers = together(100 * size, async () => {
        const watcher = await open()
        await watcher.ask([watchBelow(paths.watched)])
        for (;;) {
          watcher.stall(stallMs * size)
          await watcher.ask([getData(paths.small)])
        }
      })
      const changes: Request = {
        op: 'multi',
        ops: times(1000, () => setData(paths.watched, Buffer.alloc(0))),
      }
      return Promise.all([watchers, open().then((writer) => flood(writer, 1, changes))])
    },
  },
  {
    name: 'large multiRead',
    run: async ({ open, size }) =>
      flood(await open(), 1, { op: 'multiRead', ops: times(300 * size, () => getData(paths.large)) }),
  },
  {
    name: 'small writes',
    sets: paths.smallWrites,
    run: async ({ open }) => flood(await open(), 1500, setData(paths.smallWrites)),
  },
  {
    name: 'writes of 1 MB',
    sets: paths.largeWrites,
    async run({ open, size, rest }) {
      const writers = await together(20 * size, () => open())
      const writes = times(3, () => setData(paths.largeWrites, largeData))
      for (;;) {
        await Promise.all(writers.map((writer) => writer.ask(writes)))
        await rest(45)
      }
    },
  },
  {
    name: 'multis with the ACL auth',
    async run({ open, size, prefix, rest }) {
      const connection = await open()
      await connection.ask(times(50 * size, logIn))
      const path = `${prefix}auth`
      const acl = [{ perms: Perms.ALL, id: { scheme: 'auth', id: '' } }]
      const pair: readonly MultiOp[] = [
        create(path, CreateMode.persistent, acl),
        { op: 'delete', path, version: -1 },
      ]
      for (;;) {
        for (const count of [10, 200])
          await connection.ask([{ op: 'multi', ops: times(count * size, () => pair).flat() }])
        await rest(3)
      }
    },
  },
  {
    name: 'many identities',
    async run({ open, size }) {
      const connection = await open()
      for (let first = 0; first < 1100 * size; first += 100) {
        await connection.ask(times(100, (at) => logIn(first + at)))
        await connection.ask([setData(paths.scratch)])
      }
      await connection.ask([closeSession])
    },
  },
  {
    name: 'long ACLs',
    async run({ open, size, rest }) {
      const connection = await open()
      for (let round = 0; ; round++) {
        const entries = times(30_000 * size, (at) => ({
          perms: Perms.READ,
          id: { scheme: 'digest', id: `${at}:${round}` },
        }))
        await connection.ask([
          { op: 'setACL', path: paths.acl, acl: [...entries, ...openAcl], version: -1 },
          ...times(100, () => getData(paths.acl)),
        ])
        await rest(5)
      }
    },
  },
  {
    name: 'deep paths',
    async run({ open, size, rest }) {
      const connection = await open()
      const chain = deepPaths(size)
      await connection.ask([watchBelow(chain[0]!)])
      for (;;) {
        await connection.ask(times(100, () => setData(chain.at(-1)!)))
        await rest(3)
      }
    },
  },
  {
    name: 'four-letter words',
    async run({ open, size, askWord }) {
      const watcher = await open()
      await watcher.ask(
        times(20_000 * size, (at) => ({ op: 'exists', path: `${paths.wide}/${at}`, watch: true })),
      )
      for (;;) {
        await Promise.all(['wchp', 'wchc', 'dump', 'cons', 'mntr'].map(askWord))
        await watcher.ask([getData(paths.small)])
      }
    },
  },
  {
    name: 'sessions that end with many ephemerals',
    async run({ open, size, prefix, rest }) {
      const connection = await open()
      await connection.ask(
        times(5000 * size, (at) => create(prefix + String(at).padStart(500, 'e'), CreateMode.ephemeral)),
      )
      await connection.ask([closeSession])
      await rest(20)
    },
  },
  {
    name: 'sessions that expire together',
    async run({ open, size, prefix }) {
      const timeOut = Math.max(2000, 10_000 * size)
      const sessions = await together(200 * size, async (session) => {
        const connection = await open(timeOut)
        await connection.ask(times(25, (at) => create(`${prefix}${session}-${at}`, CreateMode.ephemeral)))
        return connection
      })
      for (const connection of sessions) connection.drop()
      await sleep(1.5 * timeOut)
    },
  },
]
