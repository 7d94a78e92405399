/** A member's part in elections: the election core with its connections and timers. It runs in every role (ENSEMBLE-45). */
import { Election } from '../../core/election/election.js'
import type { ElectionOptions } from '../../core/election/election-options.js'
import type { ElectionEffect, ElectionInput } from '../../core/election/election-steps.js'
import { ElectionConnections, type KnownPeers } from '../../core/election/election-connections.js'
import { withSharedNames, without } from '../../core/election/known-addresses.js'
import { RepeatFilter } from '../../core/election/repeated-notifications.js'
import { isGreater, type OwnHistory, unknownZxid } from '../../core/election/vote.js'
import type { Cancel, Clock } from '../../base/platform/clock.js'
import type { Logger } from '../../base/platform/logger.js'
import type { PeerAddress, PeerNetwork } from '../../base/platform/peer-network.js'
import type { Notification } from '../../core/wire/peer/notification.js'
import type { ServerConfig } from '../config/config.js'
import { configText, formatVoters, serversText, verifierOf } from '../config/ensemble-config.js'
import { ConfigError } from '../config/config-error.js'
import { overrideRisk } from './list-refusal.js'
import { explainAbstention, explainPreviousLists } from './explain-abstention.js'
import { Candidates, type OwnCandidacy } from './candidates.js'
import type { Configuration, CountedLists } from './configuration.js'
import { LimitedLogger } from '../repeat-limit.js'
import { ElectionPort } from './election-port.js'
import type { ElectionService } from './ensemble-options.js'
import type { OwnData } from './member-data.js'
import { jointQuorums } from './membership.js'
import type { MemberTrace } from './member-trace.js'
import type { NameCache } from './name-cache.js'

interface ElectionServiceOptions {
  readonly sid: bigint
  readonly configuration: Configuration
  readonly config: ServerConfig
  readonly network: PeerNetwork
  /** The network's cache of names, which this service keeps fresh. */
  readonly names?: NameCache
  readonly clock: Clock
  readonly logger: Logger
  /** Absent without a trace. */
  readonly trace?: MemberTrace | undefined
}

const noHistory: OwnHistory = { zxid: 0n, peerEpoch: 0n }

/** Milliseconds between the TICK events of a running election. Unrelated to `tickTime`. */
const tick = 20
/** Milliseconds between checks for connections that have not identified themselves. */
const checkInterval = 1000
/** ELECTION-39: milliseconds that voters have to answer a new search on their old connections. */
const answerTimeout = 1000
/** ENSEMBLE-25: milliseconds between look-ups of all members. */
const refreshInterval = 10_000

/** Milliseconds without a leader after which the log explains why. */
const firstWarning = 5000

/** Opens the election port, or rejects. `decided` gets the leader's sid; `deserted` reports that this leader lost its voters. */
export async function openElection(
  options: ElectionServiceOptions,
  decided: (leader: bigint) => void,
  deserted: () => void = () => {},
): Promise<ElectionService> {
  const service = new MemberElection(options, decided, deserted)
  const { sid, configuration } = options
  await service.open().catch((error: unknown) => {
    if (!(error instanceof ConfigError) || !configuration.ignoresListedAddress(sid)) throw error
    throw new ConfigError(
      `${error.message}. This is the server's stored address. It can't use that of zoo.cfg, because too few of the listed servers still have their stored addresses. If they have really moved, ${configuration.howToMoveAll}. ${overrideRisk}`,
    )
  })
  return service
}

export function electionOptions(sid: bigint, lists: CountedLists): ElectionOptions {
  const { active: ensemble, seen } = lists
  const previous = lists.previous.map(verifierOf)
  const verifier = jointQuorums(lists)
  const active = verifierOf(ensemble)
  const members = [...ensemble.members.values(), ...seen.members.values()]
  const isListed = ensemble.members.has(sid) || seen.members.has(sid)
  return {
    sid,
    isObserver: !verifier.isVoter(sid),
    isJoining: !isListed || (verifier.isVoter(sid) && ensemble.members.get(sid)?.role !== 'participant'),
    voters: verifier.voters,
    hasObservers: members.some(({ role }) => role === 'observer'),
    isQuorum: (sids) => verifier.isQuorum(sids),
    isQuorumToJoin: (sids) =>
      active.isQuorum(sids) || (previous.length > 0 && previous.every((list) => list.isQuorum(sids))),
    isActive: (of) => ensemble.members.get(of)?.role === 'participant',
    canLead: (leader) => verifier.weightOf(leader) > 0n,
    configText: configText(ensemble),
  }
}

