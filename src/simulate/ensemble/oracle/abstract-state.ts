/** The state of a proved protocol in a long run. A step takes time for each write and epoch in the state, so it forgets old ones. */
import { counterOf, epochOf, type Sid, type Zxid } from '../../../../spec/broadcast/zxid.js'
import { changingZab } from '../../../../spec/proof/changing-proof.js'
import { changingRefinement } from '../../../../spec/proof/changing-refinement.js'
import { factsOf, type State } from '../../../../spec/proof/evaluate.js'
import { Departure, type ObservedMember } from '../../../../spec/proof/observed.js'
import { type Refinement, refinementOf } from '../../../../spec/proof/refinement.js'
import { zab } from '../../../../spec/proof/zab-lemmas.js'
import { majority } from '../../../../spec/quorum/quorum.js'

/** The number of writes that are forgotten at once, at least. */
const batch = 4
/** With changing members, the number of latest commits that stay while a server lags. */
const recentCommits = 16

export class AbstractState {
  /** The last write that all servers had. A server that cuts an earlier write cuts this one too. */
  private floor: Zxid = 0
  /** The last write before the epoch of `floor`. It stands for the writes with which that epoch began (PROOF-23). */
  private beginning: Zxid = 0
  /** The forgotten writes after `floor`. Each is committed, and so is the next zxid, which stands for it. */
  private readonly merged = new Set<Zxid>()
  private state: State
  private readonly mapping: Refinement<ObservedMember>
  /** The sorts of the arguments of each relation and field. */
  private readonly sorts: ReadonlyMap<string, readonly string[]>

  /** @param servers those whose disks are compared @param voters at the start */
  constructor(
    readonly servers: readonly Sid[],
    voters: readonly Sid[],
    readonly isChanging: boolean,
    quorums = majority(voters),
  ) {
    this.mapping = isChanging
      ? changingRefinement(servers, { participants: voters })
      : refinementOf(zab, voters, { epoch: quorums, write: quorums })
    // Majorities and groups meet the axioms.
    this.state = this.mapping.initial as State
    this.sorts = new Map<string, readonly string[]>([
      ...(isChanging ? changingZab : zab).relations.map(({ id, sorts }) => [id, sorts] as const),
      ...(changingZab.fields ?? []).map(({ id, owner }) => [id, [owner, 'value']] as const),
    ])
  }

  /**
   * The kept writes of the history up to a zxid, and of a log that continues it. The counter 0 stands for the writes with which the
   * epoch began. A zxid that no leader has proposed stays in the list, and won't fit. So does a merged one beside a gap.
   */
  writesOf(first: Zxid, later: readonly Zxid[]): Zxid[] {
    const writes = factsOf(this.state, 'history', epochOf(first)).filter((zxid) => zxid <= first)
    if (counterOf(first) !== 0 && writes.at(-1) !== first && this.isKept(first)) writes.push(first)
    later.forEach((zxid, at) => {
      if (this.merged.has(zxid - 1) && (later[at - 1] ?? first) !== zxid - 1) writes.push(zxid - 1)
      if (this.isKept(zxid)) writes.push(zxid)
    })
    return writes
  }

  diskOf(sid: Sid): readonly Zxid[] {
    return factsOf(this.state, 'disk', sid)
  }

  isProposed(version: Zxid): boolean {
    return counterOf(version) === 0 || factsOf(this.state, 'quorumOf', version).length > 0
  }

  readonly isKept = (zxid: Zxid): boolean =>
    zxid >= this.floor ? !this.merged.has(zxid) : zxid === this.beginning

  /** Takes the abstract steps for a step of a server, whose lists have no forgotten writes. */
  follow(sid: Sid, seen: ObservedMember): Departure | undefined {
    const next = this.mapping.follow(this.state, sid, seen)
    if (next instanceof Departure) return next
    this.state = next
    const last = seen.committed.at(-1) ?? 0
    if (counterOf(last) !== 0 && (this.raiseFloor(last) || this.merge(last))) this.forget()
    return undefined
  }

  /** Marks the committed writes that all servers have on disk. @returns whether there were enough */
  private raiseFloor(committed: Zxid): boolean {
    const disks = this.servers.map((sid) => this.diskOf(sid))
    const shared = disks[0]!.filter((zxid, at) => zxid <= committed && disks.every((on) => on[at] === zxid))
    if (shared.length < batch + 2) return false
    this.floor = shared.at(-1)!
    this.beginning = shared.findLast((zxid) => epochOf(zxid) < epochOf(this.floor)) ?? 0
    for (const zxid of this.merged) if (zxid < this.floor) this.merged.delete(zxid)
    return true
  }

  /**
   * A removed server may lag for the rest of a run. So this marks the older commits of an epoch, except its first one, reconfigs,
   * and the last write of each disk. @returns whether there were enough
   */
  private merge(committed: Zxid): boolean {
    if (!this.isChanging) return false
    const ends = this.servers.map((sid) => this.diskOf(sid).at(-1))
    const plain = factsOf(this.state, 'committed').filter(
      (zxid, at, all) =>
        zxid > this.floor &&
        zxid < committed - recentCommits &&
        counterOf(zxid) > 1 &&
        epochOf(all[at + 1] ?? 0) === epochOf(zxid) &&
        this.valueOf('newConfig', zxid) !== zxid &&
        !ends.includes(zxid),
    )
    if (plain.length < batch) return false
    for (const zxid of plain) this.merged.add(zxid)
    return true
  }

  private forget(): void {
    const isKeptEpoch = (epoch: number) => epoch >= epochOf(this.beginning)
    const activating = this.findActivating()
    const isKeptItem = (zxid: Zxid) =>
      this.isKept(zxid) || activating.has(zxid) || (counterOf(zxid) === 0 && isKeptEpoch(epochOf(zxid)))
    const tests: Readonly<Record<string, (value: number) => boolean>> = {
      Epoch: isKeptEpoch,
      Offer: (offer) => isKeptEpoch(this.valueOf('offerEpoch', offer)),
      Zxid: isKeptItem,
    }
    const next: Record<string, readonly number[]> = {}
    for (const [key, facts] of Object.entries(this.state)) {
      const [name = '', ...first] = key.split(' ')
      const sorts = this.sorts.get(name)!
      if (first.some((value, at) => tests[sorts[at]!]?.(Number(value)) === false)) continue
      const test = listsOfWrites.includes(name) ? this.isKept : tests[sorts.at(-1)!]
      const isEpochOfServer = sorts.at(-1) === 'Epoch' && first.length > 0
      next[key] = test === undefined || isEpochOfServer ? facts : facts.filter(test)
    }
    this.state = next
  }

  /** The first commit of each configuration that some server may still activate (PROOF-85). */
  private findActivating(): ReadonlySet<Zxid> {
    const oldest = Math.min(...this.servers.map((sid) => this.valueOf('active', sid)))
    const firsts = new Map<number, Zxid>()
    for (const zxid of factsOf(this.state, 'committed')) {
      const config = this.valueOf('newConfig', zxid)
      if (config >= oldest && !firsts.has(config)) firsts.set(config, zxid)
    }
    return new Set(firsts.values())
  }

  private valueOf(field: string, owner: number): number {
    return factsOf(this.state, field, owner)[0] ?? 0
  }
}

const listsOfWrites = ['disk', 'history', 'offerDisk']
