/**
 * Root cause analysis for `run-steps.ts`: compares the tree with the spec's after a session's end. A left-over ephemeral otherwise shows only
 * indirectly, as a missing notification, a wrong error or a wrong Stat.
 */
import type { Znode } from '../../../../spec/tree/tree-types.js'
import type { DeviationError } from './deviation.js'
import { leftEphemeral } from './ended-sessions.js'
import type { ExpiryOptions } from './expiry.js'
import type { ParallelSpec } from './parallel-spec.js'

/** Finds an ephemeral of an ended session on the target, and attributes the wrong details of its parent to it. */
export async function blameLeftEphemeral(
  spec: ParallelSpec,
  { statOf, catchUp }: ExpiryOptions,
): Promise<DeviationError | undefined> {
  // Another client may have created the path again.
  const exists = async (path: string, { czxid, ephemeralOwner }: Znode) => {
    const found = await statOf(path)
    return found?.ephemeralOwner === ephemeralOwner || found?.czxid === czxid
  }
  for (const { session, how, tree, earlierDetails } of spec.sessionEnds) {
    const deleted = [...tree].filter(
      ([path, node]) => node.ephemeralOwner === session && spec.ownerOf(path) !== session,
    )
    // The server that the suite reads from may lack the session's end, or even the ephemeral's creation.
    if (deleted.length > 0 && (await catchUp()) === false) return undefined
    for (const [path, node] of deleted) {
      if (!(await exists(path, node))) continue
      const error = leftEphemeral(`the ephemeral ${path} still exists, though its session ${how}`)
      spec.details.blameStatsOfChildren(error, earlierDetails)
      return error
    }
  }
  return undefined
}
