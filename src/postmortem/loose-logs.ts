/** Transactions that no saved tree need show: those that a server has set aside, and those that it can't apply to a whole tree. */
import type { Comparison } from './compare-servers.js'
import type { Piece } from './files/read-transactions.js'
import type { Run, Scanned } from './files/scan-server.js'
import { unfoundedRuns } from './log-traces.js'
import type { Report } from './report.js'

export function looseLogs(server: Scanned, report: Report, comparison: Comparison): Piece[] {
  if (report.verdict === 'clean') return []
  const whole = [...server.dropped, ...doubtfulRuns(server, report, comparison)]
  const unshown = comparison.unshown.flatMap(({ pieces }) => pieces)
  return [
    ...whole.map((run) => ({ run, first: run.first, last: run.last })),
    ...unshown.filter(({ run }) => run.server === server && !whole.includes(run)),
  ]
}

function doubtfulRuns(server: Scanned, { sides, causes }: Report, { compared }: Comparison): readonly Run[] {
  // Only the first conflict is known, so a server on neither side may have a third history.
  const isApart = sides.length > 0 && !sides.flat().includes(server.name)
  // After a wrong digest or a break, a log may change znodes that no tree has.
  const hasWrongDigest = compared.some(
    (each) => each.server === server && (each.agreesWithLeader === false || each.wrongDigest !== undefined),
  )
  const hasBreak = causes.some(
    ({ rule, zxid }) => rule === 'PROOF-38' && server.runs.some(({ first }) => first === zxid),
  )
  return isApart || hasWrongDigest || hasBreak ? server.runs : unfoundedRuns(server)
}
