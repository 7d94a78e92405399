/** The state check of the replication tests: compares the members' trees with each other, with the spec's, and with the previous ones. */
import { parentOf } from '../../../../spec/tree/paths.js'
import { isSame } from '../../../compare/traces/compare-outputs.js'
import { formatValue } from '../../../compare/traces/format-event.js'
import { DeviationError } from '../oracle/deviation.js'
import type { MemberTree, ZnodeFields } from './member-tree.js'

export interface Survey {
  readonly due: MemberTree
  /** In the order of the servers. */
  readonly members: readonly MemberTree[]
}

export interface Difference {
  readonly error: DeviationError
  /** What is wrong, if it is so on all members. It then need not be a mistake of replication. */
  readonly common?: string
}

type Field = keyof ZnodeFields

/** The server chooses these values, or only the class Exact defines them. They must change only when the spec's do. */
const chosenFields: readonly Field[] = ['czxid', 'mzxid', 'pzxid', 'ctime', 'mtime', 'cversion']
const fieldsOfChildren: readonly Field[] = ['children', 'numChildren', 'cversion', 'pzxid']

/** Codes name neither servers nor paths, which depend on elections and on the moments of snapshots. */
export function* compareMembers(now: Survey, before: Survey | undefined): Generator<Difference> {
  const trees = [now.due, ...now.members]
  const paths = [...new Set(trees.flatMap((tree) => [...tree.keys()]))].sort()
  const partial = paths.filter((path) => !trees.every((tree) => tree.has(path)))
  for (const path of partial) yield { error: wrongPresence(path, now) }
  const parents = new Set(partial.map(parentOf))
  for (const path of paths.filter((each) => !partial.includes(each))) {
    const isUnreadable = now.members.some((tree) => tree.get(path)!.error !== undefined)
    for (const field of (isUnreadable ? ['error'] : Object.keys(now.due.get(path)!)) as Field[])
      if (!parents.has(path) || !fieldsOfChildren.includes(field))
        yield* compareField(path, field, now, before)
  }
  if (before !== undefined) yield* compareZxids(now, before)
}

function wrongPresence(path: string, { due, members }: Survey): DeviationError {
  const wrong = members
    .flatMap((tree, at) => (tree.has(path) === due.has(path) ? [] : `server ${at + 1}`))
    .join(', ')
  const { ephemeralOwner = 0n } = [due, ...members].find((tree) => tree.has(path))!.get(path)!
  const kind = ephemeralOwner === 0n ? 'znode' : 'ephemeral'
  return due.has(path)
    ? new DeviationError(
        'SERVICE-26',
        `member-lacks ${kind}`,
        `${path} is missing on ${wrong}`,
        ['it exists on all servers'],
        `a member lacks a committed ${kind}`,
      )
    : new DeviationError(
        'SERVICE-25',
        `member-keeps ${kind}`,
        `${path} exists on ${wrong}`,
        ['no such znode'],
        `a member has a deleted or uncommitted ${kind}`,
      )
}

function* compareField(
  path: string,
  field: Field,
  now: Survey,
  before: Survey | undefined,
): Generator<Difference> {
  const valueIn = (tree: MemberTree) => tree.get(path)?.[field]
  const format = (tree: MemberTree) => formatValue(valueIn(tree) ?? null)
  const agree = (trees: readonly MemberTree[]) =>
    trees.every((each) => isSame(valueIn(each), valueIn(trees[0]!)))
  const isChosen = chosenFields.includes(field)
  // Snapshots decide whether one member or all get a wrong value, so both have one code.
  const wrong = (found: string, allowed: string) =>
    new DeviationError(
      'SERVICE-25',
      `member-differs ${field}`,
      `the ${field} of ${path} is ${found}`,
      [allowed],
      `a znode's ${field.endsWith('zxid') ? 'zxid' : field} differs between members, or after a failover`,
    )
  if (!agree(now.members)) {
    const values = now.members.map((tree, at) => `${format(tree)} on server ${at + 1}`).join(', ')
    const allowed = `${isChosen ? 'the same' : format(now.due)} on all servers`
    yield { error: wrong(values, allowed) }
    return
  }
  const first = now.members[0]!
  if (!isChosen && !agree([first, now.due]))
    yield {
      error: wrong(`${format(first)} on all servers`, format(now.due)),
      common: `the value of ${field}`,
    }
  if (before === undefined || before.due.get(path)?.czxid !== now.due.get(path)!.czxid) return
  if (agree([before.due, now.due]) && agree(before.members) && !agree([first, ...before.members]))
    yield {
      error: wrong(`${format(first)} on all servers`, `${format(before.members[0]!)}, as before`),
      common: `the stability of ${field}`,
    }
}

/** SERVICE-20: a new znode has a greater zxid than all earlier ones, whichever member has led. */
function* compareZxids(now: Survey, before: Survey): Generator<Difference> {
  for (const [at, tree] of now.members.entries()) {
    const earlier = before.members[at]!
    const last = [...earlier.values()].reduce((max, { mzxid = 0n }) => (mzxid > max ? mzxid : max), 0n)
    for (const [path, { czxid }] of tree) {
      if (before.due.has(path) || !now.due.has(path) || czxid === undefined || czxid > last) continue
      const why = `the new znode ${path} has the czxid ${formatValue(czxid)} on server ${at + 1}`
      yield {
        error: new DeviationError(
          'SERVICE-20',
          'member-reuses-zxid',
          why,
          [`more than ${formatValue(last)}`],
          'zxids go back after a failover',
        ),
        common: 'the order of zxids',
      }
    }
  }
}
