/**
 * FILES-46: a server writes a snapshot while its tree changes, crashes, and replays its log over that snapshot. Each kind of
 * transaction has its own event and action, so a variant can replace the replay of one kind.
 */
import { setup } from 'xstate'
import { named } from '../notation/named.js'
import { parentOf } from '../tree/paths.js'
import type { Tree } from '../tree/tree-types.js'
import { changed } from '../tree/znode-map.js'
import { unknownAcl } from '../vocabulary/index.js'
import { type AclTable, findAclNumber, trimTable } from './acl-numbers.js'
import {
  childPaths,
  countCreation,
  type Database,
  formatAcl,
  replayCloseSession,
  replayCreate,
  replayCreateSession,
  replayDelete,
  type Replayed,
  replaySetAcl,
  replaySetData,
  supplyAcl,
  type Transaction,
} from './replay-model.js'

/** `tree` and `sessions` are the snapshot's, and the replay changes them. */
export interface RecoveryContext extends Replayed {
  /** The ACLs in the snapshot's list, as texts. */
  readonly acls: readonly string[]
  /** The snapshot's list with its numbers, if the running server numbers its ACLs. */
  readonly aclTable?: AclTable
  /** The ACL number in each znode's record, by path. The replay ignores it, because `tree` has the ACL or `unknownAcl`. */
  readonly aclNumbers?: Readonly<Record<string, number>>
  /** The references to each number. Only a variant whose replay uses the numbers has them. */
  readonly aclCounts?: Readonly<Record<number, number>>
  /** The paths that the snapshot has yet to visit. */
  readonly unvisited: readonly string[]
  /** The transactions after the snapshot's zxid that are not replayed yet. */
  readonly log: readonly Transaction[]
}

/** `live` is the running server's memory, and `aclTable` numbers its ACLs. A transaction is the event of its own replay. */
export type RecoveryEvent =
  | { readonly type: 'SNAPSHOT' | 'SEAL' | 'CRASH' | 'END_OF_LOG' }
  | { readonly type: 'COMMIT'; readonly transaction: Transaction }
  | { readonly type: 'SAVE_SESSIONS'; readonly live: Database }
  | { readonly type: 'SAVE_ACLS'; readonly live: Database; readonly aclTable?: AclTable }
  | { readonly type: 'VISIT'; readonly live: Database; readonly path: string; readonly aclTable?: AclTable }
  | Transaction

const { when, does } = named<RecoveryContext, RecoveryEvent>()

const listAcls = (tree: Tree): string[] =>
  [...new Set([...tree.values()].map(({ acl }) => formatAcl(acl)))].sort()

const replayed = { rule: 'FILES-24', way: 'normal' } as const
const saved = { rule: 'FILES-40', way: 'normal' } as const
const fuzzy = { rule: 'FILES-46', clause: 'a', way: 'normal' } as const
const COMMIT = { actions: 'append', description: 'writes go on, and are logged', meta: fuzzy } as const

