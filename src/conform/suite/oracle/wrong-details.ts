/** Decides for the test oracle whether a mismatch is only a "detail": one that can't affect later requests, so that the case can continue. */
import { next } from '../../../../spec/service/serve-requests.js'
import type { ServiceOutput } from '../../../../spec/service/service-events.js'
import { type DifferingField, differingFields } from '../../../compare/traces/differing-fields.js'
import { formatError } from '../../../compare/traces/format-event.js'
import type { ParallelSpec } from './parallel-spec.js'
import { failsInHeader } from './wrong-multi.js'

/** A field of a Stat, or null for empty data. */
export const isZnodeDetail = ({ path, found, due }: DifferingField): boolean =>
  /(^|\.)stat\.\w+$/.test(path) || (/(^|\.)data$/.test(path) && [found, due].sort().join() === '"",null')

/** The wrong fields; undefined unless all are details. @param due the expected output, with the server's timestamps filled in */
export function findWrongDetails(
  spec: ParallelSpec,
  output: ServiceOutput,
  due: ServiceOutput,
): readonly DifferingField[] | undefined {
  if (output.type !== due.type) return undefined
  const fields = differingFields(output, due).filter((each) => !spec.fitsUnknownZxid(each))
  if (output.type === 'reply' && due.type === 'reply' && failsInHeader(output.reply, due.reply))
    return noRefusals.has(formatError(output.reply.err))
      ? undefined
      : fields.filter(({ path }) => path === 'err' || path === 'zxid')
  const isDetail = (field: DifferingField) => isInformative(field, due) || isOtherRefusal(field, spec)
  return fields.every(isDetail) ? fields : undefined
}

/** Whether a field only informs the client, so that a wrong value leaves server and spec in the same state. */
function isInformative(field: DifferingField, due: ServiceOutput): boolean {
  const { path } = field
  switch (due.type) {
    case 'connected':
      // Only a refusal has no positive timeout.
      if (path === 'timeOut') return Number(field.found) > 0 === Number(field.due) > 0
      return path !== 'sessionId' || due.response.timeOut === 0
    case 'notification':
      return path === 'zxid' || path === 'event.state'
    case 'reply': {
      const op = due.reply.result?.op
      const isReport = op === 'sync' || op === 'whoAmI' || op === 'getACL'
      return path === 'zxid' || isZnodeDetail(field) || (isReport && path !== 'xid' && path !== 'err')
    }
    case 'closed':
      return false
  }
}

/** Codes that are no plain refusal: the request may have taken effect, or the connection ends. */
const noRefusals = new Set([
  ...['Ok', 'ConnectionLoss', 'OperationTimeout', 'RuntimeInconsistency'],
  ...['SessionExpired', 'SessionMoved', 'Unimplemented', 'AuthFailed'],
])

/** Errors that are no detail after this concurrent request, because `first-deviation.ts` may trace them to it. */
const decidedBy: Readonly<Record<string, string>> = { NoAuth: 'setACL', NotEmpty: 'closeSession' }

/** The request fails as it should, but with another error. */
function isOtherRefusal({ path, found, due }: DifferingField, { served }: ParallelSpec): boolean {
  if (!/(^|\.)err$/.test(path)) return false
  const errors = path === 'err' ? [found, due] : [found, due].map((each) => formatError(Number(each) || 0))
  const isPending = (op: string | undefined) =>
    served.slice(0, -1).some(({ before, connection }) => next(before, connection)!.request.op === op)
  return errors.every((each) => !noRefusals.has(each) && !isPending(decidedBy[each]))
}