class MemberElection implements ElectionService {
  private readonly election: Election
  private isLooking = false
  private isWithdrawn = false
  /** The server's data when the search began. */
  private history = noHistory
  private abstained: (() => void) | undefined
  private candidates: Candidates | undefined
  private lookingSince = 0
  /** Milliseconds of the search until the next warning. */
  private nextWarning = 0
  private nextRefresh = 0
  private checkedAt = 0
  /** The last notification of each server during the search. */
  private readonly lastNotifications = new Map<bigint, Notification>()
  private readonly logger: LimitedLogger
  private readonly connections: ElectionConnections
  private readonly port: ElectionPort
  /** The servers of the configurations in force, as text. */
  private servers: string
  /** Stops the TICK timer, which runs only during an election. */
  private cancel: Cancel | undefined
  private stopWatching: Cancel | undefined
  private readonly repeated = new RepeatFilter()

  constructor(
    private readonly options: ElectionServiceOptions,
    private readonly decided: (leader: bigint) => void,
    private readonly deserted: () => void,
  ) {
    const { sid, configuration, config, network } = options
    const logger = (this.logger = new LimitedLogger(options.logger, options.clock))
    const own = configuration.startingLine(sid)
    this.servers = serversOf(configuration)
    this.connections = new ElectionConnections({
      sid,
      addresses: own.election,
      peers: peersOf(sid, configuration),
      network,
      connectTimeout: config.cnxTimeout,
      introductionTimeout: introductionTimeout(config),
      logger,
      heard: (from, notification) => this.hear(from, notification),
      unreachable: (of) => this.tell({ type: 'UNREACHABLE', sid: of }),
    })
    const onAllIPs = config.quorumListenOnAllIPs || configuration.listensEverywhere(sid)
    this.port = new ElectionPort(
      { sid, onAllIPs, network, logger, clock: options.clock, attempts: config.electionPortBindRetry },
      this.connections,
      own,
    )
    this.election = this.begin()
  }

  private begin(): Election {
    const { sid, trace, config, configuration } = this.options
    const { minNotificationInterval, maxNotificationInterval } = config
    const intervals = { first: minNotificationInterval, longest: maxNotificationInterval }
    trace?.ensemble(configuration, intervals)
    return new Election(electionOptions(sid, configuration), intervals)
  }

  private hear(from: bigint, notification: Notification): void {
    const { configuration } = this.options
    if (this.isWithdrawn) return
    const earlier = this.lastNotifications.get(from)
    const { vote } = this.election
    this.lastNotifications.set(from, notification)
    // The sender may have restarted at another address.
    if (notification.state === 'LOOKING') this.nextRefresh = 0
    const { active } = configuration
    configuration.received(from, notification.config, this.isLooking) // ELECTION-77, RECONFIGURATION-43
    if (configuration.hasFailed) return // RECONFIGURATION-22
    if (configuration.active !== active) this.membersChanged()
    const heard = {
      type: 'HEARD',
      from,
      notification,
      candidate: this.candidates?.hear(notification),
    } as const
    this.tell(heard)
    if (this.history.origin === 'empty' && this.election.history.zxid === unknownZxid) {
      this.history = this.election.history
      this.abstained?.()
      // The new round needs this notification too, and its sender may not repeat it at once (ELECTION-63).
      this.tell(heard)
    }
    if (this.election.vote === vote) this.repeatTo(from, earlier, notification)
  }

  private checkTimers(): void {
    const now = this.now()
    this.tell({ type: 'TICK' })
    // A longer gap is a pause of the process, or lies between two searches.
    this.options.trace?.electionRan(Math.min(now - this.checkedAt, tick))
    this.checkedAt = now
  }

