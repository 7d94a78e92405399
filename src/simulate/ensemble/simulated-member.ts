/** A simulated machine that runs a member of an ensemble. Only its disk survives a crash. */
import { silent } from '../../base/platform/logger.js'
import { nodeCompression } from '../../server/io/disk/node-compression.js'
import { setKey } from '../../server/config/read-config.js'
import { foldersOf, makeFolders } from '../../server/storage/folders.js'
import { nodeHash } from '../../server/io/hash.js'
import { defaultConfig } from '../../server/config/config.js'
import { hasSameVotes, versionOf } from '../../server/config/ensemble-config.js'
import { Configuration } from '../../server/ensemble/configuration.js'
import { openElection } from '../../server/ensemble/election-service.js'
import { EnsembleServer } from '../../server/ensemble/ensemble-server.js'
import { MemberTrace } from '../../server/ensemble/member-trace.js'
import { NameCache } from '../../server/ensemble/name-cache.js'
import type { MemberEvents } from '../../server/ensemble/role.js'
import { deriveLimits } from '../../server/limits.js'
import { StorageError } from '../../server/storage/errors.js'
import type { Tracer } from '../../server/trace/trace-event.js'
import { SimulatedDisk } from '../simulated-disk.js'
import type { PeerNetwork } from '../../base/platform/peer-network.js'
import type { CrashKind } from '../simulated-file.js'
import { listFiles, StoredLists } from '../../server/ensemble/stored-lists.js'
import type { Keys } from './fault.js'
import { withSpellings } from './addresses.js'
import { ClientPort } from './client-port.js'
import { ConfigFolder } from './config-folder.js'
import { startsAsStatic } from './data-folder.js'
import { type ClockError, MachineClock } from './machine-clock.js'
import type { SimulatedMemberOptions } from './options.js'
import { watchProposals } from './oracle/active-members.js'
import { DurableData } from './oracle/durable-data.js'
import { maxSyncTime } from './oracle/injected-faults.js'
import { SlowHousekeeping } from './slow-housekeeping.js'

/** A crash after which nothing is left that was not synced. */
export const nothingKept = { part: () => 0 }

const unused = () => {
  throw new Error('the simulation does not support this call')
}
export const noCompression = { gzip: unused, gunzip: unused, compressBlock: unused, uncompressBlock: unused }
export const simulatedProcess = {
  id: 1,
  version: 'simulated',
  environment: () => [],
  fileDescriptors: () => ({ open: 0, max: 0 }),
}

/**
 * What survives a crash: all writes (the server is killed), some unsynced ones (the machine crashes), or only synced
 * ones, with its connections closed (`synced`).
 */
export type Crash = 'kill' | 'synced' | CrashKind

export class SimulatedMember {
  readonly clockError: ClockError = { rate: 1, ahead: 0, skipped: 0 }
  server: EnsembleServer | undefined
  /** The result of its process's last election. */
  elected: { readonly leader: number; readonly at: number } | undefined
  /** The time at which its last process ended. */
  stoppedAt = -Infinity
  clientPort!: ClientPort
  disk = new SimulatedDisk()
  /** The disk that `wipe` has replaced last. */
  lostDisk: SimulatedDisk | undefined
  /** The lists of its last process. */
  kept: StoredLists
  readonly zooCfg: ConfigFolder
  /** The lists of members that can't be written to the data directory, and whether the last server has tried that. */
  unwritableLists: 'active' | 'all' | undefined
  hasFailedToStore = false
  /** The factor by which syncs are slower than usual. */
  diskFactor = 1
  fullFiles: 'all' | 'log' | 'data' | undefined
  readonly housekeeping = new SlowHousekeeping()
  /** The files whose fsyncs don't return, and the number of such fsyncs so far. */
  hungFiles: 'log' | 'all' | undefined
  hungSyncs = 0
  /** The last server found its disk full. It may take a while to stop, and the disk may have room by then. */
  hasFailedToWrite = false
  /** BROADCAST-66: the log or the epoch file that it failed to write. */
  neededFile: string | undefined
  /** The machine crashes before this disk operation; `down` is called then. */
  private crashIn: { operations: number; readonly down: () => void } | undefined
  private isReconfigDisabled = false
  private edits: Keys = {}
  private clock: MachineClock
  /** The longest duration of a sync, in milliseconds: some disks are always slow. */
  readonly syncTime: number
  /** The disk after the last crash, without all unsynced writes. */
  private cutOff: SimulatedDisk | undefined

