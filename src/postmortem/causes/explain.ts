/** Root cause analysis for `postmortem.ts`: attributes a finding to a known bug or an operator's action. Ambiguous evidence only yields candidates. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import { epochOf } from '../../core/tree/zxid.js'
import type { Evidence } from '../evidence.js'
import { reconfigsOf } from '../files/scan-server.js'
import type { Finding } from '../findings/finding.js'
import { describe, type Description } from '../findings/kinds.js'
import { contains } from '../ranges.js'
import type { Cause } from '../report.js'
import { those } from '../server-names.js'
import { type Act, actsOfDamage, actsOfLoss, formatAct, isProven } from './acts.js'
import { type KnownBug, knownBugs as bugs, possibleIn } from './known-bugs.js'

interface Suspects {
  readonly bugs: readonly KnownBug[]
  /** Whether the evidence singles out the one bug. */
  readonly isLikely: boolean
}

/**
 * An `Act` is an operator's action. `acts` are all that have evidence, and `act` is set if there is just one and it is proven.
 */
export type Diagnosis = Finding & Description & Suspects & { acts: readonly Act[]; act: Act | undefined }

const likely = (bug: KnownBug): Suspects => ({ bugs: [bug], isLikely: true })
const possible = (...some: KnownBug[]): Suspects => ({ bugs: some, isLikely: false })
/** A server lacks transactions: its log skips them (`hole`), its tree does (`missed`), or its tree's digest is wrong. */
const isGap = ({ kind }: Finding): boolean => kind === 'hole' || kind === 'missed' || kind === 'digest'
/** Writes are outside the ensemble's history (`forked`), or perhaps in no file at all (`gone`). */
const isLoss = ({ data }: Description): boolean => data === 'forked' || data === 'gone'

export function diagnose(finding: Finding, evidence: Evidence): Diagnosis {
  const description = describe(finding)
  const acts = isLoss(description) ? actsOfLoss(finding, evidence) : []
  if (isGap(finding)) acts.push(...actsOfDamage(finding, evidence))
  const releases = evidence.servers.flatMap(({ log }) => [...(log?.releases ?? [])])
  const suspects = suspectsOf(finding, evidence)
  // An operator who changes folders can cause the same findings as these bugs. So a proven act rules the bugs out, and a bug is
  // likely only if the text logs name an Apache release.
  const isImitable = ['hole', 'extra', 'lost'].includes(finding.kind) && !isAfterReconfig(suspects)
  const unfixed = possibleIn(releases, isImitable && acts.some(isProven) ? [] : suspects.bugs)
  const isLikely = suspects.isLikely && unfixed.length > 0 && (!isImitable || releases.length > 0)
  const act = acts.length === 1 && finding.isCertain && !isLikely ? acts.find(isProven) : undefined
  return { ...finding, ...description, acts: isLikely ? [] : acts, act, bugs: unfixed, isLikely }
}

export const isAfterReconfig = (suspects: Suspects): boolean => suspects.bugs[0] === bugs.forgottenMembers

export function formatCause(diagnosis: Diagnosis): Cause {
  const { trace, rule, servers, range, bugs, isLikely, isCertain, doubt, act, acts, warning, repair } =
    diagnosis
  const isOpen = (isGap(diagnosis) || isLoss(diagnosis)) && act === undefined && !isLikely && !repair
  const unrecorded = ['files were deleted, restored or rolled back']
  if (diagnosis.data === 'forked' && acts.length === 0)
    unrecorded.push('a server ran alone or with other members')
  const candidates = [...acts.map(formatAct), ...(acts.some(isProven) ? [] : unrecorded)]
  const cause = { trace, rule, servers, zxid: range.first, bugs, isLikely }
  return {
    ...cause,
    ...(!isCertain && { doubt: doubt! }),
    ...(act && { act: formatAct(act) }),
    ...(isOpen && { candidates, wanted: 'all servers’ own logs at level INFO (--log), and older backups' }),
    ...(isLoss(diagnosis) && { needsChoice: true }),
    ...(warning && { warning }),
    ...(repair && { repair }),
  }
}

