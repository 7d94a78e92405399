/**
 * The state of the proved protocol in a long run. A step takes time for each write and epoch in the state, so it forgets the
 * committed writes that all voters have on disk.
 */
import { epochOf, type Sid, type Zxid } from '../../../../spec/broadcast/zxid.js'
import { factsOf, type State } from '../../../../spec/proof/evaluate.js'
import { Departure, type Observed, type Refinement, refinementOf } from '../../../../spec/proof/refinement.js'
import { zab } from '../../../../spec/proof/zab-lemmas.js'
import { majority } from '../../../../spec/quorum/quorum.js'

/** The number of writes that are forgotten at once, at least. */
const batch = 4
const sortsOf = new Map(zab.relations.map(({ id, sorts }) => [id, sorts]))

export class AbstractState {
  /** The last write that all voters had. A server that cuts an earlier write cuts this one too. */
  floor: Zxid = 0
  /** The last write before the epoch of `floor`. It stands for the writes with which that epoch began (PROOF-23). */
  private beginning: Zxid = 0
  private state: State = {}
  private readonly mapping: Refinement

  constructor(private readonly voters: readonly Sid[]) {
    this.mapping = refinementOf(zab, voters, { epoch: majority(voters), write: majority(voters) })
  }

  /** The writes that a snapshot or a tree with this zxid stands for. With counter 0, those with which the epoch began. */
  upTo(last: Zxid): Zxid[] {
    return factsOf(this.state, 'history', epochOf(last)).filter((zxid) => zxid <= last)
  }

  diskOf(sid: Sid): readonly Zxid[] {
    return factsOf(this.state, 'disk', sid)
  }

  readonly isKept = (zxid: Zxid): boolean => zxid >= this.floor || zxid === this.beginning

  /** Takes the abstract steps for a step of a server, whose lists have no forgotten writes. */
  follow(sid: Sid, seen: Observed): Departure | undefined {
    const next = this.mapping.follow(this.state, sid, seen)
    if (next instanceof Departure) return next
    this.state = next
    if (seen.committed.length > 0) this.forget(seen.committed.at(-1)!)
    return undefined
  }

  private forget(committed: Zxid): void {
    const disks = this.voters.map((sid) => this.diskOf(sid))
    const shared = disks[0]!.filter((zxid, at) => zxid <= committed && disks.every((on) => on[at] === zxid))
    if (shared.length < batch + 2) return
    this.floor = shared.at(-1)!
    this.beginning = shared.findLast((zxid) => epochOf(zxid) < epochOf(this.floor)) ?? 0
    const isKeptEpoch = (epoch: number) => epoch >= epochOf(this.beginning)
    const next: Record<string, readonly number[]> = {}
    for (const [key, facts] of Object.entries(this.state)) {
      const [relation, ...first] = key.split(' ')
      const sorts = sortsOf.get(relation!)!
      if (first.some((value, at) => sorts[at] === 'Epoch' && !isKeptEpoch(Number(value)))) continue
      if (sorts.at(-1) === 'Zxid') next[key] = facts.filter(this.isKept)
      else next[key] = relation === 'started' ? facts.filter(isKeptEpoch) : facts
    }
    this.state = next
  }
}