  constructor(readonly options: SimulatedMemberOptions) {
    this.clock = new MachineClock(options.network.queue, this.clockError)
    this.zooCfg = new ConfigFolder(options.sid, options.ensemble)
    this.kept = this.createLists()
    this.syncTime = options.random.pick([3, 3, 15, maxSyncTime])
  }

  get sid(): bigint {
    return this.options.sid
  }

  get host(): string {
    return this.options.host
  }

  get isUp(): boolean {
    return this.server !== undefined
  }

  /** Whether its disk and its clock have no fault. */
  get isIntact(): boolean {
    return (
      this.diskFactor === 1 &&
      this.fullFiles === undefined &&
      this.hungFiles === undefined &&
      this.clockError.rate === 1
    )
  }

  get reconfigEnabled(): boolean {
    return this.options.config.reconfigEnabled === true && !this.isReconfigDisabled && this.zooCfg.hasKey
  }

  /** Removes `reconfigEnabled` from its `zoo.cfg`, or puts it back. A running server is restarted. */
  disableReconfig(isDisabled: boolean): void {
    if (isDisabled === this.isReconfigDisabled) return
    const { isUp } = this
    this.crash('kill')
    this.isReconfigDisabled = isDisabled
    if (isUp) this.start()
  }

  /** Changes keys of its `zoo.cfg`, for the next start. */
  editSettings(keys: Keys = {}): void {
    this.edits = { ...this.edits, ...keys }
  }

  start(): void {
    const { network, host, random, config, logger = silent, sid, failed, scale, steering } = this.options
    this.options.beforeStart?.()
    this.zooCfg.relistIfRemoved(Object.values(durable.lists(this.disk)))
    if (this.isReconfigDisabled && this.needsReconfigKey()) this.isReconfigDisabled = false
    if (!this.reconfigEnabled) this.zooCfg.missWrites()
    this.kept = this.createLists()
    network.join(host)
    this.neededFile = undefined
    this.hasFailedToWrite = this.hasFailedToStore = false
    const { disk } = this
    const clock = (this.clock = new MachineClock(network.queue, this.clockError))
    this.watchDisk(disk)
    const peers = this.openNetwork(clock)
    const trace = this.traceOf(clock)
    const whole = {
      ...defaultConfig(),
      dataDir: '/data',
      clientPort: 2181,
      ...config,
      reconfigEnabled: this.reconfigEnabled,
    }
    for (const [key, value] of Object.entries(this.edits)) setKey(whole, key, String(value), 'the schedule')
    // An operator creates the folders that the server may not create.
    if (!whole.dataDirAutocreate) makeFolders(disk, foldersOf(whole.dataDir, whole.dataLogDir))
    const isVersioned = whole.reconfigEnabled
    const configuration = new Configuration(this.zooCfg.active, {
      isVersioned,
      logger,
      files: this.kept,
      own: this.zooCfg.ownLine,
    })
    watchProposals(this, configuration)
    this.clientPort = new ClientPort(peers.network, deriveLimits(whole, scale).connectionInput)
    const server: EnsembleServer = new EnsembleServer(
      {
        disk,
        clock,
        scale,
        listener: this.clientPort,
        random: () => random.part(),
        hash: nodeHash,
        compression: nodeCompression,
        process: simulatedProcess,
        network: peers.network,
        mayIntervene: this.options.mayIntervene,
        elect: async (onDecided, deserted) => {
          const decided = (leader: bigint) => {
            this.elected = { leader: Number(leader), at: network.queue.now }
            onDecided(leader)
          }
          const steered = steering?.elect(decided)
          if (steered === undefined)
            return openElection(
              { sid, configuration, config: whole, ...peers, clock, logger, trace },
              decided,
              deserted,
            )
          trace.ensemble(configuration)
          return steered
        },
      },
      {
        config: whole,
        logger,
        sid,
        configuration,
        events: this.events(() => server),
        trace,
      },
    )
    this.server = server
    const ended = (error: unknown) => {
      if (this.server !== server) return
      // Only a storage error can be repaired from `cutOff`. After any other failure, that copy is obsolete.
      if (!(error instanceof StorageError)) this.cutOff = undefined
      this.leave(false)
      this.disk.afterKill()
      failed(sid, error as Error)
    }
    const started = () => {
      if (this.server !== server) return
      this.options.started?.()
      if (this.cutOff === undefined) return
      this.cutOff = undefined
      this.options.synced?.()
    }
    server.start().then(started, ended)
    server.stopped.catch(ended)
  }

