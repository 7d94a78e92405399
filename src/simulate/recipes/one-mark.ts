/** COUNTER-11: a client has one mark in a folder, however many objects the application makes. */
import { Violation } from '../ensemble/oracle/violation.js'
import type { Committed } from './recipe-workload.js'

export function demandOneMark({ tree }: Committed, folder: string): void {
  const owners = new Set<bigint>()
  for (const [path, { ephemeralOwner }] of tree) {
    // Readers of a topic have a place, which is no mark.
    if (!path.startsWith(`${folder}/_c_`) || path.includes('-at-')) continue
    if (owners.has(ephemeralOwner)) throw new Violation('COUNTER-11', `${path} is a client's second mark`)
    owners.add(ephemeralOwner)
  }
}
