/** Finds, for each znode that differs, the servers that are wrong and the transaction at which they left the history. */
import type { Zxid } from '../../spec/vocabulary/index.js'
import { numbered } from '../base/text/format-numbers.js'
import { formatHex } from '../core/tree/zxid.js'
import { type Deviation, causeOf, type Traces } from './causes.js'
import { type Comparison, keyOf, type States, type ZnodeState } from './compare-servers.js'
import type { Reading } from './files/server-files.js'
import { knownBugs } from './known-bugs.js'
import type { History } from './history.js'
import { byZxid, contains } from './ranges.js'
import type { Cause, Difference } from './report.js'
import { inOrder, named } from './server-names.js'
import { type Change, storiesOf, type Story } from './znode-stories.js'

export type Explained = Omit<Difference, 'cause'> & { readonly cause: Cause }

/** The most transactions that get a cause each. */
const mostAlike = 3

/** The znodes that differ, and those that a repetition has damaged on all servers. */
export function explainAll(
  { asked, differing, compared }: Comparison,
  suspects: ReadonlySet<string>,
  traces: Traces,
  reading: Reading,
): Explained[] {
  const looked = new Map(
    [...asked].filter(([at]) => suspects.has(at) && compared.length > 0).concat([...differing]),
  )
  const shown = [...looked.values()].flatMap((states) =>
    [...states.values()].flatMap((znode) => (znode ? [znode.czxid, znode.mzxid] : [])),
  )
  const runs = traces.servers.flatMap(({ runs, dropped }) => [...runs, ...dropped])
  const stories = storiesOf(looked.keys(), runs, { most: 20, wanted: new Set(shown) }, reading)
  const explained = [...looked]
    .map(([at, states]) => explain(at, states, stories.get(at)!, traces))
    .filter(
      (each) =>
        differing.has(each.path) || (each.cause.isLikely && each.cause.bugs[0] === knownBugs.logThread),
    )
    .sort(mostTellingFirst)
  return withJoinedCauses(explained)
}

/** Servers that lack many transactions in the same way have one fault, and not one for each. */
function withJoinedCauses(explained: readonly Explained[]): Explained[] {
  const kindOf = ({ trace, zxid }: Cause) => trace.replace(formatHex(zxid), '')
  const kinds = new Map<string, Map<Zxid, Cause>>()
  for (const { cause } of explained)
    kinds.set(kindOf(cause), (kinds.get(kindOf(cause)) ?? new Map<Zxid, Cause>()).set(cause.zxid, cause))
  const joined = new Map<string, Cause>()
  for (const [kind, causes] of kinds) {
    if (causes.size <= mostAlike) continue
    const zxids = [...causes.keys()].sort(byZxid)
    const first = causes.get(zxids[0]!)!
    const more = `${numbered(zxids.length - 1, 'later transaction')} up to ${formatHex(zxids.at(-1)!)}`
    joined.set(kind, { ...first, trace: `${first.trace}, and likewise ${more}` })
  }
  return explained.map((each) => ({ ...each, cause: joined.get(kindOf(each.cause)) ?? each.cause }))
}

/** Znodes with a likely cause, then those that exist on one side only, then the earliest. */
function mostTellingFirst(one: Explained, other: Explained): number {
  const rank = ({ cause, states }: Explained) =>
    (cause.isLikely ? 0 : 2) + (states.some(({ znode }) => znode === null) ? 0 : 1)
  return rank(one) - rank(other) || byZxid(one.since ?? 0n, other.since ?? 0n)
}

/** Servers with equal znodes, the largest group first. */
export function groupsOf(states: States): Difference['states'] {
  const groups = new Map<string, { servers: string[]; znode: ZnodeState | null }>()
  for (const name of inOrder(states.keys())) {
    const znode = states.get(name)!
    const group = groups.get(keyOf(znode)) ?? { servers: [], znode }
    groups.set(keyOf(znode), group)
    group.servers.push(name)
  }
  return [...groups.values()].sort((a, b) => b.servers.length - a.servers.length)
}

