/** COUNTER-11, in the simulation: a client has at most one "mark" per folder, the znode that shows if an unanswered write took effect. */
import { Violation } from '../ensemble/oracle/violation.js'
import type { CommittedState } from './recipe-workload.js'

export function demandOneMark({ tree }: CommittedState, folder: string): void {
  const owners = new Set<bigint>()
  for (const [path, { ephemeralOwner }] of tree) {
    // A mark's name starts with `_c_`. So does the znode with a topic reader's position (`-at-`), which is no mark.
    if (!path.startsWith(`${folder}/_c_`) || path.includes('-at-')) continue
    if (owners.has(ephemeralOwner)) throw new Violation('COUNTER-11', `${path} is a client's second mark`)
    owners.add(ephemeralOwner)
  }
}