  /** Steps the election core, and executes its effects. */
  private tell(input: ElectionInput): void {
    for (const effect of this.election.step(input, this.now())) this.do(effect)
  }

  private do(effect: ElectionEffect): void {
    const { connections } = this
    const { trace } = this.options
    switch (effect.type) {
      case 'SEND': {
        const { to, notification } = effect
        trace?.notified(to, notification)
        if (this.repeated.isRepeat(to, notification, this.now())) return
        return connections.send(to, { ...notification, history: this.candidates?.historyFor(notification) })
      }
      case 'CONNECT_ALL':
        return connections.connectAll()
      case 'STEPPED':
        return trace?.electionStep(effect)
      case 'DECIDED':
        this.stopLooking()
        return this.decided(effect.leader)
      case 'DESERTED':
        return this.deserted()
    }
  }

  async open(): Promise<void> {
    await this.port.open()
    this.refreshNames()
    this.stopWatching = this.options.clock.every(checkInterval, () => {
      this.connections.tick(this.now())
      this.reconnectSilent()
      this.refreshNames()
      this.logger.tick()
      this.followPort()
      this.warnOfSearch()
    })
  }

  look({ epoch, ...data }: OwnData, abstained?: () => void, history?: OwnCandidacy): void {
    this.abstained = abstained
    this.candidates = history && new Candidates(this.options.sid, history)
    this.isLooking = true
    this.isWithdrawn = false
    this.lookingSince = this.now()
    this.nextWarning = firstWarning
    this.lastNotifications.clear()
    this.cancel ??= this.options.clock.every(tick, () => this.checkTimers())
    this.history = { ...data, peerEpoch: BigInt(epoch) }
    this.tell({ type: 'LOOK', history: this.claimedHistory })
  }

  /** RECONFIGURATION-48, HISTORY-31: a server that had no vote under its last leader doesn't compete with its data. */
  private get claimedHistory(): OwnHistory {
    const { sid, configuration } = this.options
    const gainsVote =
      configuration.isNewVoter(sid) ||
      (verifierOf(configuration.seen).isVoter(sid) && !verifierOf(configuration.active).isVoter(sid))
    const { zxid, origin } = this.history
    return gainsVote && zxid !== unknownZxid && origin === undefined ? noHistory : this.history
  }

  withdraw(): void {
    this.isWithdrawn = true
    this.connections.retract()
  }

  named(leader: bigint): void {
    this.isWithdrawn = false
    this.tell({ type: 'NAMED', leader })
  }

  established(epoch: number): void {
    this.tell({ type: 'ESTABLISHED', peerEpoch: BigInt(epoch) })
  }

  membersChanged(): void {
    const { connections, election } = this
    const { sid, configuration, trace } = this.options
    election.update(electionOptions(sid, configuration))
    connections.updatePeers(peersOf(sid, configuration))
    this.followPort()
    const servers = serversOf(configuration)
    if (servers === this.servers) return
    this.servers = servers
    trace?.reconfigured(configuration)
    this.tell({ type: 'RESTART', history: this.claimedHistory })
  }

  /** ELECTION-38: resends this server's vote to a peer that has just changed to LOOKING: it kept no earlier notifications. */
  private repeatTo(to: bigint, earlier: Notification | undefined, { state }: Notification): void {
    const looksNow = state === 'LOOKING' && earlier !== undefined && earlier.state !== 'LOOKING'
    if (!this.isLooking || !looksNow) return
    const isLed = [...this.lastNotifications.values()].some((last) => last.state === 'LEADING')
    if (!isLed) this.connections.repeat(to)
  }

  /** ELECTION-39: a firewall drops idle connections without telling either end. */
  private reconnectSilent(): void {
    if (!this.isLooking || this.now() - this.lookingSince < answerTimeout) return
    const { configuration, config } = this.options
    const { voters } = jointQuorums(configuration)
    this.connections.reconnectSilent(voters, this.now(), config.syncLimit * config.tickTime)
  }

