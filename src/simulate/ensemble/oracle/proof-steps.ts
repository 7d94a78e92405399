/**
 * The simulation's refinement check (PROOF-55): feeds the servers' disks and roles to the mapping of `spec/proof`, which verifies
 * that the proved abstract protocol allows each change.
 */
import { counterOf, epochOf, lastCounter, type Sid, type Zxid } from '../../../../spec/broadcast/zxid.js'
import { factsOf, type State } from '../../../../spec/proof/evaluate.js'
import { type Observed, Departure, type Refinement, refinementOf } from '../../../../spec/proof/refinement.js'
import { zab } from '../../../../spec/proof/zab-lemmas.js'
import { majority } from '../../../../spec/quorum/quorum.js'
import { newConfiguration, type Transaction } from '../../../core/tree/txn.js'
import type { EstablishedData } from '../../../server/ensemble/role.js'
import type { TraceEvent } from '../../../server/trace/trace-event.js'
import type { SimulatedDisk } from '../../simulated-disk.js'
import type { DurableData } from './durable-data.js'

/** How far the servers were compared with the proved protocol. */
export interface ProofResult {
  readonly steps: number
  readonly epochs: number
  /** Steps in which a disk lost writes, by TRUNC or by a snapshot. */
  readonly truncations: number
  /** Steps in which a snapshot brought writes to a disk. */
  readonly snapshots: number
  /** The first step that the proved protocol doesn't have. No later step is compared. */
  readonly departure?: string
  /** The first event that the proof excludes (PROOF-12). No later step is compared. */
  readonly excluded?: string
}

interface Machine {
  readonly sid: bigint
  readonly disk: SimulatedDisk
  /** The running process, compared by identity to detect restarts. */
  readonly server: object | undefined
}

/** A server's role, which ends with its process. */
interface Role {
  readonly server: object | undefined
  readonly leader: Sid
  isPastDiscovery: boolean
  served: readonly Zxid[] | null
}

type ObservedProgress = Partial<Pick<Observed, 'proposed' | 'committed'>>

/** Only an observer's reads are compared, because the simulation may wipe its disk (PROOF-12). */
const noDisk = { acceptedEpoch: 0, currentEpoch: 0, disk: [] }

export class ProofSteps {
  readonly result: { -readonly [Key in keyof ProofResult]: ProofResult[Key] } = {
    steps: 0,
    epochs: 0,
    truncations: 0,
    snapshots: 0,
  }
  private readonly abstract: AbstractState
  private readonly roles = new Map<Machine, Role>()
  /** The durable state of each voter, as of its last sync. */
  private readonly stored = new Map<Machine, Pick<Observed, keyof typeof noDisk>>()
  /** BROADCAST-14: the currentEpoch that a voter took from its last zxid. Its file keeps the earlier one. */
  private readonly raised = new Map<Machine, number>()

  /** @param now milliseconds of the simulation */
  constructor(
    private readonly voters: readonly Sid[],
    private readonly data: DurableData,
    private readonly now: () => number,
  ) {
    this.abstract = new AbstractState(voters)
  }

  /**
   * A server has synced a file or a folder. Unsynced writes that survive a crash count from the next start, which syncs them
   * before it relies on them (BROADCAST-13).
   */
  synced(machine: Machine): void {
    if (this.isOver || !this.isVoter(machine)) return
    const { data, abstract } = this
    const { disk } = machine
    const snapshot = Math.max(0, Number(data.snapshot(disk)))
    if (counterOf(snapshot) === lastCounter) return this.exclude(`server ${machine.sid} restores a snapshot`)
    const writes = this.writesOf(snapshot, data.loggedAfter(disk, BigInt(snapshot)))
    const known = abstract.diskOf(Number(machine.sid))
    if (known.some((zxid, at) => writes[at] !== zxid)) this.result.truncations++
    if (writes.some((zxid, at) => zxid <= snapshot && known[at] !== zxid)) this.result.snapshots++
    this.stored.set(machine, {
      acceptedEpoch: Math.max(0, data.epoch(disk, 'acceptedEpoch')),
      currentEpoch: Math.max(0, data.epoch(disk, 'currentEpoch')),
      disk: writes,
    })
    this.follow(machine)
  }

  lostDisk(machine: Machine): void {
    if (this.isVoter(machine)) this.exclude(`server ${machine.sid} loses its disk`)
  }

