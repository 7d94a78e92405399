/** Tells the wrong outcomes of a multi apart, so that a baseline or a waiver of one bug doesn't accept another. */
import type { Asked } from '../../../../spec/service/service-events.js'
import { ErrorCode, type Reply } from '../../../../spec/vocabulary/index.js'
import { formatError } from '../../../compare/traces/format-event.js'
import { errorIn, errorOfPart } from './reply-error.js'
import type { Mistake } from './wrong-output.js'

/** Whether a multi fails as it must, but reports that in the reply's header instead of its results. */
export const failsInHeader = (found: Reply, due: Reply): boolean =>
  found.xid === due.xid &&
  found.err !== ErrorCode.Ok &&
  due.err === ErrorCode.Ok &&
  errorIn(due) !== ErrorCode.Ok

/** Extends the code, whose first words stay for earlier baselines and waivers. */
export function refineMulti(mistake: Mistake, request: Asked | undefined, found: Reply, due: Reply): Mistake {
  if (request?.op !== 'multi') return mistake
  if (failsInHeader(found, due))
    return {
      ...mistake,
      code: `${mistake.code} header`,
      cause: `a failed multi returns ${formatError(found.err)} instead of the results of its parts`,
    }
  if (!mistake.code.startsWith('wrong-field multi ')) return mistake
  const part = request.ops.find((_, at) => ownErrorOf(found, at) !== ownErrorOf(due, at))
  if (part === undefined) return mistake
  const outcomes = [found, due].map((reply) => formatError(errorIn(reply)))
  return { ...mistake, code: `${mistake.code} ${outcomes.join(' ')} ${part.op}` }
}

/** The parts after the failed one have no error of their own. */
function ownErrorOf(reply: Reply, part: number): number {
  const err = errorOfPart(reply, part)
  return err === ErrorCode.RuntimeInconsistency ? ErrorCode.Ok : err
}
