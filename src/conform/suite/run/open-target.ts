/**
 * Global setup and teardown of a conformance run. An `OpenTarget` is the suite's connection to the server under test (the "target"):
 * it detects the server's features, says which cases can run, and cleans up when it is disposed.
 */
import { UnusableTarget } from '../../io/unusable-target.js'
import { interrupted, notReached, type Skip } from '../skip.js'
import { FrameLimit } from '../target/frame-limit.js'
import { findSkipReason } from '../target/skip-reason.js'
import type { Client } from '../../../client/recording-client.js'
import { noAnswerOf, defaultReplyTimeout } from '../ask-within.js'
import type { Case } from '../case.js'
import { rarerFeatures } from '../case-rarity.js'
import { lostServer } from '../outage-results.js'
import { FirstSession } from '../first-session.js'
import { Commits } from '../target/commits.js'
import { findNeededFeatures } from '../target/features-of.js'
import { SuiteRoot } from '../suite-root.js'
import { Heartbeat } from '../target/heartbeat.js'
import { chooseOwnRequests, type OwnRequests } from '../target/own-requests.js'
import { countAcceptedConnections, availableConnections, probe } from '../target/probe.js'
import { detectSessionBounds, type SessionBounds } from '../target/session-bounds.js'
import { CaseConfiguration } from './case-configuration.js'
import { Supervisor } from './supervisor.js'
import type { Result } from '../result.js'
import { SessionIds } from '../oracle/session-ids.js'
import { connect, disconnect } from '../suite-sessions.js'
import type { Address, Feature, SpareTarget, Target } from '../target/target.js'
import { TargetServers } from '../target/target-servers.js'
import {
  causesByFeature,
  type OperationTrials,
  tryOnMembers,
  tryOperations,
  type TryOptions,
} from '../target/try-operations.js'
import {
  allowsHarm,
  defaultAtOnce,
  outsideFeatures,
  type SuiteOptions,
  type TargetOptions,
} from './options.js'
import { succeeds, withLimit } from '../with-limit.js'
import type { Measurements } from '../target/behaviours.js'

/** Connects to the target. Probe it before any case runs. Throws `UnusableTarget` if there is no server. */
export async function openTarget(
  where: Address | readonly Address[],
  options: SuiteOptions,
): Promise<OpenTarget> {
  await using cleanup = new AsyncDisposableStack()
  const target = cleanup.use(new OpenTarget([where].flat(), options))
  await target.unlessInterrupted(target.connect())
  cleanup.move()
  return target
}

/** Throws `UnusableTarget` if there is no server. An interruption is left for {@link openTarget} to report. */
export async function openFirstSession(address: Address, options: TargetOptions): Promise<FirstSession> {
  const opening = connect(address, ownSessionTimeout, ownReplyTimeout(options))
  const client = await Promise.race([opening, rejectOnAbort(options.signal)]).catch((error: unknown) => {
    if (error instanceof Interrupted) return undefined
    throw error
  })
  return new FirstSession(client)
}

/** A run that was ended before its work was done. */
export class Interrupted extends Error {
  override readonly name = 'Interrupted'
  constructor(
    message: string,
    /** The results until then; the other cases are skipped. */
    readonly results: readonly Result[] = [],
  ) {
    super(message)
  }
}

/** The suite's own connections and znodes on a target. */
export interface SuiteParts {
  readonly suiteRoot: SuiteRoot
  readonly servers: TargetServers
  readonly supervisor: Supervisor
  readonly heartbeat: Heartbeat
  readonly ownRequests: OwnRequests
  readonly sessionIds: SessionIds
}

/** What all probes of an open target share. */
interface Setup extends Omit<SuiteParts, 'ownRequests'> {
  readonly commits: Commits
  readonly connections: number
  readonly trial: Omit<TryOptions, 'untried'>
}

