/** Finds a test case's conformance class, such as Essential (applications rely on it) or Exact (Apache does it). A failure has its clause's class. */
import { rules } from '../../base/io/read-rules.js'
import { type Clause, type ConformanceClass, parseRule } from '../../base/rules/rule-clauses.js'
import type { Asked } from '../../../spec/service/service-events.js'
import { ErrorCode, extensions, operations } from '../../../spec/vocabulary/index.js'
import { hasOddInput } from './case-rarity.js'
import type { Case, Step } from './case.js'
import type { Suite } from './result.js'
import { featuresOf } from './target/features-of.js'
import { type Feature, features } from './target/target.js'

const parsed = new Map<string, readonly Clause[]>()

/** Empty if the rule is not the spec's. */
export function clausesOf(id: string): readonly Clause[] {
  const rule = rules().get(id)
  if (!parsed.has(id)) parsed.set(id, rule ? parseRule(rule).clauses : [])
  return parsed.get(id)!
}

/** A rule's first MUST clause for the side under test, client or server; otherwise its first clause. */
export function mainClause(id: string, suite?: Suite): Clause | undefined {
  const all = clausesOf(id)
  const own = all.filter((each) => (each.class === 'Client') === (suite === 'client'))
  const clauses = own.length > 0 ? own : all
  return clauses.find(({ level }) => level === 'MUST') ?? clauses[0]
}

/** The features that the class Essential doesn't require, with the rules that do. */
const exactFeatures: Partial<Record<Feature, string>> = {
  ttl: 'TREE-32',
  getAllChildrenNumber: 'TREE-76',
  getEphemerals: 'TREE-77',
  multiRead: 'TREE-78',
  quotas: 'TREE-93',
  reconfig: 'SERVICE-36',
  whoAmI: 'SERVICE-38',
  sasl: 'WIRE-55',
  ...Object.fromEntries(
    extensions.map((op) => [op, 'rule' in operations[op] ? operations[op].rule : 'WIRE-50']),
  ),
}

export const rulesOfExactFeatures = (each: Case): readonly string[] =>
  [...featuresOf(each)].flatMap((feature) => exactFeatures[feature] ?? [])

/** Undefined if the class Essential requires the operation. */
export const findRuleOfExactOperation = (op: string | undefined): string | undefined =>
  Object.entries(exactFeatures).find(([feature]) => features[feature as Feature] === op)?.[1]

/** The cases that were written for an Exact clause of an otherwise Essential rule, by their titles. */
export const exactTitles: Readonly<Record<string, RegExp>> = {
  'ACL-40b': /: duplicate entries are/,
  'ACL-42': /: a digest's (id has two parts|second part may be)/,
  'ACL-43b': /: an IPv6 address has eight groups/,
  'ACL-43c': /: (leading zeros change nothing|an address has only decimal)/,
  'ACL-61b':
    /: (an ACL|a new permission) applies (from the next request|to requests that are sent right after)/,
  'SERVICE-22c': /: (a deletion sees that a pending closeSession|a znode can be deleted when its last child)/,
  'SERVICE-30b': /: (auth is answered with zxid 0|a failed auth is answered AuthFailed|auth .*null .* fails)/,
  'SESSION-16b': /: the password of a new session is ignored/,
  'SESSION-25b': /: auth requests alone/,
  'SESSION-26b': /: the timeout of the last handshake counts/,
  'SESSION-31d': /: a server that was paused ends no session/,
  'SESSION-42b':
    /: (a refusal consists|a wrong password is refused in the same|a null password|a password of|the refusal of an old)/,
  'SESSION-44b': /: after a wrong password, the session loses/,
  'SESSION-62b': /: a client is notified of its own deleted ephemerals/,
  'TREE-15a': /: the root and the service's own znodes exist already/,
  'TREE-82': /: multi createTTL sees the/,
  'WATCHER-50b': /: an undefined type is refused/,
  'WATCHER-52b': /WATCHER-52: (checkWatches (fails|checks|doesn't)|a watch that has fired|a renewed session)/,
  'WATCHER-60b': /: missed changes are reported in the order/,
  'WATCHER-65b': /each list/,
  'WIRE-22b': /: (an old client, whose handshake|a new client gets a readOnly byte)/,
  'WIRE-32b': /: (a ping with another xid|xids are returned, even)/,
}

export const exactClauseOf = ({ name }: Case): string | undefined =>
  Object.keys(exactTitles).find((id) => exactTitles[id]!.test(name))

export const hasEmptyAcl = ({ commands }: Step): boolean =>
  commands.some((each) => each.type === 'request' && isWithEmptyAcl(each.request))

const isWithEmptyAcl = (request: Asked): boolean =>
  'ops' in request ? request.ops.some(isWithEmptyAcl) : 'acl' in request && request.acl?.length === 0

/** Whether a case tests what no application relies on: odd input, a feature of the class Exact, or malformed bytes. */
export function isBeyondEssential(each: Case): boolean {
  if (
    each.steps.some((step) => hasOddInput(step) || hasEmptyAcl(step)) ||
    rulesOfExactFeatures(each).length > 0
  )
    return true
  if (each.kind !== 'bytes') return false
  const { closes = false, replies = [] } = each.exchange('')
  return (closes && replies.length === 0) || replies.some(({ err }) => err === ErrorCode.MarshallingError)
}

/** A case is Essential only if all its rules and requests are. */
export function classOfCase(each: Case, suite?: Suite): ConformanceClass {
  if (suite === 'client') return 'Client'
  if (suite === 'peer' || suite === 'real') return 'Peer'
  if (each.kind === 'files') return 'Files'
  const named = each.rules.map((id) => mainClause(id)?.class)
  if (named.includes('Hardening')) return 'Hardening'
  if (each.name.includes(' is reported before ')) return 'Exact' // TREE-14: which of two errors wins
  return named.includes('Exact') || exactClauseOf(each) !== undefined || isBeyondEssential(each)
    ? 'Exact'
    : 'Essential'
}
