/** Proposals whose mistakes show only with other arguments than their samples, or hide behind the rules that they replace. */
import type { aclMachine } from '../../../../spec/acl/acl-machine.js'
import type { electionMachine } from '../../../../spec/election/election-machine.js'
import type { treeMachine } from '../../../../spec/tree/tree-machine.js'
import type { Tree, Znode } from '../../../../spec/tree/tree-types.js'
import { changed } from '../../../../spec/tree/znode-map.js'
import { add, type NewRequest, newRequest, provide } from '../../../../spec/variants/index.js'
import { ErrorCode, openAcl, Perms } from '../../../../spec/vocabulary/index.js'
import type { Case } from './case.js'

const inService = { model: 'service', bounds: { requests: 1 }, machines: {}, isLong: true } as const

const edit = (tree: Tree, path: string, fields: Partial<Znode>): Tree =>
  changed(tree, [path, { ...tree.get(path)!, ...fields }])
const creation = (path: string) => ({ op: 'create', path, data: null, acl: openAcl, flags: 0 }) as const

/** Creates a znode as the spec does, and then overwrites some of its fields. */
const creatingWith = <Args extends object>(
  sample: Args,
  fields: (args: Args) => Partial<Znode>,
): NewRequest =>
  newRequest({
    kind: 'write',
    samples: [sample],
    evaluate(tree, args, { run }) {
      const done = run(tree, creation('/a/x'))
      if (done.err !== ErrorCode.Ok) return done
      const after = edit(done.tree, '/a/x', fields(args))
      return {
        tree: after,
        changes: done.changes.map((each) => ({ ...each, acl: after.get(each.path)!.acl })),
      }
    },
  })

/** @param overlooks an ephemeral znode that the move takes for a persistent one */
const moving = (overlooks: string) =>
  newRequest({
    kind: 'write',
    samples: [{ from: '/a/b/c', into: '/a/x' }],
    evaluate(tree, { from, into }, { runAll }) {
      const parts = [{ op: 'delete', path: from, version: -1 } as const, creation(into)]
      if (from === into) return { err: ErrorCode.BadArguments }
      if (!tree.has(overlooks) || from === overlooks) return runAll(tree, parts)
      const done = runAll(edit(tree, overlooks, { ephemeralOwner: 0n }), parts)
      if (done.err !== ErrorCode.Ok) return { err: done.err }
      return {
        ...done,
        tree: edit(done.tree, overlooks, { ephemeralOwner: tree.get(overlooks)!.ephemeralOwner }),
      }
    },
  })

function childSeesData(target?: string) {
  const DATA_CHANGED = {
    guard: 'isHere',
    actions: 'tellDataChanged',
    meta: { rule: 'WATCHER-31' },
    ...(target && { target }),
  }
  const watches = add({
    states: { watching: { states: { child: { states: { standard: { on: { DATA_CHANGED } } } } } } },
  })
  return {
    model: 'watcher',
    bounds: { connections: 1 },
    machines: { watches },
    replaces: ['WATCHER-31'],
    isLong: true,
  } as const
}

const matchingAll = (readsBits: boolean) => ({
  ...inService,
  replaces: ['ACL-24'],
  machines: {
    acl: provide<typeof aclMachine>({
      guards: {
        someEntryPermits: ({ event }) =>
          event.type === 'JUDGE' && event.acl.some(({ perms }) => !readsBits || (perms & event.perms) !== 0),
      },
    }),
  },
})

export const proposals: readonly Case[] = [
  {
    ...childSeesData('none'),
    change: 'a change of data uses up a child watch',
    why: 'it still fires once',
    verdict: 'holds',
  },
  {
    ...childSeesData(),
    change: 'a child watch reports changes of data, and stays',
    why: 'it fires again',
    verdict: 'violated',
    rule: 'WATCHER-80',
  },
  {
    ...matchingAll(true),
    change: 'each entry matches every client',
    why: 'it grants only its permissions',
    verdict: 'holds',
  },
  {
    ...matchingAll(false),
    change: 'each entry grants everything',
    why: 'that is more than another match',
    verdict: 'violated',
  },
  {
    change: 'a server joins on the word of one follower',
    why: 'that leader may have crashed',
    model: 'election',
    bounds: {},
    isLong: true,
    replaces: ['ELECTION-54', 'ELECTION-82'],
    machines: {
      election: provide<typeof electionMachine>({
        guards: {
          isDecidedOutside: ({ event }) => event.type === 'NOTIFICATION' && event.state === 'following',
        },
      }),
    },
    verdict: 'violated',
    rule: 'ELECTION-55',
  },
  {
    ...inService,
    change: 'a move is a deletion and a creation',
    why: 'both have all their checks',
    requests: { move: moving('') },
    verdict: 'holds',
  },
  {
    ...inService,
    change: 'a move accepts an ephemeral parent',
    why: 'its second path can be below one',
    requests: { move: moving('/a/d') },
    verdict: 'violated',
    rule: 'TREE-39',
  },
  {
    ...inService,
    change: 'a znode is created for any session',
    why: 'that session may not exist',
    requests: { bequeath: creatingWith({ heir: 2n }, ({ heir }) => ({ ephemeralOwner: heir })) },
    verdict: 'violated',
    rule: 'SERVICE-59',
  },
  {
    ...inService,
    change: 'an ACL is stored as it was sent, unless it is empty',
    why: 'it can have the scheme auth',
    requests: {
      guard: creatingWith({ rights: openAcl }, ({ rights }) => (rights.length > 0 ? { acl: rights } : {})),
    },
    verdict: 'violated',
    rule: 'ACL-44',
  },
  {
    ...inService,
    change: 'setACL refuses only some ACLs without ADMIN',
    why: 'a client can send the others',
    machines: {
      tree: provide<typeof treeMachine>({
        guards: {
          aversionMatches: ({ context: { asked } }) =>
            asked?.request.op !== 'setACL' ||
            asked.request.acl!.some(({ perms }) => (perms & Perms.ADMIN) !== 0 || perms === Perms.WRITE),
        },
      }),
    },
    replaces: ['TREE-64'],
    invariants: [
      {
        model: 'tree',
        rule: 'ADMIN-1',
        name: 'somebody can change the ACL of /a/b',
        broken: (tree) =>
          tree.get('/a/b')?.acl.every(({ perms }) => (perms & Perms.ADMIN) === 0) ? 'nobody can' : null,
      },
    ],
    verdict: 'violated',
    rule: 'ADMIN-1',
  },
]