/** The suite itself, as a client of the target. */
export class OpenTarget implements AsyncDisposable {
  readonly options: SuiteOptions
  /** The attempts that are running. */
  readonly attempts = new Set<{ abort(): void }>()
  /** Whether all further cases are skipped. */
  isStopped = false
  /** One for each server that runs. */
  private readonly clients: Client[] = []
  private readonly replyTimeout: number
  /** Time limit for each request before the cases, in milliseconds, so that a silent server is reported soon. */
  private readonly probeTimeout: number
  private readonly heartbeat: Heartbeat
  private setup: Setup | undefined
  private tried: OperationTrials | undefined
  private probed:
    | { readonly target: Target; readonly faults: readonly Result[]; readonly frameLimit: FrameLimit }
    | undefined
  private readonly configuration: CaseConfiguration
  /** Ends the spares and the observed ensemble together with this target. */
  private readonly ending = new AbortController()
  private readonly interruption: Promise<never>
  private readonly spareFailure = Promise.withResolvers<never>()
  private spares: readonly Promise<void>[] = []
  private working: Promise<unknown> = Promise.resolve()
  private timeouts: SessionBounds | undefined
  /** By their names, since each probe may find them. */
  private readonly failedProbes = new Map<string, Result>()
  private readonly report = (fault: Result): void => void this.failedProbes.set(fault.case.name, fault)
  private hasRoot = false
  private readonly measured: Measurements

  constructor(
    private readonly addresses: readonly Address[],
    given: SuiteOptions,
  ) {
    const signal = AbortSignal.any([
      this.ending.signal,
      ...(given.signal === undefined ? [] : [given.signal]),
    ])
    const options = { ...given, signal }
    this.options = options
    this.configuration = new CaseConfiguration(options)
    this.interruption = rejectOnAbort(signal, () => (this.isStopped = true))
    this.measured = options.measured ?? { behaviours: {}, notificationDelay: 0 }
    this.replyTimeout = ownReplyTimeout(options)
    this.probeTimeout = Math.max(this.replyTimeout / 2, minReplyTimeout)
    this.heartbeat = new Heartbeat(this.clients, this.replyTimeout)
  }

  /** What the latest probe has found. */
  get detected(): Target {
    return this.probed!.target
  }

  get frameLimit(): FrameLimit {
    return this.probed!.frameLimit
  }

  get supervisor(): Supervisor {
    return this.setup!.supervisor
  }

  get parts(): SuiteParts {
    return { ...this.setup!, ownRequests: this.heartbeat.requests }
  }

  /** How many cases the target has connections for: each may have three, and one that has just ended may still count. */
  get maxConcurrency(): number {
    return Math.min(
      this.options.atOnce ?? defaultAtOnce,
      Math.max(1, Math.floor(this.detected.connections / 4)),
    )
  }

  /** Rejects at once at an interruption, or if a spare fails. The clean-up then gives the work a moment to end. */
  unlessInterrupted<T>(work: Promise<T>): Promise<T> {
    this.working = work
    return Promise.race([work, this.interruption, this.spareFailure.promise])
  }

  async connect(): Promise<void> {
    const { addresses, clients, replyTimeout, probeTimeout, heartbeat, options } = this
    const address = addresses[0]!
    const { without = [], cases: chosen } = options
    // Reading all programs takes seconds. A session that was opened before could expire.
    const needed = chosen && (await this.unlessStopped(findNeededFeatures(chosen)))
    for (const each of addresses) {
      const opened = await options.firstSession?.take()
      clients.push(opened ?? (await this.unlessStopped(connect(each, ownSessionTimeout, replyTimeout))))
    }
    const root = `/zoospec-${BigInt.asUintN(64, clients[0]!.sessionId).toString(36)}`
    const sessionIds = new SessionIds()
    const suiteRoot = new SuiteRoot(clients, root, replyTimeout, allowsHarm(options))
    const commits = new Commits(root, replyTimeout)
    const servers = new TargetServers(
      addresses,
      options.control,
      clients,
      suiteRoot,
      heartbeat,
      commits,
      replyTimeout,
      sessionIds,
    )
    const supervisor = new Supervisor(servers, options.onOutage)
    const trial = { address, replyTimeout: probeTimeout, root, creation: undefined, without, needed }
    const setup = { suiteRoot, servers, supervisor, heartbeat, sessionIds, commits, connections: 1, trial }
    // From here on, the clean-up has a znode to delete.
    this.setup = setup
    const creation = await this.unlessStopped(suiteRoot.ensureRoot().then(() => undefined, noAnswerOf))
    this.hasRoot = creation === undefined
    if (creation !== undefined) suiteRoot.offers = (feature) => feature !== 'create'
    const wanted = Math.min(maxConnections, 4 * (chosen?.length ?? Infinity))
    const max = options.configured?.maxClientCnxns
    const connections =
      max === undefined
        ? await this.unlessStopped(
            countAcceptedConnections(address, wanted, probeTimeout, sessionIds, this.report),
          )
        : availableConnections(max)
    this.setup = { ...setup, connections, trial: { ...trial, creation } }
  }