  startIfDown(): void {
    if (!this.isUp) this.start()
  }

  /** Stops the process for some milliseconds, at one of its next steps. Pauses that would add up are left out. */
  pause(ms: number): void {
    const { clock } = this
    const { network, random } = this.options
    if (network.queue.now < clock.pausedUntil + ms) return
    let steps = 1 + random.below(4)
    clock.onWork = () => {
      if (--steps !== 0) return
      clock.pausedUntil = network.queue.now + ms
      network.pausedUntil.set(this.host, clock.pausedUntil)
    }
  }

  /** Stops the server at once, and its machine unless it is only killed. */
  crash(kind: Crash): void {
    if (!this.isUp) return
    this.leave(kind !== 'kill' && kind !== 'synced')
    const { disk } = this
    if (kind === 'kill') return disk.afterKill()
    if (kind === 'synced') return void (this.disk = disk.afterCrash(nothingKept, 'ordered'))
    this.disk = disk.afterCrash(this.options.random, kind)
    // A server may truncate a gap in unsynced writes, and keep the durable ones. No start has read the disk since an earlier crash.
    if (kind === 'scattered') this.cutOff ??= disk.afterCrash(nothingKept, 'ordered')
  }

  /** Truncates a log that the server can't read after a crash, where its error says. @returns whether that is enough */
  repair(): boolean {
    const { cutOff } = this
    if (cutOff === undefined) return false
    this.disk = cutOff
    this.cutOff = undefined
    return true
  }

  /** The machine crashes right before its `operation`-th next disk operation. */
  crashAtDisk(operation: number, down: () => void): void {
    this.crashIn = { operations: operation, down }
  }

  /** Cancels such a crash. */
  disarm(): void {
    this.crashIn = undefined
  }

  resumeDisk(): void {
    this.hungFiles = undefined
    this.disk.resumeSyncs()
  }

  /** Restarts the machine with an empty disk. */
  wipe(): void {
    this.crash('kill')
    this.lostDisk = this.disk
    this.disk = new SimulatedDisk()
    this.cutOff = undefined
    this.options.lostDisk?.()
  }

  /** RECONFIGURATION-52: without the key, this start would be an operator's return to static lists, which is no fault. */
  private needsReconfigKey(): boolean {
    if (this.zooCfg.isEdited && versionOf(this.zooCfg.active) === 0n) return true
    const { active } = durable.lists(this.disk)
    return !!active && hasSameVotes(active, this.zooCfg.active) && startsAsStatic(this.createLists())
  }

  private createLists(): StoredLists {
    const { zooCfg, disk } = this
    const { sid, config, logger = silent } = this.options
    return new StoredLists({
      disk,
      sid,
      logger,
      dataDir: config.dataDir ?? '/data',
      listed: zooCfg.active,
      listedIn: 'zoo.cfg',
      own: this.zooCfg.ownLine,
      reconfigEnabled: this.reconfigEnabled,
      copies: zooCfg.openCopies(() => this.isUp && this.disk === disk),
    })
  }

