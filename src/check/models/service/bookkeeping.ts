/** Postconditions of a write in the checker's models: every request must update versions, counts and quotas. */
import { parentOf } from '../../../../spec/tree/paths.js'
import { counting, countName, exceedsQuota, quotaFor } from '../../../../spec/tree/quota.js'
import type { Change, Settings, Tree } from '../../../../spec/tree/tree-types.js'
import type { Zxid } from '../../../../spec/vocabulary/index.js'
import { isSameValue } from '../../../core/machine/same-value.js'
import { type StepViolation, type Statement, statement } from '../statements.js'

const version = statement('TREE-59', 'a change of data raises the version')
const aversion = statement('TREE-65', 'a change of an ACL raises the aversion')
const cversion = statement('TREE-22', 'a znode counts every child that was ever created in it')
const pzxid = statement('TREE-20', 'pzxid is the zxid of the last change of children')
const counted = statement('TREE-93', 'a write updates the counts of its quota')
const limited = statement('TREE-40', 'nothing is added to a used-up hard quota')
const resolved = statement('ACL-44', 'no stored ACL has an entry of the scheme auth')

export const bookkeepingStatements = [version, aversion, cversion, pzxid, counted, limited, resolved]

interface Write {
  readonly before: Tree
  readonly after: Tree
  readonly changes: readonly Change[]
  readonly zxid: Zxid
  readonly settings: Settings
}

export const checkBookkeeping = (write: Write): readonly StepViolation[] =>
  write.before === write.after ? [] : [...checkStats(write), ...checkQuotas(write)]

function checkStats({ before, after, changes, zxid }: Write): readonly StepViolation[] {
  const violations: StepViolation[] = []
  for (const [path, is] of after) {
    const was = before.get(path)
    if (is.acl.some(({ id }) => id.scheme === 'auth'))
      violations.push({ ...resolved, found: `the ACL of ${path} has one` })
    // A new or recreated znode has no earlier Stat to compare with.
    if (was?.czxid !== is.czxid) continue
    const has = (type: Change['type']) => changes.some((each) => each.type === type && each.path === path)
    const children = (type: Change['type']) =>
      changes.filter((each) => each.type === type && parentOf(each.path) === path).length
    // A request can write several times, so the trees show only a lower bound.
    const atLeast = (
      rule: Statement,
      field: 'version' | 'aversion' | 'cversion' | 'pzxid',
      min: number | Zxid,
    ) => {
      const value = is[field]
      if (value < min)
        violations.push({ ...rule, found: `${path} has ${field} ${value}, expected at least ${min}` })
    }
    atLeast(version, 'version', was.version + (has('dataChanged') ? 1 : 0))
    atLeast(aversion, 'aversion', was.aversion + (isSameValue(was.acl, is.acl) ? 0 : 1))
    atLeast(cversion, 'cversion', was.cversion + children('created'))
    atLeast(pzxid, 'pzxid', children('created') + children('deleted') > 0 ? zxid : was.pzxid)
  }
  return violations
}

function checkQuotas({ before, after, changes, settings }: Write): readonly StepViolation[] {
  // A write to the quotas themselves can set any counts.
  if (changes.some(({ path }) => path.startsWith('/zookeeper/quota/'))) return []
  const growths = [...new Set(changes.map(({ path }) => path))].map((path) => ({
    path,
    count: Number(after.has(path)) - Number(before.has(path)),
    bytes: (after.get(path)?.data?.length ?? 0) - (before.get(path)?.data?.length ?? 0),
  }))
  const expected = growths.reduce(
    (tree, { path, count, bytes }) => counting(tree, path, count, bytes),
    before,
  )
  return [...before.keys()].flatMap((counts) => {
    // If `counts` is a quota's `zookeeper_stats` znode, `root` is the subtree that it counts.
    const root = quotaFor(counts, countName)
    if (root === undefined) return []
    const [is, due] = [after, expected].map((tree) =>
      new TextDecoder().decode(tree.get(counts)!.data ?? undefined),
    )
    if (is !== due) return { ...counted, found: `the quota of ${root} has ${is}, expected ${due}` }
    const within = growths.filter(({ path }) => `${path}/`.startsWith(`${root}/`))
    // TREE-92: parts that each fit may exceed a limit together, so only the first znode or byte must fit.
    const first = (unit: 'count' | 'bytes') => (within.reduce((sum, each) => sum + each[unit], 0) > 0 ? 1 : 0)
    return settings.enforceQuota && exceedsQuota(before, root, first('count'), first('bytes'))
      ? { ...limited, found: `${root} grows to ${is}` }
      : []
  })
}
