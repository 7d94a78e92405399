/**
 * Global setup and teardown of a conformance run (a "visit"). It connects to the server under test (the "target"), detects its features,
 * passes the caller a `Visit` that runs cases, and cleans up. `run-suite.ts` is the main caller.
 */
import type { Client } from '../../client/recording-client.js'
import { noAnswerOf, defaultReplyTimeout } from './ask-within.js'
import type { Case } from './case.js'
import { rarerFeatures } from './case-order.js'
import { lostServer } from './outage-results.js'
import type { SuiteParts } from './case-round.js'
import { CasesOnTarget } from './cases-on-target.js'
import { FirstSession } from './first-session.js'
import { Commits } from './target/commits.js'
import { findNeededFeatures } from './target/features-of.js'
import { SuiteRoot } from './suite-root.js'
import { Heartbeat } from './target/heartbeat.js'
import { chooseOwnRequests } from './target/own-requests.js'
import { countAcceptedConnections, availableConnections, probe } from './target/probe.js'
import { detectSessionBounds, type SessionBounds } from './target/session-bounds.js'
import { runReduced } from './target/omit-features.js'
import { Outages } from './target/outages.js'
import type { Result } from './result.js'
import { SessionIds } from './oracle/session-ids.js'
import { connect, disconnect } from './suite-sessions.js'
import type { Address, Feature, Target } from './target/target.js'
import { TargetServers } from './target/target-servers.js'
import {
  causesByFeature,
  type OperationTrials,
  tryOnMembers,
  tryOperations,
  type TryOptions,
} from './target/try-operations.js'
import { allowsHarm, outsideFeatures, type VisitOptions } from './visit-options.js'
import { succeeds, withLimit } from './with-limit.js'
import type { Measurements } from './target/behaviours.js'

export interface Visit {
  readonly target: Target
  /** Missing or faulty operations; cases that need them are skipped. */
  readonly faults: readonly Result[]
  /** @param isAlone whether it waits for all other cases, and they for it */
  run(each: Case, isAlone?: boolean): Promise<Result>
  /** Runs cases that share their restarts. The results are in any order. */
  runBatch(cases: readonly Case[]): Promise<readonly Result[]>
}

/**
 * Throws `UnusableTarget` if there is no server.
 * @param first runs ordinary cases, before the target gets any other request
 */
export async function visitTarget<T>(
  where: Address | readonly Address[],
  options: VisitOptions,
  work: (visit: Visit) => Promise<T>,
  first?: (visit: Visit) => Promise<void>,
): Promise<T> {
  const suite = new SuiteOnTarget([where].flat(), options)
  const working = suite.prepare(first).then(work)
  try {
    return await unlessInterrupted(working, options.signal, () => suite.stop())
  } finally {
    await suite.leave(working)
  }
}

/** Throws `UnusableTarget` if there is no server, as a visit would. An interruption is left for the visit to report. */
export async function openFirstSession(address: Address, options: VisitOptions): Promise<FirstSession> {
  const opening = connect(address, ownSessionTimeout, ownReplyTimeout(options))
  const client = await unlessInterrupted(opening, options.signal, () => {}).catch((error: unknown) => {
    if (error instanceof Interrupted) return undefined
    throw error
  })
  return new FirstSession(client)
}

/** A visit that was ended before its work was done. */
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

/** What the stages of a visit share. */
interface Parts extends Omit<SuiteParts, 'ownRequests'> {
  readonly commits: Commits
  readonly connections: number
  readonly trial: Omit<TryOptions, 'untried'>
}

/** The suite itself, as a client of the target. */
class SuiteOnTarget {
  /** One for each server that runs. */
  private readonly clients: Client[] = []
  private readonly replyTimeout: number
  /** Time limit for each request before the cases, in milliseconds, so that a silent server is reported soon. */
  private readonly probeTimeout: number
  private readonly heartbeat: Heartbeat
  private suiteRoot: SuiteRoot | undefined
  private outages: Outages | undefined
  private cases: CasesOnTarget | undefined
  private isStopped = false
  private tried: OperationTrials | undefined
  private target: Target | undefined
  private timeouts: SessionBounds | undefined
  /** By their names, since each stage may find them. */
  private readonly failedProbes = new Map<string, Result>()
  private readonly report = (fault: Result): void => void this.failedProbes.set(fault.case.name, fault)
  private hasRoot = false
  private readonly measured: Measurements

  constructor(
    private readonly addresses: readonly Address[],
    private readonly options: VisitOptions,
  ) {
    this.measured = options.measured ?? { behaviours: {}, notificationDelay: 0 }
    this.replyTimeout = ownReplyTimeout(options)
    this.probeTimeout = Math.max(this.replyTimeout / 2, minReplyTimeout)
    this.heartbeat = new Heartbeat(this.clients, this.replyTimeout)
  }

  async prepare(first?: (visit: Visit) => Promise<void>): Promise<Visit> {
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
    this.suiteRoot = suiteRoot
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
    const outages = new Outages(servers, options.onOutage)
    this.outages = outages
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
    const trial = { address, replyTimeout: probeTimeout, root, creation, without, needed }
    const parts = { suiteRoot, servers, outages, heartbeat, sessionIds, commits, connections, trial }
    if (first !== undefined) await this.unlessStopped(first(await this.beginStage(parts, true)))
    return this.beginStage(parts, false)
  }