function explain(path: string, states: States, { changes }: Story, traces: Traces): Explained {
  const groups = groupsOf(states)
  const deviations = groups.flatMap(
    ({ servers, znode }) =>
      deviationOf(servers, znode, changes, traces.history) ??
      missedInHole(servers, znode, groups, traces) ??
      [],
  )
  const [deviation] = traces.conflict === undefined ? deviations : []
  if (deviation === undefined) {
    const symptom = `is not the same on ${groups.map(({ servers }) => named(servers)).join(' as on ')}`
    return {
      path,
      symptom,
      wrong: [],
      since: null,
      isServed: true,
      states: groups,
      cause: traces.conflict ?? unexplained(groups),
    }
  }
  const cause = causeOf(deviation, traces)
  // A repetition after the snapshot takes effect only when it is replayed.
  const isServed = traces.compared.some(
    ({ server, snapshot }) =>
      deviation.servers.includes(server.name) &&
      snapshot >= deviation.zxid &&
      !traces.repetitions.some((each) => each.server === server && each.after > snapshot),
  )
  const wrong = inOrder(deviations.flatMap(({ servers }) => servers))
  return {
    path,
    symptom: symptomOf(deviation),
    wrong,
    since: deviation.zxid,
    isServed,
    states: groups,
    cause,
  }
}

function deviationOf(
  servers: readonly string[],
  znode: ZnodeState | null,
  changes: readonly Change[],
  history: History,
): Deviation | undefined {
  const extra = [znode?.czxid, znode?.mzxid].find((zxid) => zxid !== undefined && history.excludes(zxid))
  if (extra !== undefined)
    return { kind: 'extra', servers, znode, zxid: extra, op: extra === znode!.czxid ? 'create' : 'setData' }
  const committed = changes.filter(({ zxid }) => !history.excludes(zxid))
  const uncommitted = changes.findLast(
    ({ zxid, op }) => history.excludes(zxid) && op === (znode === null ? 'delete' : 'setACL'),
  )
  const missed = znode === null ? missedCreation(committed) : missedChange(znode, committed)
  if (
    znode === null &&
    uncommitted !== undefined &&
    uncommitted.zxid > (missed?.zxid ?? 0n) &&
    committed.at(-1)?.op !== 'delete'
  )
    return { kind: 'extra', servers, znode, zxid: uncommitted.zxid, op: 'delete' }
  return missed && { kind: 'missed', servers, znode, zxid: missed.zxid, op: missed.op }
}

/** No log has the change, but these servers' logs have a hole, and another server's znode shows a change in it. */
function missedInHole(
  servers: readonly string[],
  znode: ZnodeState | null,
  groups: Difference['states'],
  { holes }: Traces,
): Deviation | undefined {
  const holesOf = (name: string) =>
    holes.filter(({ server, cause }) => server.name === name && cause !== 'snapshot')
  const whole = groups.find((group) => group.servers.some((name) => holesOf(name).length === 0))
  const own = servers.flatMap(holesOf)
  if (whole === undefined || whole.servers === servers || own.length === 0) return undefined
  const op = whole.znode === null ? 'delete' : znode?.czxid === whole.znode.czxid ? 'setData' : 'create'
  const zxid =
    op === 'create'
      ? whole.znode!.czxid
      : (whole.znode?.mzxid ?? own.find(({ last }) => last > znode!.czxid)?.last)
  return zxid !== undefined && own.some((hole) => contains(hole, zxid))
    ? { kind: 'missed', servers, znode, zxid, op }
    : undefined
}

/** The last creation, unless the znode was deleted since. */
function missedCreation(committed: readonly Change[]): Change | undefined {
  if (committed.at(-1)?.op === 'delete') return undefined
  return committed.findLast(({ op }) => op === 'create')
}

/** The first deletion or change of its data after what the server has. */
function missedChange({ czxid, mzxid }: ZnodeState, committed: readonly Change[]): Change | undefined {
  const isSameMulti = (zxid: Zxid) => zxid === czxid && committed.at(-1)?.op === 'delete'
  return (
    committed.find(({ op, zxid }) => op === 'delete' && (zxid > czxid || isSameMulti(zxid))) ??
    committed.find(({ op, zxid }) => op !== 'setACL' && zxid > mzxid)
  )
}

function symptomOf({ kind, op, servers }: Deviation): string {
  const on = `on ${named(servers)}`
  if (kind === 'extra')
    return {
      create: `exists only ${on}`,
      delete: `is deleted only ${on}`,
      setData: `has other data ${on}`,
      setACL: `has another ACL ${on}`,
    }[op]
  return {
    create: `is missing ${on}`,
    delete: `is back ${on} after its deletion`,
    setData: `has old data ${on}`,
    setACL: `has an old ACL ${on}`,
  }[op]
}

function unexplained(groups: Difference['states']): Cause {
  return {
    trace: 'no log has the transaction at which they parted',
    rule: 'BROADCAST-74',
    servers: [],
    zxid: groups.find(({ znode }) => znode !== null)?.znode?.mzxid ?? 0n,
    bugs: [],
    isLikely: false,
    wanted: 'older transaction logs, from a backup',
  }
}