  private openNetwork(clock: MachineClock): { readonly network: PeerNetwork; readonly names?: NameCache } {
    const { network, host, steering, ensemble, contacts, logger = silent } = this.options
    const own = steering?.network(network.of(host)) ?? network.of(host)
    if (contacts !== undefined) return { network: withSpellings(own, host, contacts) }
    if (network.names === undefined) return { network: own }
    const hosts = [...ensemble.members.values()].map(({ election }) => election[0]!.host)
    const names = new NameCache(network.names.newResolver(), () => hosts, clock, logger)
    return { network: network.names.attach(own, names.resolve), names }
  }

  private leave(isOff: boolean): void {
    this.server = this.elected = undefined
    this.stoppedAt = this.options.network.queue.now
    this.crashIn = undefined
    this.clock.stop()
    this.options.network.leave(this.host, isOff)
  }

  private watchDisk(disk: SimulatedDisk): void {
    const { random, steering } = this.options
    disk.background = this.housekeeping.wrap(disk, this.clock, () => this.server?.core !== undefined)
    disk.syncBegins = () => {
      const { server } = this
      const finish = () => {
        if (this.disk === disk && this.server === server) disk.finishSync()
      }
      if (steering?.holdsSync(finish) === true) return
      this.clock.after((0.2 + random.part() * this.syncTime) * this.diskFactor, finish)
    }
    disk.hangs = (path) => {
      const hangs = this.hungFiles === 'all' || (this.hungFiles === 'log' && path.includes('/log.'))
      if (hangs) this.hungSyncs++
      return hangs
    }
    disk.synced = () => {
      // Until a start has accepted the logs, a repair may still remove what a crash left of unsynced writes.
      if (this.disk === disk && this.cutOff === undefined) this.options.synced?.()
    }
    disk.fault = (operation, path) => {
      const { crashIn } = this
      if (crashIn !== undefined && --crashIn.operations === 0) {
        this.crash('scattered')
        crashIn.down()
      }
      if (operation === 'rename' && this.disk === disk) this.options.renames?.(path)
      if (operation !== 'append' && operation !== 'create') return
      if (this.fullFiles === 'all' || this.fullFiles === (path.includes('/log.') ? 'log' : 'data'))
        this.hasFailedToWrite = true
      else if (this.isUnwritableList(path)) this.hasFailedToStore = true
      else return
      if (/Epoch|\/log\./.test(path)) this.neededFile = path
      throw Object.assign(new Error(`ENOSPC: no space left on device, ${operation} '${path}'`), {
        code: 'ENOSPC',
      })
    }
  }

  private isUnwritableList(path: string): boolean {
    if (this.unwritableLists === undefined) return false
    return (
      path.includes(listFiles.active) || (this.unwritableLists === 'all' && path.includes(listFiles.pending))
    )
  }

  private traceOf(clock: MachineClock): MemberTrace {
    const { sid, stepped: turned, tracesClients } = this.options
    const server = `server.${sid}`
    let seq = 0
    // Ignores the events of a stopped server.
    const tracer: Tracer = (event) => {
      if (this.clock === clock && this.isUp) turned({ seq: ++seq, server, ...event })
    }
    return new MemberTrace(tracer, () => clock.steady(), sid, tracesClients ? tracer : undefined)
  }

  private events(serverOf: () => EnsembleServer): MemberEvents {
    const { sid, appended, committed, established } = this.options
    return {
      appended: (transaction, after) => {
        if (this.server === serverOf()) appended(sid, transaction, after)
      },
      committed: (transaction, after) => {
        if (this.server === serverOf()) committed(sid, transaction, after)
      },
      established: (epoch, role, data) => {
        if (this.server === serverOf()) established(sid, epoch, role === 'leading', data)
      },
    }
  }
}

const durable = new DurableData()

/** Whether a server has accepted a later epoch than the leader's, and so can't join it. BROADCAST-85 allows that. */
export function isLeftOut({ server, disk }: SimulatedMember, leader: SimulatedMember): boolean {
  const isWaiting = server?.isStarted === true && server.core === undefined
  return isWaiting && durable.epoch(disk, 'acceptedEpoch') > durable.epoch(leader.disk, 'currentEpoch')
}
