/**
 * The simulation's refinement check (PROOF-55): feeds the servers' disks and roles to the mapping of `spec/proof`, which verifies
 * that the proved abstract protocol allows each change.
 */
import {
  counterOf,
  epochOf,
  lastCounter,
  makeZxid,
  type Sid,
  type Zxid,
} from '../../../../spec/broadcast/zxid.js'
import type { ObservedMember } from '../../../../spec/proof/observed.js'
import type { Transaction } from '../../../core/tree/txn.js'
import { type EnsembleConfig, versionOf } from '../../../server/config/ensemble-config.js'
import { parseListFile } from '../../../server/ensemble/list-file.js'
import type { EstablishedData } from '../../../server/ensemble/role.js'
import { listFiles } from '../../../server/ensemble/stored-lists.js'
import type { TraceEvent } from '../../../server/trace/trace-event.js'
import type { SimulatedMember } from '../simulated-member.js'
import type { AbstractState } from './abstract-state.js'
import { parseChange } from './active-members.js'
import type { DurableData } from './durable-data.js'

/** How far the servers were compared with the proved protocol. */
export interface ProofResult {
  readonly steps: number
  readonly epochs: number
  /** Steps in which a disk lost writes, by TRUNC or by a snapshot. */
  readonly truncations: number
  /** Steps in which a snapshot brought writes to a disk. */
  readonly snapshots: number
  /** The configurations that leaders have activated after the first. Absent if the members can't change. */
  readonly reconfigs?: number
  /** The first step that the proved protocol doesn't have. No later step is compared. */
  readonly departure?: string
  /** The first event that the proof excludes (PROOF-12). No later step is compared. */
  readonly excluded?: string
}

type Machine = Pick<SimulatedMember, 'sid' | 'disk' | 'server' | 'zooCfg' | 'reconfigEnabled'>

/** A server's role, which ends with its process. */
interface Role {
  readonly server: object | undefined
  readonly leader: Sid
  isPastDiscovery: boolean
  served: readonly Zxid[] | null
}

type ObservedProgress = Partial<
  Pick<ObservedMember, 'proposed' | 'committed' | 'reconfigs' | 'disk' | 'leads'>
>

/** With fixed members, only an observer's reads are compared, because the simulation may wipe its disk (PROOF-12). */
const noDisk = { acceptedEpoch: 0, currentEpoch: 0, disk: [], active: 0, seen: 0 }

export class ProofSteps {
  readonly result: { -readonly [Key in keyof ProofResult]: ProofResult[Key] } = {
    steps: 0,
    epochs: 0,
    truncations: 0,
    snapshots: 0,
  }
  private readonly roles = new Map<Machine, Role>()
  /** The durable state of each server, as of its last sync. */
  private readonly stored = new Map<Machine, Pick<ObservedMember, keyof typeof noDisk>>()
  /** BROADCAST-14: the currentEpoch that a voter took from its last zxid. Its file keeps the earlier one. */
  private readonly raised = new Map<Machine, number>()
  private lastActivated: Zxid = 0

  /** @param now milliseconds of the simulation */
  constructor(
    private readonly abstract: AbstractState,
    private readonly data: DurableData,
    private readonly now: () => number,
  ) {
    if (abstract.isChanging) this.result.reconfigs = 0
  }

  /**
   * A server has synced a file or a folder. Unsynced writes that survive a crash count from the next start, which syncs them
   * before it relies on them (BROADCAST-13).
   */
  synced(machine: Machine): void {
    if (this.isOver || !this.isCompared(machine)) return
    const { data, abstract } = this
    const { disk } = machine
    const snapshot = Math.max(0, Number(data.snapshot(disk)))
    if (counterOf(snapshot) === lastCounter) return this.exclude(`server ${machine.sid} restores a snapshot`)
    const writes = abstract.writesOf(snapshot, data.loggedAfter(disk, BigInt(snapshot)).map(Number))
    const known = abstract.diskOf(Number(machine.sid))
    if (known.some((zxid, at) => writes[at] !== zxid)) this.result.truncations++
    if (writes.some((zxid, at) => zxid <= snapshot && known[at] !== zxid)) this.result.snapshots++
    const before = this.stored.get(machine) ?? noDisk
    const lists = data.lists(disk)
    const active = Number(versionOf(lists.active ?? machine.zooCfg.active))
    const isStatic = !machine.reconfigEnabled && versionOf(machine.zooCfg.active) === 0n
    if (isStatic && active === 0 && counterOf(before.active) !== 0)
      return this.exclude(`server ${machine.sid} returns to a static list`)
    this.stored.set(machine, {
      acceptedEpoch: Math.max(0, data.epoch(disk, 'acceptedEpoch')),
      currentEpoch: Math.max(0, data.epoch(disk, 'currentEpoch')),
      disk: writes,
      active,
      seen: Math.max(active, Number(versionOf(lists.pending))),
    })
    // A leader stores an activation before it reports the commit: that of a reconfig, or of its epoch's opening.
    const activates = active > before.active && this.roleOf(machine)?.isPastDiscovery === true
    const committed = activates ? [Math.max(active, makeZxid(before.acceptedEpoch, 0))] : []
    this.follow(machine, { disk: writes, committed, ...this.findUnsent(machine, lists.pending) })
    if (this.isOver || counterOf(active) === 0 || active <= this.lastActivated) return
    this.lastActivated = active
    this.result.reconfigs!++
  }

