/** Writes the summary of `postmortem.ts`: the lost or divergent data, the repair, the cause, and the questions that the files leave open. */
import { amount, duration } from '../base/text/format-numbers.js'
import { formatHex } from '../core/tree/zxid.js'
import { parentOf } from './behind.js'
import { begunLater } from './causes/acts.js'
import { formatCause } from './causes/explain.js'
import { findCaveats } from './caveats.js'
import { maxZnodes, pathsChangedBy } from './files/read-writes.js'
import { lastTimeOf } from './files/scan-server.js'
import type { DiagnosedEvidence } from './kept-tree.js'
import { earlier } from './ranges.js'
import { groupBy } from './group-by.js'
import { doing, named, namesOf, those } from './server-names.js'

/** The number of affected subtrees that the summary names. */
const leadingSubtrees = 3

/**
 * The first finding decides the verdict.
 * @param absent the members whose folders weren't given
 * @param gist the advice in one sentence; undefined without findings
 */
export function verdictOf(found: DiagnosedEvidence, absent: readonly string[], gist: string | undefined) {
  const { findings, uncompared } = found
  const { subtrees, leading } = countBySubtree(found)
  const caveats = [...findCaveats(found)]
  const summary = gist
    ? [...withFindings(found, leading, gist)]
    : [...withoutFindings(found, absent), ...caveats.map((each) => `Warning: ${each}`)]
  const isOpen = findings.length + uncompared.length + absent.length > 0
  const verdict = findings[0]?.isCertain === true ? 'fault' : isOpen ? 'unknown' : 'clean'
  const unknowns = [...unknownsOf(found, absent), ...(gist ? caveats : [])]
  return { verdict, sentence: summary.join('. '), summary, subtrees, unknowns } as const
}

/**
 * Groups the affected znodes by top-level znode and state, into lines such as `/app, 12 znodes: missing on server 3`. Certain
 * groups come first, then larger ones. `leading` are the lines for the summary. `isCut` marks a truncated list.
 */
function countBySubtree({ findings, explained, servers, reading, unserved, isCut }: DiagnosedEvidence) {
  const znodes = new Map(explained.map(({ path, state }) => [path, { path, state, isCut, isCertain: true }]))
  const anew = begunLater(servers)
  for (const finding of findings) {
    const { kind, range, isCertain, acts } = finding
    if (kind !== 'overwritten' && kind !== 'lost' && kind !== 'unproven') continue
    const holders = kind === 'overwritten' ? finding.former : those(servers, finding.servers)
    // If the other servers began again from an empty tree, all writes of the holders are lost, from the first zxid on.
    const isAnew = kind === 'lost' && anew.length > 0 && !anew.some((each) => holders.includes(each))
    const paths = pathsChangedBy(isAnew ? { ...range, first: 1n } : range, holders, reading)
    const fate = isCertain ? 'lost' : acts.length > 0 ? 'perhaps lost' : 'perhaps never committed'
    const state = `${fate} (written on ${named(finding.servers)})`
    for (const path of paths.filter((each) => !znodes.has(each)))
      znodes.set(path, { path, state, isCut: paths.length === maxZnodes, isCertain })
  }
  // A znode that all servers lack may have had children that no file names. They make the count a range.
  const everywhere = new Set(explained.flatMap(({ path, states }) => (states.length === 1 ? path : [])))
  const unnamedBelow = (path: string) => (everywhere.has(path) ? (unserved.get(path)?.unnamed ?? 0) : 0)
  const groups = groupBy(znodes.values(), ({ path, state }) => `${path.split('/')[1]}/${state}`)
  groups.sort((a, b) => Number(b[0].isCertain) - Number(a[0].isCertain) || b.length - a.length)
  const subtrees = groups.map((group) => {
    const [{ path, state, isCut }] = group
    if (group.length === 1) return `${path} is ${state}`
    let root = path
    while (root !== '/' && !group.every((each) => `${each.path}/`.startsWith(`${root}/`)))
      root = parentOf(root)
    const limit = group.reduce((sum, each) => sum + 1 + unnamedBelow(each.path), 0)
    const range = limit > group.length ? `${amount(group.length)} to ${amount(limit)}` : amount(limit)
    return `${root}, ${isCut ? `at least ${amount(group.length)}` : range} znodes: ${state}`
  })
  // The summary names only the groups that are as certain as the first finding.
  const decisive = groups.filter(([{ isCertain }]) => isCertain === findings[0]?.isCertain)
  const leading = subtrees.slice(0, Math.min(decisive.length, leadingSubtrees))
  const total = `${decisive.some(([each]) => each.isCut) ? 'at least ' : ''}${amount(decisive.flat().length)} znodes`
  if (decisive.length > leading.length) leading.push(`And more: ${total} in all`)
  return { subtrees, leading }
}