/** One snapshot, and the recovery from it. */
export const recoveryMachine = setup({
  types: { context: {} as RecoveryContext, events: {} as RecoveryEvent },
  guards: {
    isLive: when<'VISIT'>((_, { live, path }) => live.tree.has(path)),
    hasVisitedAll: when(({ unvisited }) => unvisited.length === 0),
    lacksParent: when<'CREATE'>(({ tree }, { path }) => !tree.has(parentOf(path)!)),
    isListedByParent: when<'CREATE'>(
      ({ tree, orphans }, { path }) => tree.has(path) && !orphans.includes(path),
    ),
  },
  actions: {
    append: does<'COMMIT'>(({ log }, { transaction }) => ({ log: [...log, transaction] })),
    saveSessions: does<'SAVE_SESSIONS'>((_, { live }) => ({ sessions: live.sessions })),
    saveAcls: does<'SAVE_ACLS'>((_, { live, aclTable }) => ({
      acls: listAcls(live.tree),
      ...(aclTable && { aclTable: trimTable(aclTable) }),
    })),
    saveZnode: does<'VISIT'>(
      ({ tree, acls, aclTable: list = [], aclNumbers, unvisited }, { live, path, aclTable = [] }) => {
        const node = live.tree.get(path)!
        const number = findAclNumber(aclTable, node.acl)
        // An ACL that was dropped and added again is listed under its old number.
        const isRenumbered = (findAclNumber(list, node.acl) ?? number) !== number
        const isListed = acls.includes(formatAcl(node.acl)) && !isRenumbered
        return {
          tree: changed(tree, [path, isListed ? node : { ...node, acl: unknownAcl }]), // ACL-25
          ...(number !== undefined && { aclNumbers: { ...aclNumbers, [path]: number } }),
          unvisited: [...unvisited, ...childPaths(live.tree, path)].sort(),
        }
      },
    ),
    markVisited: does<'VISIT'>(({ unvisited }, { path }) => ({
      unvisited: unvisited.filter((each) => each !== path),
    })),
    countCreation: does<'CREATE'>(countCreation),
    supplyAcl: does<'CREATE'>(supplyAcl),
    replayCreate: does<'CREATE'>(replayCreate),
    replayDelete: does<'DELETE'>(replayDelete),
    replaySetData: does<'SET_DATA'>(replaySetData),
    replaySetAcl: does<'SET_ACL'>(replaySetAcl),
    replayCreateSession: does<'CREATE_SESSION'>(replayCreateSession),
    replayCloseSession: does<'CLOSE_SESSION'>(replayCloseSession),
    advance: does(({ log }) => ({ log: log.slice(1) })),
  },
}).createMachine({
  id: 'recovery',
  description: 'Recovery from a fuzzy snapshot',
  context: { tree: new Map(), sessions: [], orphans: [], acls: [], unvisited: ['/'], log: [] },
  initial: 'serving',
  states: {
    serving: {
      description: 'no snapshot is under way',
      on: {
        SNAPSHOT: {
          target: 'saving',
          description: 'the last applied zxid names a new snapshot',
          meta: fuzzy,
        },
      },
    },
    saving: {
      description: 'one part after the other',
      initial: 'sessions',
      on: { COMMIT },
      states: {
        sessions: {
          description: 'the sessions come first',
          on: {
            SAVE_SESSIONS: {
              target: 'acls',
              actions: 'saveSessions',
              description: 'it saves the open sessions',
              meta: saved,
            },
          },
        },
        acls: {
          description: 'the list will lack later ACLs',
          on: {
            SAVE_ACLS: {
              target: 'znodes',
              actions: 'saveAcls',
              description: 'it saves the ACLs in use',
              meta: saved,
            },
          },
        },
        znodes: {
          description: 'it visits each znode after its parent',
          on: {
            VISIT: [
              {
                guard: 'isLive',
                actions: ['saveZnode', 'markVisited'],
                description: 'it saves a znode, and notes its children',
                meta: { rule: 'FILES-42', way: 'normal' },
              },
              { actions: 'markVisited', description: 'it skips a deleted znode', meta: fuzzy },
            ],
            SEAL: {
              guard: 'hasVisitedAll',
              target: '#recovery.saved',
              description: 'no znode is left',
              meta: saved,
            },
          },
        },
      },
    },
    saved: {
      description: 'the snapshot may have a tree that never existed',
      on: {
        COMMIT,
        CRASH: {
          target: 'replaying',
          description: 'it crashes, and loads the snapshot',
          meta: { rule: 'FILES-46', clause: 'b', way: 'error' },
        },
      },
    },
    replaying: {
      description: "it applies each transaction after the snapshot's zxid",
      on: {
        CREATE: [
          { guard: 'lacksParent', actions: 'advance', meta: replayed },
          {
            guard: 'isListedByParent',
            actions: ['countCreation', 'supplyAcl', 'advance'],
            description: 'a creation keeps an existing znode, and supplies its ACL',
            meta: replayed,
          },
          { actions: ['countCreation', 'replayCreate', 'advance'], meta: replayed },
        ],
        DELETE: {
          actions: ['replayDelete', 'advance'],
          description: "a deletion raises the parent's pzxid, even without the znode",
          meta: replayed,
        },
        SET_DATA: {
          actions: ['replaySetData', 'advance'],
          description: 'versions are set, not counted',
          meta: replayed,
        },
        SET_ACL: { actions: ['replaySetAcl', 'advance'], meta: replayed },
        CREATE_SESSION: { actions: ['replayCreateSession', 'advance'], meta: replayed },
        CLOSE_SESSION: { actions: ['replayCloseSession', 'advance'], meta: replayed },
        END_OF_LOG: {
          target: 'recovered',
          description: 'the log ends',
          meta: { rule: 'FILES-46', clause: 'b', way: 'normal' },
        },
      },
    },
    recovered: { description: 'it has the committed tree and sessions' },
  },
})
