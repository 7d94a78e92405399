/** Replication of a read-only server: there is none, because writes are rejected before (SERVICE-82). */
import type { Replication } from './replication.js'

export class NoReplication implements Replication {
  readonly leads = false
  readonly outstanding = 0
  readonly proposedCount = 0

  propose = refuse
  proposeSession = refuse
  proposeOwn = refuse
  sync = refuse
}

function refuse(): never {
  throw new Error('a server without a quorum can order no write')
}
