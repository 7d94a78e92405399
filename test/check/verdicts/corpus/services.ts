/** Changes that clients see: sessions, watches, znodes, permissions, connections. */
import type { SessionContext } from '../../../../spec/session/session-machine.js'
import { named } from '../../../../spec/notation/named.js'
import { patch, provide } from '../../../../spec/variants/index.js'
import type { Case } from './case.js'

const { does } = named<Record<string, unknown>, { type: string }>()
const nothing = does((context) => context)

const oneSession = { sessions: 1, connections: 1 }
const oneWatch = { connections: 1, paths: 1, watches: 1 }
const oneRequest = { sessions: 1, requests: 1 }

const small: Readonly<Record<string, Case['bounds']>> = {
  session: oneSession,
  watcher: oneWatch,
  tree: { requests: 1 },
  acl: { connections: 1 },
  wire: {},
}

export const services: readonly Case[] = [
  {
    change: 'any password renews a session',
    why: 'whoever guesses an id then has the session of another',
    model: 'session',
    bounds: { sessions: 1 },
    machines: { session: provide({ guards: { passwordIsRight: () => true } }) },
    verdict: 'violated',
  },
  {
    change: 'sessions end only when clients close them',
    why: 'what a client that is gone has left stays for ever',
    model: 'session',
    bounds: oneSession,
    machines: { session: provide({ guards: { isOverdue: () => false } }) },
    verdict: 'violated',
    rule: 'SESSION-33',
  },
  {
    change: 'a session is touched twice',
    why: 'it expires when it would have',
    model: 'session',
    bounds: oneSession,
    machines: {
      session: patch({
        states: {
          attached: { on: { TOUCH: { actions: ['touch', 'touch'] } } },
          detached: { on: { TOUCH: { actions: ['touch', 'touch'] } } },
        },
      }),
    },
    verdict: 'not exercised',
  },
  {
    change: 'a session asks in the same way whether it has a connection',
    why: 'nothing is another',
    model: 'session',
    bounds: oneSession,
    machines: {
      session: provide({
        guards: {
          hasConnection: ({ context }: { readonly context: SessionContext }) => context.connection !== null,
        },
      }),
    },
    verdict: 'not exercised',
  },
  {
    change: 'watches stay when their connection ends',
    why: 'rules say that they end with it',
    model: 'watcher',
    bounds: { ...oneWatch, watches: 2 },
    machines: { watcher: patch({ states: { watching: { on: { CONNECTION_LOST: null } } } }) },
    verdict: 'violated',
    isLong: true,
  },
  {
    change: 'watches stay when their connection ends, and the rules against it are replaced',
    why: 'what happens meanwhile is told to nobody, and the client is never told what it missed',
    model: 'watcher',
    bounds: { ...oneWatch, watches: 2 },
    machines: { watcher: patch({ states: { watching: { on: { CONNECTION_LOST: null } } } }) },
    replaces: ['WATCHER-12', 'WATCHER-81'],
    verdict: 'violated',
    rule: 'WATCHER-83',
  },
  {
    change: 'a deleted znode is not told of',
    why: 'a client waits for ever for a lock that is free',
    model: 'watcher',
    bounds: oneWatch,
    machines: {
      watcher: patch({
        states: { watching: { states: { data: { states: { standard: { on: { DELETED: null } } } } } } },
      }),
    },
    verdict: 'violated',
    isLong: true,
  },
  {
    change: 'a client that sets no persistent watches again',
    why: 'a model with no room for any watch has nothing to tell of',
    model: 'watcher',
    bounds: { ...oneWatch, watches: 0 },
    machines: {
      watcher: patch({
        states: { watching: { states: { data: { states: { standard: { on: { DELETED: null } } } } } } },
      }),
    },
    verdict: 'not exercised',
  },
  {
    change: 'a znode is deleted with children below it',
    why: 'they would have no parent',
    model: 'tree',
    bounds: { requests: 3 },
    machines: { tree: provide({ guards: { hasNoChildren: () => true } }) },
    verdict: 'violated',
    isLong: true,
  },
  {
    change: 'versions are not compared',
    why: 'a client overwrites what it has not seen',
    model: 'tree',
    bounds: { requests: 2 },
    machines: { tree: provide({ guards: { versionMatches: () => true } }) },
    verdict: 'violated',
  },
  {
    change: 'a tree that takes no request',
    why: 'clients get nothing',
    model: 'tree',
    bounds: { requests: 1 },
    machines: { tree: patch({ states: { asked: { on: { REQUEST: null } } } }) },
    verdict: 'violated',
  },
  {
    change: 'an empty list refuses everybody',
    why: 'it would break what clients rely on, but no znode here has one',
    model: 'acl',
    bounds: { connections: 1 },
    machines: { acl: provide({ guards: { listIsEmpty: () => false } }) },
    verdict: 'not exercised',
    isLong: true,
  },
  {
    change: 'everybody may do everything',
    why: 'lists would protect nothing',
    model: 'acl',
    bounds: { connections: 1 },
    machines: { acl: provide({ guards: { someEntryPermits: () => true } }) },
    verdict: 'violated',
  },
  {
    change: 'a server that takes a client ahead of it',
    why: 'the client would see an older state than it has seen',
    model: 'wire',
    bounds: {},
    machines: { wire: provide({ guards: { isClientAhead: () => false } }) },
    verdict: 'violated',
    rule: 'SESSION-47',
  },
  {
    change: 'a service that serves nobody',
    why: 'it breaks nothing, and is of no use',
    model: 'service',
    bounds: oneRequest,
    machines: {
      service: patch({ states: { requests: { states: { serving: { on: { serve: null } } } } } }),
    },
    verdict: 'violated',
    isLong: true,
  },
  {
    change: 'a service that forgets requests',
    why: 'a client waits for ever',
    model: 'service',
    bounds: oneRequest,
    machines: { service: provide({ actions: { enqueue: nothing } }) },
    verdict: 'violated',
    rule: 'SERVICE-11',
  },
  {
    change: 'a service that makes no local session global',
    why: 'nobody asks for it here',
    model: 'service',
    bounds: oneRequest,
    machines: { service: provide({ actions: { makeGlobal: nothing } }) },
    verdict: 'not exercised',
    isLong: true,
  },
  ...['session', 'watcher', 'tree', 'acl', 'wire'].map((id): Case => ({
    change: `a remark in the definition of the ${id} machine`,
    why: 'remarks do nothing',
    model: id,
    bounds: small[id]!,
    machines: { [id]: patch({ meta: { durable: false } }) },
    verdict: 'not exercised',
  })),
]
