/**
 * `--class essential` selects failures, not cases. Any case can show an Essential failure, whichever rules it was written for, so a
 * selection of cases would miss some.
 */
import { classOfCase } from './case-class.js'
import { classOf } from './oracle/clauses.js'
import { findingsOf, joinFindings, type Result } from './result.js'
import { isUnaccepted, type Waivers } from './verdict.js'

export const markOtherClasses = (result: Result): Result =>
  joinFindings(
    findingsOf(result).map((each) =>
      each.deviation === undefined || classOf(each) === 'Essential'
        ? each
        : { ...each, isOutsideClass: true },
    ),
  )

/** Whether a failure of another class has ended a written Essential case early. The user has to fix or accept it, since it could hide others. */
export const hidesEssential = (result: Result, waivers: Waivers): boolean =>
  result.isOutsideClass === true &&
  result.deviation!.isDetail !== true &&
  (result.deviation!.line !== undefined || ['crashes', 'replication'].includes(result.case.kind)) &&
  result.case.isGenerated !== true &&
  result.baseline?.standing !== 'added' &&
  isUnaccepted(result, waivers) &&
  classOfCase(result.case, result.suite) === 'Essential'
