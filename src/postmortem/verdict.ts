/** The first sentence of a post-mortem, and what its files can't show. */
import { numbered } from '../base/text/format-numbers.js'
import type { Compared, Comparison } from './compare-servers.js'
import type { Scanned } from './files/scan-server.js'
import { possibleIn } from './known-bugs.js'
import type { Cause, Report } from './report.js'
import { doing, named } from './server-names.js'

type Found = Pick<Report, 'causes' | 'differences' | 'absent'>

/** A znode that the lost transactions of a cause have changed. */
type Written = (cause: Cause) => string | undefined

/** The first sentence has the first cause: certain ones come first, and of those an operator's acts. Each trace stands once. */
export function rank(found: readonly Cause[], servers: readonly Scanned[]): Cause[] {
  const place = ({ doubt, act, warning, needsChoice }: Cause) =>
    doubt === undefined ? Number(act === undefined) : warning !== undefined || needsChoice === true ? 2 : 3
  const releases = servers.flatMap(({ log }) => [...(log?.releases ?? [])])
  const ranked = found.toSorted((a, b) => place(a) - place(b))
  return [
    ...new Map(
      ranked.map((cause) => [cause.trace, { ...cause, bugs: possibleIn(releases, cause.bugs) }]),
    ).values(),
  ]
}

/** @param firstToStart the server with the newest writes, if a quorum lacks them */
export function verdictOf(
  found: Found,
  comparison: Comparison,
  written: Written,
  firstToStart: string | undefined,
): Pick<Report, 'verdict' | 'sentence'> {
  const [first] = found.causes
  if (found.differences.length > 0 || found.causes.some(({ doubt }) => doubt === undefined))
    return { verdict: 'fault', sentence: faultOf(found, comparison.isCut, written) }
  if (first !== undefined) {
    const mayBeLoss = first.warning !== undefined || first.needsChoice === true
    const begin = mayBeLoss
      ? 'writes may be lost:'
      : comparison.uncompared.length > 0
        ? 'not known:'
        : 'no difference, but'
    return { verdict: 'unknown', sentence: `${begin} ${first.trace}: ${first.doubt}` }
  }
  const compared = comparison.compared.map(({ server }) => server.name)
  const [uncompared] = comparison.uncompared
  const agree =
    compared.length > 1 ? `${named(compared)} agree` : `no fault in the files of ${named(compared)} alone`
  const known = compared.length === 0 ? '' : `${agree}; `
  if (uncompared !== undefined) {
    const sentence = `${known}server ${uncompared.server} can't be compared: ${uncompared.why}. Later copies, or older logs, would tell`
    return { verdict: 'unknown', sentence }
  }
  if (found.absent.length > 0)
    return {
      verdict: 'unknown',
      sentence: `${known}the data directories of ${named(found.absent)} would tell more`,
    }
  const all =
    'no difference; every committed transaction in these files is on every server, or will get there'
  const condition =
    firstToStart === undefined ? '' : ` if server ${firstToStart} takes part in the next election`
  return { verdict: 'clean', sentence: compared.length === 1 ? agree : all + condition }
}

function faultOf({ causes, differences }: Found, isCut: boolean, written: Written): string {
  // An operator's act explains more than any bug.
  const byAct = causes[0]!.act !== undefined && causes[differences[0]?.cause ?? 0]!.act === undefined
  const [difference] = byAct ? [] : differences
  const found = causes[difference?.cause ?? 0]!
  const { trace, bugs, isLikely, act } = found
  const bug = isLikely && bugs[0] !== undefined ? ` (${bugs[0].id})` : ''
  const cause = `${trace}${act === undefined ? bug : `; likely ${act}`}`
  if (difference === undefined) {
    const path = written(found)
    return path === undefined ? cause : `a write to ${path} is lost: ${cause}`
  }
  const more = `${isCut ? 'over ' : ''}${numbered(differences.length - 1, 'other znode')}`
  const others =
    differences.length === 1 ? '' : `, and ${more} ${differences.length === 2 ? 'differs' : 'differ'}`
  // A difference that no server's files explain must not hide what is known of one.
  const hint = found.servers.length === 0 ? causes.find(({ servers }) => servers.length > 0) : undefined
  return `${difference.path} ${difference.symptom}${others}: ${cause}${hint === undefined ? '' : `, but ${hint.trace}`}`
}

export function unknownsOf(
  servers: readonly Scanned[],
  compared: readonly Compared[],
  absent: readonly string[],
): string[] {
  const those = (is: (server: Scanned) => boolean) => servers.filter(is).map(({ name }) => name)
  const silent =
    servers.length + absent.length === 1 ? [] : those(({ log }) => (log?.lines.length ?? 0) === 0)
  const bare = those(({ snapshotFiles, runs }) => snapshotFiles.length === 0 && runs.length > 0)
  const unchecked = compared.filter(({ unknownDigests }) => unknownDigests !== undefined)
  const undigested = unchecked.map(({ server }) => server.name)
  const lines: readonly (readonly [names: readonly string[], line: () => string])[] = [
    [absent, () => `${doing(absent, 'is a member', 'are members')} too, and not among these folders`],
    [
      silent,
      () =>
        `there is no log of ${named(silent)} (--log). Writes that Apache's servers have cut off show only there`,
    ],
    [bare, () => `${doing(bare, 'has', 'have')} no snapshot, so only what the transaction logs say is known`],
    [
      undigested,
      () =>
        `${doing(undigested, 'has', 'have')} digests of the unknown version ${unchecked[0]!.unknownDigests}. They would tell whether the leader had the same tree`,
    ],
  ]
  return lines.filter(([names]) => names.length > 0).map(([, line]) => line())
}