  /** A step of a leader or a learner, from the trace. */
  stepped(machine: Machine, { subsystem, input, after = '' }: TraceEvent): void {
    if (subsystem !== 'leader' && subsystem !== 'learner') return
    if (after === 'left') return void this.roles.delete(machine)
    if (input.type === 'BEGIN') {
      const leader = Number('leader' in input ? input.leader : machine.sid)
      this.roles.set(machine, { server: machine.server, leader, isPastDiscovery: false, served: null })
      const ofLog = epochOf(this.stored.get(machine)?.disk.at(-1) ?? 0)
      if (input.currentEpoch !== ofLog || ofLog <= (this.raised.get(machine) ?? 0)) return
      this.raised.set(machine, ofLog)
      return this.follow(machine)
    }
    const role = this.roleOf(machine)
    if (subsystem === 'leader' && role?.isPastDiscovery === false && after.startsWith('synchronization')) {
      role.isPastDiscovery = true
      this.result.epochs += this.isOver ? 0 : 1
      this.follow(machine)
    }
  }

  /** A leader appends a write when it proposes it. */
  appended(machine: Machine, transaction: Transaction): void {
    if (!this.leads(machine)) return
    if (newConfiguration(transaction) !== undefined) this.exclude('a leader proposes other members')
    this.follow(machine, { proposed: [Number(transaction.header.zxid)] })
  }

  /** A server begins to serve. */
  established(machine: Machine, { lastZxid, recent }: EstablishedData): void {
    const role = this.roleOf(machine)
    if (role === undefined || this.isOver) return
    const zxids = recent.map(({ header }) => header.zxid)
    role.isPastDiscovery = this.leads(machine)
    role.served = this.writesOf(Number(zxids[0] ?? lastZxid), zxids.slice(1))
    this.follow(machine)
  }

  /** A server that serves applies a write. */
  committed(machine: Machine, { header }: Transaction): void {
    const role = this.roleOf(machine)
    if (role === undefined || this.isOver) return
    const zxid = Number(header.zxid)
    role.served = [...(role.served ?? []).filter(this.abstract.isKept), zxid]
    this.follow(machine, this.leads(machine) ? { committed: [zxid].filter(this.abstract.isKept) } : {})
  }

  private follow(machine: Machine, { proposed = [], committed = [] }: ObservedProgress = {}): void {
    if (this.isOver) return
    const { isKept } = this.abstract
    const role = this.roleOf(machine)
    const { acceptedEpoch, currentEpoch, disk } = this.stored.get(machine) ?? noDisk
    const departure = this.abstract.follow(Number(machine.sid), {
      acceptedEpoch,
      currentEpoch: Math.max(currentEpoch, this.raised.get(machine) ?? 0),
      disk: disk.filter(isKept),
      leader: role?.leader ?? 0,
      leads: role?.isPastDiscovery === true ? acceptedEpoch : 0,
      proposed,
      committed,
      served: role?.served?.filter(isKept) ?? null,
    })
    if (departure === undefined) this.result.steps++
    else this.result.departure = this.timed(departure.found)
  }

  /** The history up to a zxid, and later writes. A zxid that no leader has proposed stays in the list, and won't fit. */
  private writesOf(first: Zxid, later: readonly bigint[]): Zxid[] {
    const writes = this.abstract.upTo(first)
    if (counterOf(first) !== 0 && writes.at(-1) !== first) writes.push(first)
    return [...writes, ...later.map(Number)].filter(this.abstract.isKept)
  }

  private roleOf(machine: Machine): Role | undefined {
    const role = this.roles.get(machine)
    return role?.server === machine.server ? role : undefined
  }

  private leads(machine: Machine): boolean {
    return this.roleOf(machine)?.leader === Number(machine.sid)
  }

  private isVoter({ sid }: Machine): boolean {
    return this.voters.includes(Number(sid))
  }

  private get isOver(): boolean {
    return this.result.departure !== undefined || this.result.excluded !== undefined
  }

  private exclude(what: string): void {
    if (!this.isOver) this.result.excluded = this.timed(what)
  }

  private timed(what: string): string {
    return `at ${(this.now() / 1000).toFixed(3)} s, ${what}`
  }
}

/** The number of writes that are forgotten at once, at least. */
const batch = 4
const sortsOf = new Map(zab.relations.map(({ id, sorts }) => [id, sorts]))

/**
 * The state of the proved protocol in a long run. A step takes time for each write and epoch in the state, so it forgets the
 * committed writes that all voters have on disk.
 */
class AbstractState {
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
