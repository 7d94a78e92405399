/** Deletes ephemeral znodes whose session no longer exists. */
import { OpCode, type SessionId } from '../../../spec/vocabulary/index.js'
import type { Logger } from '../../base/platform/logger.js'
import type { DataTree } from '../../core/tree/data-tree.js'
import { isTtlOwner } from '../../core/tree/ephemeral-owner.js'
import { formatHex } from '../../core/tree/zxid.js'

/** SERVICE-59: deletes the znodes of missing sessions. @returns how many */
export function removeStaleEphemerals(
  tree: DataTree,
  sessions: ReadonlyMap<SessionId, number>,
  logger: Logger,
): number {
  let removed = 0
  for (const [owner, owned] of [...tree.ephemerals]) {
    if (sessions.has(owner)) continue
    const paths = [...owned]
    const session = formatHex(owner)
    if (isTtlOwner(owner)) {
      logger.warn(
        { paths },
        'kept znodes without a session that look like TTL nodes: set extendedTypesEnabled=true',
      )
      continue
    }
    const zxid = tree.lastProcessedZxid
    const header = { clientId: owner, cxid: 0, zxid, time: 0, type: OpCode.closeSession }
    tree.apply({ header, txn: { op: 'closeSession', paths: null } }, () => {})
    removed += paths.length
    logger.warn({ session, paths }, 'deleted ephemeral znodes: their session does not exist')
  }
  return removed
}
