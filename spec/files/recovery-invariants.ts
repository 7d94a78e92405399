/** What a recovery guarantees: it ends, and its result is the committed database. */
import type { Invariant } from '../notation/invariant.js'
import { isRecovered, type RecoveryWorld } from './recovery-world.js'
import { childPaths, type Database, formatAcl, lacksAcl } from './replay-model.js'

/** Everything that a database stores about a znode, as texts. `creations` and `children` decide the Stat's cversion (TREE-22). */
export function describeZnode(
  { tree, orphans = [] }: Database & { readonly orphans?: readonly string[] },
  path: string,
): Record<string, string> {
  const node = tree.get(path)!
  const { data, acl, cversion, ...numbers } = node
  return {
    children: `[${childPaths(tree, path)
      .filter((child) => !orphans.includes(child))
      .join()}]`,
    data: data === null ? 'null' : `[${data.join()}]`,
    acl: lacksAcl(node) ? 'missing' : formatAcl(acl),
    creations: String(cversion),
    ...Object.fromEntries(
      Object.entries(numbers)
        .map(([name, value]) => [name, String(value)] as const)
        .sort(([a], [b]) => (a < b ? -1 : 1)),
    ),
  }
}

/** A znode, one of its fields, or the sessions, with the values in two databases. A missing one is undefined. */
export interface Difference {
  readonly subject: string
  readonly one: string | undefined
  readonly other: string | undefined
}

/** The first difference, in the order of paths. Fields that only `one` has don't count: a variant's replay may keep notes there. */
export function findDifference(one: Database, other: Database): Difference | null {
  const both = [one, other]
  for (const path of [...new Set([...one.tree.keys(), ...other.tree.keys()])].sort()) {
    const [inOne, inOther] = both.map((each) => (each.tree.has(path) ? describeZnode(each, path) : undefined))
    if (!inOne || !inOther) return { subject: path, one: inOne && 'present', other: inOther && 'present' }
    for (const name of Object.keys(inOther))
      if (inOne[name] !== inOther[name])
        return { subject: `${name} of ${path}`, one: inOne[name], other: inOther[name] }
  }
  const [ofOne, ofOther] = both.map(({ sessions }) => `[${sessions.map(String).sort().join()}]`)
  return ofOne === ofOther ? null : { subject: 'sessions', one: ofOne, other: ofOther }
}

function compareWithCommitted({ context, committed }: RecoveryWorld): string | null {
  const difference = findDifference(context, committed)
  if (difference === null) return null
  const { subject, one, other } = difference
  if (other === 'present') return `${subject} is lost`
  if (one === 'present') return `${subject} exists, but not in the committed tree`
  return `${subject}: ${one} after the replay, but ${other} was committed`
}

export const recoveryInvariants: readonly Invariant<[world: RecoveryWorld]>[] = [
  {
    rule: 'FILES-46',
    name: 'snapshot and log yield the committed tree and sessions',
    broken: (world) => (isRecovered(world) ? compareWithCommitted(world) : null),
  },
]

export const recoveryGoal = {
  rule: 'SERVICE-70',
  name: 'a server can start from its snapshot and log',
  holds: isRecovered,
}