  /** Tries operations, and detects the behaviours that their cases depend on. The faults are those that prevent cases. */
  async probe(
    operations: 'ordinary' | 'all',
  ): Promise<{ readonly target: Target; readonly faults: readonly Result[] }> {
    const { addresses, clients, probeTimeout, heartbeat, options, tried: earlier } = this
    const { suiteRoot, servers, supervisor, commits, connections, trial } = this.setup!
    const isOrdinaryOnly = operations === 'ordinary'
    const wasLost = supervisor.lost !== undefined
    const harmful = allowsHarm(options) ? [] : outsideFeatures
    // The clean-up sends `setACL` after ordinary cases too.
    const untried = isOrdinaryOnly ? rarerFeatures.filter((each) => each !== 'setACL') : harmful
    const onFirst = await this.unlessStopped(tryOperations(supervisor, { ...trial, untried }, earlier))
    const tried = await this.unlessStopped(tryOnMembers(onFirst, clients, trial))
    // A restart would undo the zxids that a member has taken by itself.
    if (tried !== onFirst && options.control?.renew !== undefined) await this.unlessStopped(servers.renew())
    this.tried = tried
    const offers = (feature: Feature) => !tried.missing.has(feature) && !tried.faults.has(feature)
    suiteRoot.offers = offers
    if (earlier === undefined) {
      heartbeat.start(chooseOwnRequests(offers))
      await this.unlessStopped(this.deleteLeftovers(suiteRoot))
      if (offers('create')) await this.unlessStopped(commits.start(clients, offers('delete')))
    }
    // Each probe needs znodes that don't exist yet.
    const root = isOrdinaryOnly ? await suiteRoot.createChild('first') : suiteRoot.root
    this.timeouts ??= await this.unlessStopped(
      detectSessionBounds(trial.address, options.configured ?? {}, probeTimeout),
    )
    const { bounds, fault: ofBounds } = this.timeouts
    const { measured } = this
    Object.assign(measured.behaviours, this.timeouts.measured)
    const known = {
      addresses,
      root,
      tried,
      bounds,
      connections,
      replyTimeout: probeTimeout,
      isOrdinaryOnly,
      measured,
    }
    const { target, faults: ofProbes } =
      supervisor.lost !== undefined && this.probed !== undefined
        ? { target: { ...this.detected, missing: tried.missing, faulty: causesByFeature(tried) }, faults: [] }
        : await this.unlessStopped(probe(known, options))
    for (const each of [ofBounds, ...ofProbes]) if (each !== undefined) this.report(each)
    if (clients.some(({ isClosed }) => isClosed)) await this.unlessStopped(supervisor.check())
    const { lost } = supervisor
    const isNeeded = (feature: Feature) => feature === 'create' || (trial.needed?.has(feature) ?? true)
    const faults = [...tried.faults].flatMap(([feature, fault]) => (isNeeded(feature) || lost ? [fault] : []))
    if (lost !== undefined && !wasLost && !faults.some(({ deviation }) => deviation!.rule === 'WIRE-44'))
      this.report(lostServer(lost))
    const frameLimit = new FrameLimit(target, suiteRoot.root, options.replyTimeout ?? defaultReplyTimeout)
    this.probed = { target, faults: [...faults, ...this.failedProbes.values()], frameLimit }
    return this.probed
  }

  /** Why a case can't be run; undefined when it can. */
  findSkip(each: Case): Skip | undefined {
    if (this.isStopped) return interrupted
    const { lost } = this.supervisor
    if (lost === undefined) return findSkipReason(each, this.detected, this.options)
    const cause = `the server ${lost.text}`
    return notReached([...this.detected.faulty.values()].find((fault) => fault.startsWith(cause)) ?? cause)
  }

  configureFor(each: Case): Promise<Skip | undefined> {
    return this.configuration.applyFor(each, this.parts, this.detected)
  }

  /** Starts as many spares as the number of cases pays for, and lets each do the work. */
  startSpares(
    spares: readonly SpareTarget[],
    cases: number,
    work: (spare: OpenTarget) => Promise<void>,
  ): void {
    // The main target has one more case.
    const useful = Math.min(
      (this.options.atOnce ?? defaultAtOnce) - 1,
      Math.floor((cases + 1) / minCasesPerSpare),
    )
    this.spares = spares.slice(0, useful).map((each) => this.useSpare(each, work))
    for (const each of this.spares) each.catch(this.spareFailure.reject)
  }

