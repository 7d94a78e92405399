/** What must hold whatever an operator does. Each write creates a znode below the root, and nothing deletes one. */
import type { DataTree } from '../../../../src/core/tree/data-tree.js'
import { Violation } from '../../../../src/simulate/ensemble/oracle/violation.js'
import type { Machine } from './machine.js'

/** The written znodes, with the zxids that have created them. */
function znodesOf(tree: DataTree): ReadonlyMap<string, bigint> {
  const znodes = new Map<string, bigint>()
  tree.eachChild(tree.get('')!, ({ path, czxid }) => void znodes.set(path, czxid))
  znodes.delete('/zookeeper')
  return znodes
}

/** HISTORY-80. It also records what the machine serves now. */
export function checkServed({ sid, tree, served }: Machine, now: number): void {
  if (tree === undefined) return
  const znodes = znodesOf(tree)
  const lost = served.keys().find((path) => !znodes.has(path))
  if (lost !== undefined)
    throw new Violation('HISTORY-80', `server ${sid} serves without ${lost}, which it has served before`)
  for (const path of znodes.keys()) served.getOrInsert(path, now)
}

/** HISTORY-81: each learner has the leader's tree, up to the learner's last zxid. */
export function checkLearners(leader: Machine, all: readonly Machine[]): void {
  if (leader.mode !== 'leading' || leader.tree === undefined) return
  const leaders = znodesOf(leader.tree)
  for (const learner of leader.member.server!.status.learners) {
    const { sid, tree, member } = all[Number(learner.sid) - 1]!
    const isInTerm = member.server?.epochs.current === leader.member.server!.epochs.current
    if (tree === undefined || !isInTerm || member.server!.status.leader !== BigInt(leader.sid)) continue
    const own = znodesOf(tree)
    const differs = (path: string) =>
      own.get(path) !== leaders.get(path) && (own.has(path) || leaders.get(path)! <= tree.lastProcessedZxid)
    const path = [...own.keys(), ...leaders.keys()].find(differs)
    if (path !== undefined)
      throw new Violation(
        'HISTORY-81',
        `server ${sid} and its leader, server ${leader.sid}, differ at ${path}`,
      )
  }
}

/** HISTORY-31: as long as no data is touched, a server that acknowledges a write has all that were acknowledged before it was sent. */
export function checkOneEnsemble({ sid, tree }: Machine, earlier: readonly string[]): void {
  const lost = earlier.find((path) => tree !== undefined && tree.get(path) === undefined)
  if (lost !== undefined)
    throw new Violation('HISTORY-31', `server ${sid} acknowledges a write without ${lost}`)
}
