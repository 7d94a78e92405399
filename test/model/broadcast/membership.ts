/** The quorums of the server's leader in the model test. The configuration is the host's business, so the spec's functions keep it. */
import type { Ensemble } from '../../../spec/broadcast/broadcast-types.js'
import { isQuorum } from '../../../spec/broadcast/ensemble-quorums.js'
import { decidingOn, isChanging, isNewVoter, willVote } from '../../../spec/broadcast/members.js'
import type { Quorums } from '../../../src/core/broadcast/quorums.js'

export class Membership implements Quorums {
  constructor(public ensemble: Ensemble) {}

  isVoter(sid: bigint): boolean {
    return willVote(this.ensemble, Number(sid))
  }

  isQuorum(sids: ReadonlySet<bigint>, zxid?: bigint): boolean {
    const deciding = zxid === undefined ? this.ensemble : decidingOn(this.ensemble, Number(zxid))
    return isQuorum(deciding, [...sids].map(Number))
  }

  isNewVoter(sid: bigint): boolean {
    return isNewVoter(this.ensemble, Number(sid))
  }

  get active(): Quorums | undefined {
    return isChanging(this.ensemble) ? new Membership({ ...this.ensemble, pending: null }) : undefined
  }
}