  async waitForSpares(): Promise<void> {
    await Promise.all(this.spares)
  }

  private async useSpare(withSpare: SpareTarget, work: (spare: OpenTarget) => Promise<void>): Promise<void> {
    let hasServed = false
    await withSpare(async (addresses, control) => {
      await using spare = await openTarget(addresses, { ...this.options, control })
      const { faults } = await spare.unlessInterrupted(spare.probe('all'))
      hasServed = true
      // A spare with more faulty operations than the main target stays idle: the report couldn't explain its skips.
      if (faults.length <= this.probed!.faults.length) await spare.unlessInterrupted(work(spare))
    }).catch((error: unknown) => {
      // The other targets run the cases of one that doesn't start.
      if (hasServed || !(error instanceof UnusableTarget)) throw error
    })
  }

  /** It has a connection of its own, which an unreadable list of foreign znodes would end. */
  private async deleteLeftovers({ root, offers }: SuiteRoot): Promise<void> {
    const { addresses, clients, replyTimeout, probeTimeout, options } = this
    const own = await connect(addresses[0]!, ownSessionTimeout, probeTimeout).catch(() => undefined)
    const cleaner = new SuiteRoot(
      own ? clients.with(0, own) : clients,
      root,
      replyTimeout,
      allowsHarm(options),
    )
    cleaner.offers = offers
    await cleaner.deleteLeftovers().catch(noAnswerOf)
    if (own !== undefined) await disconnect(own)
  }

  /** Cleans up, unless the target no longer answers. The verdict doesn't depend on it. */
  async [Symbol.asyncDispose](): Promise<void> {
    const isReachable = () => this.clients[0]?.isClosed === false && this.setup?.supervisor.lost === undefined
    this.isStopped = true
    // Only a case itself can delete what it has protected with its own identity.
    if (isReachable() && this.hasRoot && this.options.control?.renew === undefined)
      await withLimit(succeeds(this.working), finishingTime)
    for (const each of this.attempts) each.abort()
    this.heartbeat.stop()
    if (isReachable() && this.setup !== undefined) await this.whileAnswering(this.setup.suiteRoot.deleteAll())
    await Promise.all(this.clients.map(disconnect))
    this.ending.abort()
    await Promise.allSettled(this.spares)
  }

  /** Waits for the work as long as new messages keep arriving from the server. */
  private async whileAnswering(work: Promise<unknown>): Promise<void> {
    const maxSilence = this.options.signal?.aborted === true ? minReplyTimeout : this.replyTimeout
    const [ended, { events }] = [succeeds(work), this.clients[0]!]
    const deadline = performance.now() + maxCleanupTime
    for (let heard = -1; heard < events.length && performance.now() < deadline;) {
      heard = events.length
      if ((await withLimit(ended, maxSilence)) !== undefined) return
    }
  }

  /** Starts no more work after an interruption. */
  private async unlessStopped<T>(step: Promise<T>): Promise<T> {
    const found = await step
    if (this.isStopped) throw new Interrupted('interrupted')
    return found
  }
}

/** Fewer cases don't pay for the start of a spare target. */
const minCasesPerSpare = 3

/** Enough for the default of 12 concurrent cases, with 4 connections each. */
export const maxConnections = 48

/** Time limit for one of many concurrent requests, in milliseconds. */
const minReplyTimeout = 3000

/** The minimum applies only to the suite's own requests. Cases use the user's limit. */
const ownReplyTimeout = ({ replyTimeout = defaultReplyTimeout }: TargetOptions): number =>
  Math.max(replyTimeout, minReplyTimeout)

export const ownSessionTimeout = 40_000

/** How long running cases may continue after an interruption, in milliseconds. */
const finishingTime = 2000

/** A faulty server may list children without end. In milliseconds. */
const maxCleanupTime = 60_000

function rejectOnAbort(signal: AbortSignal | undefined, stop?: () => void): Promise<never> {
  const { promise, reject } = Promise.withResolvers<never>()
  const end = () => {
    stop?.()
    reject(new Interrupted('interrupted'))
  }
  if (signal?.aborted === true) end()
  else signal?.addEventListener('abort', end, { once: true })
  promise.catch(() => {}) // nobody may be waiting any more
  return promise
}
