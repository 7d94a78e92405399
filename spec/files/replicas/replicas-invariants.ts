/** What must hold in each step of a replicated tree, whichever versions its servers run. */
import type { Invariant } from '../../notation/invariant.js'
import { isEqual } from '../../notation/is-equal.js'
import type { Znode } from '../../tree/tree-types.js'
import { ErrorCode, errorName } from '../../vocabulary/index.js'
import { findDifference } from '../recovery-invariants.js'
import type { Database } from '../replay-model.js'
import type { ReplicasWorld } from './replicas-world.js'
import type { Served } from './serve-replicated.js'

/** A served request with its `op`, or a restart. */
export type ReplicasStep = Pick<Served, 'world'> & Partial<Served> & { readonly op?: string }

export const formatServer = ({ servers }: ReplicasWorld, at: number): string =>
  `${servers[at]!.version} server ${at + 1}`

export const replicasInvariants: readonly Invariant<[step: ReplicasStep, before: ReplicasWorld]>[] = [
  {
    rule: 'SERVICE-27',
    name: 'each server can apply each transaction',
    broken: ({ world, op, halted }) =>
      halted && op
        ? `${formatServer(world, halted.server)} can't apply the transaction ${halted.haltsAt}`
        : null,
  },
  {
    rule: 'BROADCAST-80',
    name: 'each server can replay its log',
    broken: ({ world, op, halted }) =>
      halted && !op
        ? `${formatServer(world, halted.server)} can't start: it fails at ${halted.haltsAt}`
        : null,
  },
  {
    rule: 'SERVICE-25',
    name: 'servers have equal trees at equal zxids',
    broken: ({ world, halted }, before) => (halted || world === before ? null : compareServers(world)),
  },
  {
    rule: 'SERVICE-12',
    name: 'each request gets an answer',
    broken: ({ world, op, err, unknownTo }) =>
      err === null
        ? `${formatServer(world, unknownTo!)} doesn't know ${op}, and its client gets no answer`
        : null,
  },
  {
    rule: 'SERVICE-21',
    name: 'a request that fails has no effect',
    broken: ({ op, err, entry }) =>
      err && entry ? `${op} fails with ${errorName(err)}, and changes the tree` : null,
  },
  {
    rule: 'ACL-23',
    name: 'no mix grants a request that both versions forbid',
    broken({ op, unmixedErrs: errs }, { unmixed }) {
      if (!errs?.old || !errs.new) return null
      // An ensemble that has refused an earlier write may only lack the znode, so it needs the other's NoAuth.
      const witnesses = (['old', 'new'] as const).filter((version) => unmixed[version].hasGrantedAll)
      return witnesses.length === 2 || witnesses.some((version) => errs[version] === ErrorCode.NoAuth)
        ? `${op} succeeds, but old servers alone answer ${errorName(errs.old)}, and new ones ${errorName(errs.new)}`
        : null
    },
  },
  {
    rule: 'SERVICE-25',
    name: 'no mix refuses a request that both versions grant',
    broken: ({ op, err, isGrantedUnmixed }) =>
      err && isGrantedUnmixed
        ? `${op} fails with ${errorName(err)}, but succeeds on old servers alone, and on new ones`
        : null,
  },
]

/** Clients see only the spec's fields of a znode, so a version may keep notes of its own there. */
function withoutPrivateFields(memory: Database): Database {
  const znodes = [...memory.tree].map(([path, znode]): [string, Znode] => {
    const { data, acl, czxid, mzxid, pzxid, ctime, mtime, version, cversion, aversion, ephemeralOwner } =
      znode
    return [
      path,
      { data, acl, czxid, mzxid, pzxid, ctime, mtime, version, cversion, aversion, ephemeralOwner },
    ]
  })
  return { ...memory, tree: new Map(znodes) }
}

function compareServers(world: ReplicasWorld): string | null {
  const [first, second] = world.servers.map(({ memory }) => [
    [...memory.tree],
    memory.sessions,
    memory.orphans,
  ])
  if (isEqual(first, second)) return null
  const [upgraded, later] = world.servers.map(({ memory }) => withoutPrivateFields(memory))
  const difference = findDifference(later!, upgraded!)
  if (difference === null) return null
  const { subject, one = 'missing', other = 'missing' } = difference
  return `${subject} is ${other} on ${formatServer(world, 0)}, but ${one} on ${formatServer(world, 1)}`
}
