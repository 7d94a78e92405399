/**
 * A test ensemble in the network of a simulated one, whose data it receives. It has no clients. Its `zoo.cfg` never names the
 * original, which is the third exception of RECONFIGURATION-56.
 */
import { Random } from '../../base/random/random.js'
import { ConfigError } from '../../server/config/config-error.js'
import type { EnsembleConfig } from '../../server/config/ensemble-config.js'
import { copyHost } from './addresses.js'
import { parseLines } from './config-file.js'
import { chooseList, copyData, declareNew } from './data-folder.js'
import { mapHosts, withWildcard } from './edit-list.js'
import type { EventQueue } from './event-queue.js'
import { copyServers, type DataCopy, type Schedule } from './fault.js'
import type { SimulatedNetwork } from './network.js'
import { checkContact } from './oracle/contacts.js'
import { DurableData } from './oracle/durable-data.js'
import { describe, Violation } from './oracle/violation.js'
import { isLeftOut, SimulatedMember } from './simulated-member.js'

const firstStream = 200
/** Milliseconds from a copy to a restart. All servers have synchronized by then. */
const restartDelay = 8000
const sids = Array.from({ length: copyServers }, (_, at) => at + 1)

const listOf = (voters: readonly number[]): EnsembleConfig =>
  mapHosts(parseLines(voters, []), (_, sid) => copyHost(sid))

function findLastZxid(disk: SimulatedMember['disk']): bigint {
  const durable = new DurableData()
  const snapshot = durable.snapshot(disk)
  return durable.loggedAfter(disk, snapshot).at(-1) ?? snapshot
}

export interface OriginalEnsemble {
  readonly schedule: Schedule
  readonly queue: EventQueue
  readonly network: SimulatedNetwork
  member(sid: number): SimulatedMember
  validate(work: () => void): void
  fail(error: unknown): void
}

export class SecondEnsemble {
  private machines: readonly SimulatedMember[] = []
  /** The machines that its present list has. */
  private members: readonly SimulatedMember[] = []
  /** The servers that have copied data, and have not started with it yet. */
  private readonly mayRefuse = new Set<SimulatedMember>()
  /** The servers whose copy has later writes than another one's. */
  private ahead: readonly SimulatedMember[] = []
  private copies = 0

  constructor(
    private readonly original: OriginalEnsemble,
    private readonly count: (what: string) => void,
  ) {}

  /** It runs before the first copy, so its servers have stored lists of their own. */
  start(): void {
    this.members = this.machines = sids.map((sid) => this.createMember(sid))
    for (const member of this.members) member.start()
  }

  receive({ from, files, list, reconfigEnabled, override }: DataCopy): void {
    const sources = from.map((sid) => this.original.member(sid))
    // The files of a crashed server may need a repair first.
    if (!sources.every(({ server }) => server?.isStarted === true)) return
    for (const member of this.machines) member.crash('kill')
    if (list !== 'kept') this.members = list === 'alone' ? this.machines.slice(0, 1) : this.machines
    const lines = listOf(this.members.map(({ sid }) => Number(sid)))
    this.mayRefuse.clear()
    for (const [at, member] of this.members.entries()) {
      const { sid, zooCfg } = member
      if (list !== 'kept') {
        zooCfg.write(list === 'wildcard' ? withWildcard(sid, lines) : lines)
        // With the key, the leader's first list replaces the others, and its wildcard with it.
        zooCfg.hasKey = reconfigEnabled && list !== 'wildcard'
      }
      const source = sources[at]
      if (source === undefined) {
        member.wipe()
        declareNew(member.disk)
      } else {
        copyData(source.disk, member.disk, files)
        this.mayRefuse.add(member)
      }
      if (override && source !== undefined) this.override(member)
      member.start()
    }
    const ends = sources.map(({ disk }) => findLastZxid(disk))
    this.ahead = this.members.filter((_, at) => ends.some((end) => end < (ends[at] ?? end)))
    this.count(`copy of ${files}, ${override ? 'with an override' : 'as it is'}`)
    this.count(`copy with the list ${list}`)
    const copy = ++this.copies
    this.original.queue.after(restartDelay, () => copy === this.copies && this.restart())
  }

  /** Undefined if it has one leader, whom all its servers follow. */
  get trouble(): string | undefined {
    const leaders = this.members.filter(({ server }) => server?.mode === 'leading')
    const serves = (member: SimulatedMember) =>
      member.server?.core !== undefined || isLeftOut(member, leaders[0]!)
    if (leaders.length === 1 && this.members.every(serves)) return undefined
    return this.members.map(({ host, server }) => `${host} ${server?.mode ?? 'down'}`).join(', ')
  }

  /**
   * The next start must need no help, except where a server asks for it. Copies may wait for a quorum of the original's list
   * (HISTORY-31), and one with later writes refuses a leader that the others have elected (HISTORY-22).
   */
  private restart(): void {
    const leader = this.members.find(({ server }) => server?.mode === 'leading')?.server
    const waiting = leader
      ? []
      : [...this.mayRefuse].filter(({ server }) => server?.history.needsPreviousList)
    const refusing = leader
      ? this.ahead.filter(({ server }) => server?.isStarted && !server.history.accepts(leader.history.own))
      : []
    this.mayRefuse.clear()
    for (const member of this.members) member.crash('kill')
    for (const member of waiting) this.override(member)
    if (waiting.length > 0) this.count('no leader among copies, then override')
    for (const member of refusing) member.wipe()
    if (refusing.length > 0) this.count('a copy refuses the leader, then it is emptied')
    for (const member of this.members) member.start()
  }

  private override(member: SimulatedMember): void {
    this.mayRefuse.delete(member)
    chooseList(member.disk)
  }

  private failed(member: SimulatedMember, error: Error): void {
    const isAdvised = error instanceof ConfigError && error.message.includes('ensemble.override')
    if (!isAdvised || !this.mayRefuse.has(member))
      return this.original.fail(
        new Violation('RECONFIGURATION-53', `${member.host} stops with copied data: ${describe(error)}`),
      )
    this.count('refusal of a copy, then override')
    this.override(member)
    this.original.queue.after(1000, () => this.members.includes(member) && member.startIfDown())
  }

  private createMember(sid: number): SimulatedMember {
    const { original } = this
    const { config, scale } = original.member(1).options
    const ignore = () => {}
    const member: SimulatedMember = new SimulatedMember({
      sid: BigInt(sid),
      host: copyHost(sid),
      network: original.network,
      random: new Random(original.schedule.seed, firstStream + sid),
      ensemble: listOf(sids),
      config: { ...config, dataLogDir: null, dbAutocreate: true },
      scale,
      appended: ignore,
      committed: ignore,
      established: ignore,
      stepped: ignore,
      tracesClients: false,
      contacts: (machine) => original.validate(() => checkContact(copyHost(sid), machine)),
      failed: (_, error) => this.failed(member, error),
    })
    return member
  }
}