function suspectsOf(finding: Finding, evidence: Evidence): Suspects {
  const zxid = finding.range.first
  const lastReconfig = (names: readonly string[]) =>
    those(evidence.servers, names)
      .flatMap(reconfigsOf)
      .findLast((each) => each < zxid)
  switch (finding.kind) {
    case 'hole':
      return finding.isCertain ? suspectsOfHole(finding, evidence) : possible()
    case 'lost':
      return finding.isOnQuorum ? suspectsOfLoss(finding, evidence) : possible(bugs.earlyEpoch, bugs.earlyAck)
    case 'conflict': {
      // Either one side missed the last reconfiguration, or both logged it and one continued with the old members.
      const known = new Set(finding.sides.map(lastReconfig))
      if (known.size > 1) return likely(bugs.pendingMembers)
      return known.has(undefined) ? possible() : likely(bugs.forgottenMembers)
    }
    case 'extra':
      if (!finding.isLogged) return likely(bugs.earlySnapshot)
      return possible(bugs.logThread, bugs.keptInLog, bugs.truncKeepsOne, bugs.committedLog)
    case 'missed':
      return finding.isLogged ? possible(bugs.logThread, bugs.keptInLog, bugs.partialSnap) : possible()
    default:
      return suspectsByKind[finding.kind] ?? possible()
  }
}

const suspectsByKind: Partial<Record<Finding['kind'], Suspects>> = {
  repetition: likely(bugs.logThread),
  'lone check': likely(bugs.loneCheck),
  'long closeSession': likely(bugs.longClose),
  'failed truncation': likely(bugs.truncFails),
  'epoch without history': possible(bugs.earlyEpoch, bugs.earlyAck),
  orphan: possible(bugs.orphan),
}

function suspectsOfHole({ servers, range, isBetweenFiles }: Finding<'hole'>, evidence: Evidence): Suspects {
  // Two synchronizations in a row mean that the first broke off before NEWLEADER. If the second starts from a zxid in the hole,
  // the server had kept those transactions in memory without logging them.
  const own = evidence.events.filter(
    ({ server, kind }) => server === servers[0] && ['sync', 'follows'].includes(kind),
  )
  for (const [at, next] of own.entries()) {
    const sync = own[at - 1]
    const isClaimed = next.kind === 'sync' && contains(range, next.from ?? -1n)
    if (sync?.kind === 'sync' && sync.by !== 'DIFF' && isClaimed)
      return likely(sync.by === 'TRUNC' ? bugs.keptAfterTrunc : bugs.keptAfterSnap)
  }
  if (hasLeaderCutItsOwn(range.first, evidence)) return likely(bugs.committedLog)
  // A leader that got these transactions by SNAP has the same gap in its log, and may have passed it on in a DIFF.
  const bySnap = evidence.holes.filter((hole) => hole.cause === 'snapshot' && contains(hole, range.first))
  const leaders = own.flatMap((event) => (event.kind === 'sync' && event.by === 'DIFF' ? event.leader : []))
  if (bySnap.some(({ server }) => leaders.includes(server.name))) return likely(bugs.logWithoutSnap)
  const within = isBetweenFiles ? [] : [bugs.keptAfterTrunc, bugs.keptAfterSnap, bugs.logWithoutSnap]
  return possible(bugs.committedLog, bugs.diskError, bugs.lostLogThread, ...within)
}

function suspectsOfLoss({ servers, range: { first } }: Finding, evidence: Evidence): Suspects {
  const reconfigs = evidence.servers.filter(({ name }) => !servers.includes(name)).flatMap(reconfigsOf)
  if (reconfigs.some((at) => at < first && epochOf(at) === epochOf(first)))
    return likely(bugs.forgottenMembers)
  if (hasLeaderCutItsOwn(first, evidence)) return likely(bugs.committedLog)
  // The write's proposer may have told a learner to truncate it, and still have counted that learner's ACK.
  const proposer = evidence.events.find((event) => event.kind === 'leads' && event.epoch === epochOf(first))
  const cuts = evidence.events.filter((event) => event.kind === 'sync').filter(({ by }) => by === 'TRUNC')
  return cuts.some(
    ({ leader, from = -1n, to }) => leader === proposer?.server && from >= first && to! < first,
  )
    ? likely(bugs.lostAck)
    : possible(bugs.earlyEpoch, bugs.earlyAck, bugs.lostAck, bugs.committedLog)
}

/**
 * Whether a leader of a later epoch had this transaction, and still told a learner to truncate it. Only its proposer may do that
 * (BROADCAST-32). A `sync` event takes the learner `server` from the zxid `from` to the zxid `to`.
 */
function hasLeaderCutItsOwn(zxid: Zxid, { events }: Evidence): boolean {
  const holders = new Set<string>()
  const leads = new Map<string, number>()
  for (const event of events) {
    if (event.kind === 'leads') leads.set(event.server, event.epoch)
    if (event.kind !== 'sync' || event.leader === undefined || event.to === undefined) continue
    const { leader, server, by, from = -1n, to } = event
    if (to >= zxid && epochOf(to) === epochOf(zxid)) holders.add(leader)
    if (by !== 'TRUNC' || from < zxid || to >= zxid) continue
    if (holders.has(leader) && (leads.get(leader) ?? 0) > epochOf(zxid)) return true
    holders.delete(server)
  }
  return false
}
