/** The analysis behind `zoospec postmortem`: reads the files of an ensemble's servers, and reports lost or divergent data, its cause and a repair. */
import { adviceFor } from './advice.js'
import { diagnose, formatCause, isAfterReconfig } from './causes/explain.js'
import { discardedOf, endsOf, wasCommitted } from './discarded.js'
import { type Evidence, gatherEvidence } from './evidence.js'
import { pathsChangedBy } from './files/read-writes.js'
import type { ReadOptions, ServerFiles } from './files/server-files.js'
import { brokenHistory, wrongDigests } from './findings/broken-history.js'
import { explainDifferences } from './findings/differences.js'
import { failingStarts } from './findings/failing-starts.js'
import { fault, finding } from './findings/finding.js'
import { goneWrites } from './findings/gone-writes.js'
import { worstFirst } from './findings/kinds.js'
import { type DiagnosedEvidence, chooseKeptTree } from './kept-tree.js'
import { sidesOf } from './log-traces.js'
import { absentMembers, differentLists } from './members.js'
import { formerState, statesBeforeSnaps } from './overwritten.js'
import { contains } from './ranges.js'
import { type Report, reportFormat } from './report.js'
import { groupBy } from './group-by.js'
import { inOrder, namesOf, those } from './server-names.js'
import { tellStory } from './tell-story.js'
import { epochsOf } from './time-line.js'
import { verdictOf } from './verdict.js'

/** The report, and what is needed to read the files again. */
export type Postmortem = ReturnType<typeof postmortem>

const listedPaths = 5

/** @param path a znode whose story is wanted @param savedTo the folder of `--recover` */
export function postmortem(
  files: readonly ServerFiles[],
  options: ReadOptions,
  path?: string,
  savedTo?: string,
) {
  const evidence = gatherEvidence(files, options, path)
  const { servers, overwritten, uncompared, holes, repetitions } = evidence
  // Ranges of logged transactions that a later epoch omits. `isDead` ones provably never reached a quorum.
  const ranges = evidence.conflict === undefined ? discardedOf(evidence) : []
  // The servers' own logs name the ends of an overwritten history too, which has a finding of its own.
  const replaced = overwritten.flatMap(({ former }) => endsOf(former[0]!))
  const lacking = ranges
    .filter(({ isDead, last }) => isDead !== true && !replaced.includes(last))
    .map((each) => ({ ...each, paths: pathsChangedBy(each, servers, options).slice(0, listedPaths) }))
  const lost = lacking.filter(wasCommitted)
  // The files don't show whether these were committed.
  const open = lacking.filter((each) => !wasCommitted(each) && each.paths.length > 0)
  const { all, explained, orphans } = findAll(lost, open, evidence)
  const findings = all.map((each) => diagnose(each, evidence))
  const found = { ...evidence, findings, explained, former: formerStates([...lost, ...open], evidence) }
  const choice = chooseKeptTree(found)
  const [absent, sides] = [absentMembers(servers, evidence.members), findSides(found)]
  const { gist, steps } = adviceFor({ ...found, ...choice, absent, sides, savedTo })
  const causes = findings.map(formatCause)
  const report: Report = {
    format: reportFormat,
    ...verdictOf(found, absent, gist),
    servers: servers.map(({ name, snapshots, last, currentEpoch, log }) => {
      const why = uncompared.find(({ server }) => server === name)?.why ?? null
      const releases = [...(log?.releases ?? [])]
      return { name, folder: snapshots, last, currentEpoch, releases, uncompared: why }
    }),
    zxid: evidence.target,
    znodes: evidence.znodes,
    isCut: evidence.isCut,
    causes,
    differences: explained.map(({ state, finding, ...each }) => ({
      ...each,
      symptom: `is ${state}`,
      cause: all.indexOf(finding),
    })),
    lost,
    open,
    orphans,
    absent,
    sides,
    trees: choice.trees,
    irregular: [
      ...holes.flatMap((hole) => (hole.cause === 'snapshot' ? [] : { ...hole, kind: 'hole' as const })),
      ...repetitions.map((each) => ({ ...each, kind: 'repetition' as const })),
    ].map(({ kind, first, last, server }) => ({ kind, first, last, server: server.name })),
    epochs: epochsOf(evidence, ranges, causes),
    advice: steps,
    ...(path === undefined ? {} : { story: tellStory(path, evidence) }),
    problems: servers.flatMap(({ problems }) => problems),
  }
  return { ...found, ...choice, report }
}

function findAll(lost: Report['lost'], open: Report['lost'], evidence: Evidence) {
  const all = [...brokenHistory(evidence), ...goneWrites(evidence), ...failingStarts(evidence)]
  // Losses with known znodes come first, because they tell the operator more.
  for (const each of lost.toSorted((a, b) => Math.sign(b.paths.length) - Math.sign(a.paths.length)))
    all.push(fault(each.servers, each, { kind: 'lost', epoch: each.epoch, isOnQuorum: each.isOnQuorum }))
  const { explained, findings } = explainDifferences(all, evidence)
  const wrong = [...explained.flatMap((each) => each.wrong), ...findings.flatMap(({ servers }) => servers)]
  all.push(...findings, ...wrongDigests(wrong, evidence))
  for (const each of open.filter((range) => !explained.some(({ since }) => contains(range, since ?? -1n))))
    all.push(finding(each.servers, each, { kind: 'unproven' }))
  const held = evidence.compared.flatMap(({ orphans }) => orphans)
  const orphans = groupBy(held, ({ path }) => path).map((alike) => ({
    ...alike[0],
    servers: inOrder(alike.flatMap(({ servers }) => servers)),
  }))
  const orphan = orphans.find(({ path }) => !evidence.differing.has(path))
  if (orphan !== undefined) all.push(fault(orphan.servers, evidence.target, { ...orphan, kind: 'orphan' }))
  return { all: all.sort(worstFirst), explained, orphans }
}

/** Servers that have lost writes to another list of members may still serve as an ensemble of their own. */
function findSides({ conflict, findings, servers }: DiagnosedEvidence): Report['sides'] {
  if (conflict !== undefined) return sidesOf(conflict)
  const hasLists = differentLists(servers).length > 0
  const apart = findings.find((each) => each.kind === 'lost' && (hasLists || isAfterReconfig(each)))?.servers
  return apart === undefined ? [] : [namesOf(servers).filter((name) => !apart.includes(name)), apart]
}

/** Rewinds servers to the files that they had before they dropped writes. These states are candidates for the tree to keep. */
function formerStates(lacking: Report['lost'], { servers, overwritten, conflict, unshown }: Evidence) {
  return [
    ...overwritten.map((each) => each.former[0]!),
    // Only the first conflict is known, so no history tells what older files have of their own.
    ...(conflict === undefined ? [] : servers.flatMap(statesBeforeSnaps)),
    ...unshown.map(({ server, range }) => formerState(server, range.last)),
    ...lacking.flatMap(({ servers: names, last }) =>
      those(servers, names).flatMap((each) => (endsOf(each).includes(last) ? formerState(each, last) : [])),
    ),
    // A server sets snapshots aside at TRUNC or SNAP. They may hold writes that no later tree has.
    ...servers.flatMap((server) => server.droppedSnapshots.map(({ zxid }) => formerState(server, zxid))),
  ]
}