function* withFindings({ findings, uncompared }: DiagnosedEvidence, shown: readonly string[], gist: string) {
  const { isCertain, data, kind, acts } = findings[0]!
  const { trace, act, candidates, bugs, isLikely, doubt } = formatCause(findings[0]!)
  const mayDiffer =
    uncompared.length > 0 || data !== undefined || findings.some((each) => each.kind === 'fatal')
  const caution = mayDiffer ? 'not certain:' : 'no difference, but'
  if (shown.length > 0) yield* shown
  else if (['lost', 'forgotten', 'cut'].includes(kind))
    yield `writes ${isCertain ? 'are' : 'may be'} lost: ${trace}`
  else yield isCertain ? trace : `${caution} ${trace}`
  yield `To do: ${gist}`
  if (shown.length > 0) yield `Evidence: ${trace}`
  if (act !== undefined || isLikely) yield `Cause: ${act ?? bugs[0]!.id}`
  if (candidates && (isCertain || acts.length > 0))
    yield `Possible causes: ${[...candidates, ...(bugs.length > 0 ? ['a known bug'] : [])].join('; ')}`
  if (doubt !== undefined) yield `But ${doubt}`
}

function withoutFindings(
  { servers, compared, uncompared, history }: DiagnosedEvidence,
  absent: readonly string[],
) {
  const who = named(compared.map(({ server }) => server.name))
  const agree = compared.length > 1 ? `${who} agree` : `no fault in the files of ${who} alone`
  const open = uncompared.map(({ server, why }) => `Server ${server} can't be compared: ${why}`)
  if (absent.length > 0) open.push(`The data directories of ${named(absent)} would tell more`)
  if (open.length > 0 || compared.length === 1) return compared.length === 0 ? open : [agree, ...open]
  const behind = namesOf(servers.filter(({ last }) => history.upTo(last) < history.head))
  if (behind.length === 0)
    return ['no difference; every committed transaction in these files is on every server']
  const common = servers.map(({ last }) => history.upTo(last)).reduce(earlier)
  const times = servers.map(lastTimeOf).filter((time) => time > 0)
  const seconds = (Math.max(...times) - Math.min(...times)) / 1000
  const apart = seconds >= 1 ? `; by their last writes, the copies were taken ${duration(seconds)} apart` : ''
  return [
    `no difference up to ${formatHex(common)}${apart}`,
    `The files can't show whether ${doing(behind, 'was', 'were')} copied earlier, down, or set back`,
  ]
}

function* unknownsOf({ servers, compared, events }: DiagnosedEvidence, absent: readonly string[]) {
  if (absent.length > 0) yield `${doing(absent, 'is a member', 'are members')} too, with no directory here`
  const silent = namesOf(servers.filter(({ log }) => (log?.lines.length ?? 0) === 0))
  if (silent.length > 0 && servers.length + absent.length > 1)
    yield `there is no log of ${named(silent)} (--log). Writes that were cut off or deleted show only there`
  const bare = namesOf(servers.filter((each) => each.snapshotFiles.length === 0 && each.runs.length > 0))
  if (bare.length > 0) yield `${doing(bare, 'has', 'have')} no snapshot, so only logs were read`
  const unchecked = compared.filter(({ unknownDigests }) => unknownDigests !== undefined)
  const names = unchecked.map(({ server }) => server.name)
  if (names.length > 0)
    yield `${doing(names, 'has', 'have')} digests of the unknown version ${unchecked[0]!.unknownDigests}. They would tell whether the leader had the same tree`
  const undated = events.flatMap(({ server, isUndated }) => (isUndated ? server : []))
  if (undated.length > 0) yield `the log of ${named(undated)} has no clear dates, so only its order counts`
}
