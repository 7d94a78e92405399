/** How `service-machine.ts` answers `reconfig`. Whether the configuration is accepted is an input, which `spec/reconfiguration` decides. */
import { ErrorCode } from '../vocabulary/index.js'
import type { Evaluation } from '../tree/tree-types.js'
import { changed } from '../tree/znode-map.js'
import { failing, isReconfig, replyOf, sendReply, take } from './serve-requests.js'
import { commit, notify, type On } from './serve-sessions.js'
import type { Service } from './service-state.js'
import type { Submodels } from './submodels.js'

const path = '/zookeeper/config'

/** What the ensemble, or a standalone service, may answer instead (RECONFIGURATION-11). */
const refusals: ReadonlySet<number> = new Set([
  ErrorCode.Unimplemented,
  ErrorCode.ReconfigInProgress,
  ErrorCode.BadVersion,
  ErrorCode.BadArguments,
  ErrorCode.MarshallingError,
  ErrorCode.NewConfigNoQuorum,
  ErrorCode.SystemError,
])

/** SERVICE-36 */
export function isReconfigDisabled(service: Service, event: On<'serve'>): boolean {
  return isReconfig(service, event) && service.settings.reconfigEnabled !== true
}

/** RECONFIGURATION-61, RECONFIGURATION-62, RECONFIGURATION-63: the new text is set as by `setData`, except that the data's version stays -1. */
export function serveReconfig(service: Service, event: On<'serve'>, submodels: Submodels<unknown>): Service {
  const { configuration = ErrorCode.Unimplemented } = event
  if (typeof configuration === 'number') {
    const err = refusals.has(configuration) ? configuration : ErrorCode.Unimplemented
    return failing(err, 'RECONFIGURATION-11')(service, event)
  }
  const { from, waiting, rest } = take(service, event)
  const set = submodels.evaluate(
    service.tree,
    { op: 'setData', path, data: configuration, version: -1 },
    { sessionId: from.session, identities: from.identities },
    { zxid: service.zxid + 1n, now: event.now },
    service.settings,
  )
  const evaluation = withoutVersion(set)
  const written = notify(commit(rest, from.session, evaluation, event.now), evaluation, submodels)
  return sendReply(written, from, replyOf(waiting, written, evaluation), [evaluation.rule, ...written.rules])
}

function withoutVersion(set: Evaluation): Evaluation {
  if (set.result?.op !== 'setData') return { ...set, rule: 'RECONFIGURATION-11' }
  const node = { ...set.tree.get(path)!, version: -1 }
  const stat = { ...set.result.stat, version: -1 }
  return {
    ...set,
    tree: changed(set.tree, [path, node]),
    result: { op: 'getData', data: node.data, stat },
    rule: 'RECONFIGURATION-61',
  }
}