  /** A leader has committed what it activates. Its rename may survive a crash that comes before the sync. */
  renames(machine: Machine, path: string): void {
    if (this.isOver || !path.includes(listFiles.active) || !this.leads(machine)) return
    const { active, acceptedEpoch } = this.stored.get(machine) ?? noDisk
    const next = Number(versionOf(parseListFile(machine.disk.read(path), path).list))
    if (next > active && this.roleOf(machine)!.isPastDiscovery)
      this.follow(machine, { committed: [Math.max(next, makeZxid(acceptedEpoch, 0))] })
  }

  lostDisk(machine: Machine): void {
    if (this.isCompared(machine)) this.exclude(`server ${machine.sid} loses its disk`)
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
    const version = Number(transaction.header.zxid)
    const next = parseChange(transaction)
    this.follow(machine, {
      proposed: [version],
      reconfigs: next === undefined ? [] : [{ version, ...listRoles(next) }],
    })
  }

  /** A server begins to serve. */
  established(machine: Machine, epoch: number, { lastZxid, recent }: EstablishedData): void {
    const role = this.roleOf(machine)
    if (role === undefined || this.isOver) return
    const zxids = recent.map(({ header }) => Number(header.zxid))
    role.isPastDiscovery = this.leads(machine)
    role.served = this.abstract.writesOf(zxids[0] ?? Number(lastZxid), zxids.slice(1))
    const opens = this.abstract.isChanging && this.leads(machine)
    this.follow(machine, opens ? { committed: [makeZxid(epoch, 0)] } : {})
  }

  /** A server that serves applies a write. */
  committed(machine: Machine, { header }: Transaction): void {
    const role = this.roleOf(machine)
    if (role === undefined || this.isOver) return
    const zxid = Number(header.zxid)
    role.served = [...(role.served ?? []).filter(this.abstract.isKept), zxid]
    this.follow(machine, this.leads(machine) ? { committed: [zxid].filter(this.abstract.isKept) } : {})
  }

  private follow(machine: Machine, progress: ObservedProgress = {}): void {
    if (this.isOver) return
    const { isKept } = this.abstract
    const role = this.roleOf(machine)
    const { acceptedEpoch, currentEpoch, disk, active, seen } = this.stored.get(machine) ?? noDisk
    const departure = this.abstract.follow(Number(machine.sid), {
      acceptedEpoch,
      currentEpoch: Math.max(currentEpoch, this.raised.get(machine) ?? 0),
      disk: disk.filter(isKept),
      leader: role?.leader ?? 0,
      leads: role?.isPastDiscovery === true ? acceptedEpoch : 0,
      active,
      seen,
      proposed: [],
      reconfigs: [],
      committed: [],
      inSync: this.abstract.isChanging ? findCounted(machine, progress.committed?.[0]) : [],
      served: role?.served?.filter(isKept) ?? null,
      ...progress,
    })
    if (departure === undefined) this.result.steps++
    else this.result.departure = this.timed(departure.found)
  }

  /** RECONFIGURATION-20: a leader that crashed between storing a list and sending it has proposed it. Its next start shows that. */
  private findUnsent(machine: Machine, pending: EnsembleConfig | undefined): ObservedProgress {
    const version = Number(versionOf(pending))
    if (this.roleOf(machine) !== undefined || this.abstract.isProposed(version)) return {}
    return { leads: epochOf(version), proposed: [version], reconfigs: [{ version, ...listRoles(pending!) }] }
  }

  private roleOf(machine: Machine): Role | undefined {
    const role = this.roles.get(machine)
    return role?.server === machine.server ? role : undefined
  }

  private leads(machine: Machine): boolean {
    return this.roleOf(machine)?.leader === Number(machine.sid)
  }

  private isCompared({ sid }: Machine): boolean {
    return this.abstract.servers.includes(Number(sid))
  }

  private get isOver(): boolean {
    return this.result.departure !== undefined || this.result.excluded !== undefined
  }

  /** Ends the comparison. */
  exclude(what: string): void {
    if (!this.isOver) this.result.excluded = this.timed(what)
  }

  private timed(what: string): string {
    return `at ${(this.now() / 1000).toFixed(3)} s, ${what}`
  }
}

/** PROOF-132: the servers that a leader says it counts for a write. The mapping verifies that by their disks. */
function findCounted({ sid, server }: Machine, zxid: Zxid | undefined): readonly Sid[] {
  if (zxid === undefined) return []
  const learners = server!.status.learners.filter(({ logged }) => logged >= zxid)
  return [sid, ...learners.map((each) => each.sid)].map(Number)
}

function listRoles({ members }: EnsembleConfig) {
  const having = (wanted: string) =>
    [...members].flatMap(([sid, { role }]) => (role === wanted ? [Number(sid)] : []))
  return { participants: having('participant'), observers: having('observer') }
}