  /** Tries the operations of a stage, and detects the behaviours that its cases depend on. */
  private async beginStage(parts: Parts, isFirstStage: boolean): Promise<Visit> {
    const { addresses, clients, probeTimeout, heartbeat, options, tried: earlier } = this
    const { suiteRoot, outages, commits, connections, trial } = parts
    const wasLost = outages.lost !== undefined
    const harmful = allowsHarm(options) ? [] : outsideFeatures
    // The clean-up sends `setACL` in the first stage too.
    const untried = isFirstStage ? rarerFeatures.filter((each) => each !== 'setACL') : harmful
    const onFirst = await this.unlessStopped(tryOperations(outages, { ...trial, untried }, earlier))
    const tried = await this.unlessStopped(tryOnMembers(onFirst, clients, trial))
    // A restart would undo the zxids that a member has taken by itself.
    if (tried !== onFirst && options.control?.renew !== undefined)
      await this.unlessStopped(parts.servers.renew())
    this.tried = tried
    const offers = (feature: Feature) => !tried.missing.has(feature) && !tried.faults.has(feature)
    suiteRoot.offers = offers
    if (earlier === undefined) {
      heartbeat.start(chooseOwnRequests(offers))
      await this.unlessStopped(this.deleteLeftovers(suiteRoot))
      if (offers('create')) await this.unlessStopped(commits.start(clients, offers('delete')))
    }
    // Each probe needs znodes that don't exist yet.
    const root = isFirstStage ? await suiteRoot.createChild('first') : suiteRoot.root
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
      isFirstStage,
      measured,
    }
    const { target, faults: ofProbes } =
      outages.lost !== undefined && this.target !== undefined
        ? { target: { ...this.target, missing: tried.missing, faulty: causesByFeature(tried) }, faults: [] }
        : await this.unlessStopped(probe(known, options))
    for (const each of [ofBounds, ...ofProbes]) if (each !== undefined) this.report(each)
    this.target = target
    if (clients.some(({ isClosed }) => isClosed)) await this.unlessStopped(outages.check())
    const { lost } = outages
    const isNeeded = (feature: Feature) => feature === 'create' || (trial.needed?.has(feature) ?? true)
    const faults = [...tried.faults].flatMap(([feature, fault]) => (isNeeded(feature) || lost ? [fault] : []))
    if (lost !== undefined && !wasLost && !faults.some(({ deviation }) => deviation!.rule === 'WIRE-44'))
      this.report(lostServer(lost))
    const cases = new CasesOnTarget(target, { ...parts, ownRequests: heartbeat.requests }, options)
    this.cases = cases
    return {
      target,
      faults: [...faults, ...this.failedProbes.values()],
      run: async (each, isAlone) =>
        (await runReduced([each], target, async ([own]) => [await cases.run(own!, isAlone)]))[0]!,
      runBatch: (batch) => runReduced(batch, target, (own) => cases.runBatch(own)),
    }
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

  stop(): void {
    this.isStopped = true
    this.cases?.stop()
  }

  /** Cleans up, unless the target no longer answers. The verdict doesn't depend on it. */
  async leave(working: Promise<unknown>): Promise<void> {
    const isReachable = () => this.clients[0]?.isClosed === false && this.outages?.lost === undefined
    this.stop()
    // Only a case itself can delete what it has protected with its own identity.
    if (isReachable() && this.hasRoot && this.options.control?.renew === undefined)
      await withLimit(succeeds(working), finishingTime)
    this.cases?.abort()
    this.heartbeat.stop()
    if (isReachable() && this.suiteRoot !== undefined) await this.whileAnswering(this.suiteRoot.deleteAll())
    await Promise.all(this.clients.map(disconnect))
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

/** Enough for the default of 12 concurrent cases, with 4 connections each. */
const maxConnections = 48

/** Time limit for one of many concurrent requests, in milliseconds. */
const minReplyTimeout = 3000

/** The minimum applies only to the suite's own requests. Cases use the user's limit. */
const ownReplyTimeout = ({ replyTimeout = defaultReplyTimeout }: VisitOptions): number =>
  Math.max(replyTimeout, minReplyTimeout)

const ownSessionTimeout = 40_000

/** How long running cases may continue after an interruption, in milliseconds. */
const finishingTime = 2000

/** A faulty server may list children without end. In milliseconds. */
const maxCleanupTime = 60_000

async function unlessInterrupted<T>(
  working: Promise<T>,
  signal: AbortSignal | undefined,
  stop: () => void,
): Promise<T> {
  if (signal === undefined) return working
  const interrupted = new Promise<never>((_, reject) => {
    const end = () => {
      stop()
      reject(new Interrupted('interrupted'))
    }
    if (signal.aborted) end()
    else signal.addEventListener('abort', end, { once: true })
  })
  working.catch(() => {}) // errors after an interruption are caused by it
  return Promise.race([working, interrupted])
}
