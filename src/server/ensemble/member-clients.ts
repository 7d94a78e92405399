/** Routes a member's client connections: to the `ServerCore` of its current role, or without a leader to a read-only core or `IdleInbound`. */
import type { SessionIds } from '../../core/session/session-ids.js'
import type { Tracer } from '../trace/trace-event.js'
import { makeZxid } from '../../core/tree/zxid.js'
import { type ClientPorts, openClientPorts, openPortsOf } from '../client-ports.js'
import type { ServerCore } from '../core.js'
import type { Availability } from '../metrics/availability.js'
import type { ServerMetrics } from '../metrics/server-metrics.js'
import { NoReplication, type Replication } from '../replication/replication.js'
import type { ProposerParts } from '../replication/proposer.js'
import { createCore } from '../create-core.js'
import { startTrace, stopTrace } from '../trace-start.js'
import type { ServerConfig } from '../config/config.js'
import { readOnlyMode } from '../four-letter/format-answer.js'
import type { MemberView } from '../inspect.js'
import { gauge } from '../metrics/family.js'
import type { EnsembleOptions, EnsembleOutside } from './ensemble-options.js'
import type { MemberData } from './member-data.js'
import { currentMembership } from './membership.js'
import { IdleInbound } from './not-serving.js'
import type { Role, Membership } from './role.js'

export class MemberClients implements ClientPorts {
  port = -1
  securePort = -1
  /** Serves reads while there is no leader (SERVICE-80). */
  readOnly: ServerCore | undefined
  private readonly notServing: IdleInbound
  /** Takes new connections. */
  private serving: ServerCore | undefined
  private ids!: SessionIds

  constructor(
    private readonly outside: EnsembleOutside,
    private readonly options: EnsembleOptions,
    private readonly data: MemberData,
    private readonly metrics: ServerMetrics,
    private readonly availability: Availability,
    describePending: () => string | undefined,
  ) {
    this.notServing = new IdleInbound(outside.listener, options.config, options.logger, describePending)
  }

  /** Opens the ports, and logs them with those for other servers. Rejects if that fails. */
  async open(ids: SessionIds): Promise<void> {
    this.ids = ids
    Object.assign(this, await openClientPorts(this.outside.listener, this.notServing, this.options.config))
    const { logger, sid, configuration } = this.options
    const { quorum, election } = configuration.startingLine(sid)
    const [quorumPorts, electionPorts] = [quorum, election].map((all) => [
      ...new Set(all.map(({ port }) => port)),
    ])
    const ports = { ...openPortsOf(this), quorumPorts, electionPorts }
    logger.info({ sid: String(sid), ...ports, data: this.data.directory.folders.snapshots }, 'member starts')
  }

  /** The role has a quorum, or is up to date with its leader. */
  serve(role: Role, replicate: (proposer: ProposerParts) => Replication): ServerCore {
    const core = this.coreOf(role, replicate)
    const isLeader = role.name === 'leading'
    this.data.serveSessions(() => core.context.parts.sessions.entries())
    if (this.options.config.leaderServes || !isLeader) this.admit(core)
    // Hands over the waiting clients later, because the role can't forward requests until its current step has ended.
    this.outside.clock.soon(() => {
      if (this.serving !== undefined) this.notServing.handTo(this.serving)
    })
    this.availability.serves(isLeader)
    return core
  }

  /** The role is over. @param core undefined if it has not served */
  end(core: ServerCore | undefined): void {
    if (core === undefined) return
    const { clock } = this.outside
    this.notServing.leaderLost(clock.elapsed())
    this.shut(core)
    stopTrace(this.tracer, clock.steady())
    this.data.endSessions()
  }

  serveReads(): void {
    this.options.logger.info({}, 'no leader: serving reads only')
    this.readOnly = this.coreOf(undefined, () => new NoReplication()) // SERVICE-81
    this.admit(this.readOnly)
  }

  endReads(): void {
    if (this.readOnly !== undefined) this.shut(this.readOnly)
    this.readOnly = undefined // SERVICE-84
  }

  /** Time has passed for clients that wait for a leader. */
  tick(): void {
    this.notServing.tick(this.outside.clock.elapsed())
  }

  /** The server stops. */
  dropWaiting(): void {
    this.notServing.dropAll()
  }

  /** ANSWERS-10: routes all new connections to a core. */
  private admit(core: ServerCore): void {
    this.serving = core
    this.outside.listener.serve(core)
  }

  /** ANSWERS-14: closes its connections, and gives it no new ones. */
  private shut(core: ServerCore): void {
    this.serving = undefined
    this.outside.listener.serve(this.notServing)
    core.stop()
    core.closeAll()
    core.flush()
  }

  /** Clients aren't traced with local sessions: a trace follows the order of transactions, and those sessions have none. */
  private get tracer(): Tracer | undefined {
    const { config, trace } = this.options
    return config.localSessionsEnabled ? undefined : trace?.clients
  }

  /** @param role none while the server looks for a leader: then it only serves reads */
  private coreOf(role: Role | undefined, replicate: (proposer: ProposerParts) => Replication): ServerCore {
    const { outside, ids, metrics } = this
    const { config, configuration, logger, sid } = this.options
    const { tree, epochs, sessions: found, directory } = this.data
    const members = currentMembership(sid, configuration)
    const begins = outside.clock.steady()
    const isReadOnly = role === undefined
    tree.setConfig(Buffer.from(members.configText), members.configVersion, outside.clock.now())
    // Sessions of a read-only server are not part of the committed order.
    const tracer = role && this.tracer
    if (role !== undefined && tracer !== undefined)
      startTrace(tracer, config, tree, found, false, begins, { role: role.name, epoch: epochs.current })
    return createCore({
      outside,
      config,
      sid,
      tree,
      recoveredSessions: found,
      ids,
      begins,
      hasLocalSessions: config.localSessionsEnabled || isReadOnly, // SESSION-93, SERVICE-83: as long as this role
      replicate,
      logger,
      metrics,
      tracer,
      location: {
        ports: this,
        folders: directory.folders,
        stall: () => directory.fsyncs.stall ?? role?.health?.stall,
        member: memberView(config, members, role),
      },
      isReadOnly,
      epochZxid: makeZxid(epochs.current),
    })
  }
}

// The data behind the four-letter words of a member of an ensemble.

/** The roles as `srvr` shows them. */
export const modes = {
  leading: 'leader',
  following: 'follower',
  observing: 'observer',
  readOnly: readOnlyMode,
} as const

/** Apache's number of fast leader election. */
const fastLeaderElection = 3

/** @param role undefined in read-only mode */
function memberView(config: ServerConfig, members: Membership, role: Role | undefined): MemberView {
  return {
    sid: Number(members.sid),
    mode: modes[role?.name ?? 'readOnly'],
    // Clients are served in broadcast alone.
    peerState: role && `${role.name} - broadcast`,
    metrics: () =>
      role === undefined ? [] : [gauge('quorum_size', members.voterCount, 'Voters'), ...role.metrics],
    configuration: () => [
      ['initLimit', config.initLimit],
      ['syncLimit', config.syncLimit],
      ['electionAlg', fastLeaderElection],
      ['electionPort', members.electionPorts.join('|')],
      ['quorumPort', members.ownQuorumAddresses.map(({ port }) => port).join('|')],
      ['peerType', members.isObserver ? 1 : 0],
    ],
    get membership() {
      return members.configText
    },
    get otherVoters() {
      return members.otherVoters
    },
    proposalSizes: role?.proposalSizes,
  }
}
