/**
 * ZOOKEEPER-4689: the replay keeps the snapshot's ACL numbers, and counts their references. It numbers new ACLs from the end of
 * the snapshot's list, although znodes of the snapshot can have later numbers.
 */
import { addAcl, findAclNumber } from '../files/acl-numbers.js'
import type { RecoveryContext, RecoveryEvent } from '../files/recovery-machine.js'
import { replayCloseSession, replayCreate, replayDelete, replaySetAcl } from '../files/replay-model.js'
import { named } from '../notation/named.js'
import { type Acl, unknownAcl } from '../vocabulary/index.js'
import { patch } from './patch.js'
import { bring, provide } from './provide.js'
import { chain, defineVariant } from './variant.js'

type Context = Required<RecoveryContext>

const { does } = named<Context, RecoveryEvent>()

/** Drops the ACLs without a reference, and looks up each znode's ACL by its number. */
function resolve(context: Context): Context {
  const aclTable = context.aclTable.map((acl, number) => (context.aclCounts[number] ? acl : null))
  const znodes = [...context.tree].map(
    ([path, node]) => [path, { ...node, acl: aclTable[context.aclNumbers[path]!] ?? unknownAcl }] as const,
  )
  return { ...context, aclTable, tree: new Map(znodes) }
}

/** A number without an ACL isn't counted. */
function count(context: Context, number: number, change: 1 | -1): Context {
  const { aclTable, aclCounts } = context
  if (!aclTable[number]) return context
  return { ...context, aclCounts: { ...aclCounts, [number]: (aclCounts[number] ?? 0) + change } }
}

function load(context: Context): Context {
  const numbers = Object.values(context.aclNumbers)
  return resolve(numbers.reduce((each, number) => count(each, number, 1), { ...context, aclCounts: {} }))
}

function acquire(context: Context, { path, acl }: { path: string; acl: readonly Acl[] }): Context {
  const aclTable = addAcl(context.aclTable, acl)
  const number = findAclNumber(aclTable, acl)!
  const aclNumbers = { ...context.aclNumbers, [path]: number }
  return resolve(count({ ...context, aclTable, aclNumbers }, number, 1))
}

function release(context: Context, path: string): Context {
  const { [path]: number, ...aclNumbers } = context.aclNumbers
  return resolve(count({ ...context, aclNumbers }, number!, -1))
}

const releaseDeleted = (context: Context): Context =>
  Object.keys(context.aclNumbers)
    .filter((path) => !context.tree.has(path))
    .reduce(release, context)

export const variant = defineVariant({
  id: 'zookeeper-4689',
  title: 'the replay gives a new ACL a number that znodes of the snapshot have already',
  forbidden: ['ACL-25'],
  bounds: { model: 'recovery', writes: 2 },
  machines: {
    recovery: chain(
      bring({ actions: { loadAcls: does(load) } }),
      patch({ states: { saved: { on: { CRASH: { actions: 'loadAcls' } } } } }),
      provide({
        actions: {
          supplyAcl: does<'CREATE'>(acquire),
          replayCreate: does<'CREATE'>((context, event) =>
            acquire({ ...context, ...replayCreate(context, event) }, event),
          ),
          replaySetAcl: does<'SET_ACL'>((context, event) =>
            context.tree.has(event.path)
              ? acquire(release({ ...context, ...replaySetAcl(context, event) }, event.path), event)
              : {},
          ),
          replayDelete: does<'DELETE'>((context, event) =>
            releaseDeleted({ ...context, ...replayDelete(context, event) }),
          ),
          replayCloseSession: does<'CLOSE_SESSION'>((context, event) =>
            releaseDeleted({ ...context, ...replayCloseSession(context, event) }),
          ),
        },
      }),
    ),
  },
})