  private refreshNames(): void {
    if (this.now() < this.nextRefresh) return
    this.nextRefresh = this.now() + refreshInterval
    this.options.names?.refresh()
  }

  /** Moves the election port to the active configuration's address. A removed server keeps its port. */
  private followPort(): void {
    const own = this.options.configuration.active.members.get(this.options.sid)
    if (own !== undefined) this.port.follow(own, this.now())
  }

  /** Warns about a long search for a leader, at growing intervals. */
  private warnOfSearch(): void {
    const looked = this.now() - this.lookingSince
    if (!this.isLooking || looked < this.nextWarning) return
    this.nextWarning = Math.max(2 * this.nextWarning, looked)
    this.options.logger.warn({}, `no leader for ${Math.round(looked / 1000)} s: ${this.searchText()}`)
  }

  private searchText(): string {
    const { configuration, config } = this.options
    const { voters } = jointQuorums(configuration)
    const votes = [...this.lastNotifications]
      .filter(([from]) => voters.has(from))
      .map(([from, { state, leader, zxid }]) =>
        zxid === unknownZxid
          ? `server ${from} is empty and doesn't vote (see its log)`
          : `server ${from} is ${state} and votes for ${leader}`,
      )
    const refusals = [...this.lastNotifications]
      .filter(([from, vote]) => from === vote.leader && !this.isBehind(vote))
      .flatMap(([, notification]) => this.candidates?.explain(notification) ?? [])
    return [
      ...votes,
      ...this.listNeeds(configuration.seenFile),
      ...explainPreviousLists(configuration),
      ...explainAbstention(this.history, config),
      ...refusals,
    ].join('; ')
  }

  /** A candidate that only lags behind will vote for this server, so it needs no explanation. */
  private isBehind({ state, ...vote }: Notification): boolean {
    return state === 'LOOKING' && !isGreater(vote, { ...this.history, leader: this.options.sid })
  }

  /** Any client may read this, so it names no file. */
  describePending(): string | undefined {
    const { active, seen } = this.options.configuration
    return this.isLooking && seen !== active ? this.listNeeds().join('; ') : undefined
  }

  /** The pending configuration, and the voters that are silent. */
  private listNeeds(file?: string): readonly string[] {
    const { sid, configuration } = this.options
    const { active, seen } = configuration
    const pending = `a leader needs quorums of the voters ${formatVoters(active)} and of the pending list ${formatVoters(seen)}${file === undefined ? '' : ` in ${file}`}`
    const silent = [...jointQuorums(configuration).voters].filter(
      (voter) => voter !== sid && !this.lastNotifications.has(voter),
    )
    return [
      ...(seen === active ? [] : [pending]),
      ...(silent.length === 0 ? [] : [`no message from ${silent.join(', ')}`]),
    ]
  }

  close(): Promise<void> {
    this.stopLooking()
    this.stopWatching?.()
    return this.connections.close()
  }

  private stopLooking(): void {
    this.isLooking = false
    this.cancel?.()
    this.cancel = undefined
  }

  private now(): number {
    return this.options.clock.elapsed()
  }
}

/** Where the other servers' election ports are. A server that moves may be at either address while that is pending. */
function peersOf(sid: bigint, { active, seen }: Configuration): KnownPeers {
  const peers = new Map<bigint, readonly PeerAddress[]>()
  for (const [of, { election }] of active.members) peers.set(of, withSharedNames(election))
  for (const [of, { election }] of seen.members) {
    const known = peers.get(of) ?? []
    peers.set(of, [...known, ...without(withSharedNames(election), known)])
  }
  peers.delete(sid)
  return peers
}

function serversOf({ active, seen, previous }: Configuration): string {
  return [active, seen, ...previous].map(serversText).join('\n')
}

/** ELECTION-79: the milliseconds within which a connecting peer must identify itself. */
export function introductionTimeout({ quorumCnxnTimeoutMs, syncLimit, tickTime }: ServerConfig): number {
  return quorumCnxnTimeoutMs > 0 ? quorumCnxnTimeoutMs : syncLimit * tickTime
}
