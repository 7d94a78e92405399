/** The first sentence of a post-mortem, and what its files can't show. */
import { numbered } from '../base/text/format-numbers.js'
import type { Comparison } from './compare-servers.js'
import type { Scanned } from './files/scan-server.js'
import type { Report } from './report.js'
import { doing, named } from './server-names.js'

type Found = Pick<Report, 'causes' | 'differences' | 'lost' | 'absent'>

export function verdictOf(found: Found, comparison: Comparison): Pick<Report, 'verdict' | 'sentence'> {
  const [first] = found.causes
  if (found.differences.length > 0 || found.causes.some(({ doubt }) => doubt === undefined))
    return { verdict: 'fault', sentence: faultOf(found, comparison.isCut) }
  if (first !== undefined)
    return { verdict: 'unknown', sentence: `no difference, but ${first.trace}: ${first.doubt}` }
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
  return { verdict: 'clean', sentence: compared.length === 1 ? agree : all }
}

function faultOf({ causes, differences, lost }: Found, isCut: boolean): string {
  const [difference] = differences
  const { trace, zxid, bugs, isLikely } = causes[difference?.cause ?? 0]!
  const cause = isLikely && bugs[0] !== undefined ? `${trace} (${bugs[0].id})` : trace
  if (difference === undefined) {
    const [written] = lost.find(({ first }) => first === zxid)?.paths ?? []
    return written === undefined ? cause : `a write to ${written} is lost: ${cause}`
  }
  const more = `${isCut ? 'over ' : ''}${numbered(differences.length - 1, 'other znode')}`
  const others =
    differences.length === 1 ? '' : `, and ${more} ${differences.length === 2 ? 'differs' : 'differ'}`
  return `${difference.path} ${difference.symptom}${others}: ${cause}`
}

export function unknownsOf(servers: readonly Scanned[], absent: readonly string[]): string[] {
  const those = (is: (server: Scanned) => boolean) => servers.filter(is).map(({ name }) => name)
  const silent =
    servers.length + absent.length === 1 ? [] : those(({ log }) => (log?.lines.length ?? 0) === 0)
  const bare = those(({ snapshotFiles, runs }) => snapshotFiles.length === 0 && runs.length > 0)
  const lines: readonly (readonly [names: readonly string[], line: () => string])[] = [
    [absent, () => `${doing(absent, 'is a member', 'are members')} too, and not among these folders`],
    [
      silent,
      () =>
        `there is no log of ${named(silent)} (--log). Writes that Apache's servers have cut off show only there`,
    ],
    [bare, () => `${doing(bare, 'has', 'have')} no snapshot, so only what the transaction logs say is known`],
  ]
  return lines.filter(([names]) => names.length > 0).map(([, line]) => line())
}
