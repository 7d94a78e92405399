/** Sets up, runs, retries and tears down each case on the server under test (the "target"), below a znode of its own. `visit-target.ts` creates it. */
import type { Request } from '../../../spec/vocabulary/index.js'
import { service } from '../../../spec/service/standard-service.js'
import { Coverage } from '../../compare/traces/rule-coverage.js'
import { askWithin, defaultReplyTimeout } from './ask-within.js'
import { runBytes } from './bytes/run-exchange.js'
import { CaseClients } from './case-clients.js'
import { type Case, needsZnode, serverActionsOf, serversOf } from './case.js'
import { quotas, unplaced, withoutRoot } from './case-paths.js'
import { cleanUp } from './clean-up.js'
import { CrashRun } from './crashes/run-crashes.js'
import { Barrier } from './combinations/barrier.js'
import { causeSnapshots } from './storage/prepare-restart.js'
import { findSkipReason } from './target/skip-reason.js'
import { notReached } from './oracle/deviation.js'
import { featuresOf } from './target/features-of.js'
import { type SuiteRoot } from './suite-root.js'
import { UnusableTarget } from '../io/unusable-target.js'
import { acceptsLongFrames, hasLocalSessions } from './target/probe.js'
import type { Outages } from './target/outages.js'
import { cannotStart, causedOutage, metOutage } from './outage-results.js'
import { CaseRun, type Outcome, type CaseRunOptions } from './run-case.js'
import { findingsOf, interrupted, joinFindings, ranToEnd, type Result, skipped } from './result.js'
import { historyRoot } from './storage/history.js'
import { isOfLaterCheck } from './oracle/order-of-checks.js'
import { reapsOften } from './oracle/reaping.js'
import { reaping } from './storage/settings.js'
import { configuredFor, linesFor, setsInterval } from './target/case-settings.js'
import { runFiles } from './storage/run-files.js'
import { type Address, type Feature, openTo, type Target } from './target/target.js'
import type { SessionIds } from './oracle/session-ids.js'
import { ParallelSpec } from './oracle/parallel-spec.js'
import type { TargetServers } from './target/target-servers.js'
import { allowsHarm, type VisitOptions } from './visit-options.js'
import { succeeds } from './with-limit.js'
import { WriteGuard } from './write-guard.js'
import { Details } from './oracle/details.js'
import { defaultMaxBuffer } from '../../core/wire/index.js'

/** The suite's own connections and znodes on a target. */
export interface SuiteParts {
  readonly suiteRoot: SuiteRoot
  readonly servers: TargetServers
  readonly outages: Outages
  /** The request that only tests whether the server answers. */
  readonly probe: Request
  readonly sessionIds: SessionIds
}

/** The result of a case, and whether the suite could clean up and write after it. */
interface Attempt {
  readonly result: Result
  readonly isClean: boolean
  /** The suite or the target was too slow for the failure to count. */
  readonly isDoubtful?: boolean
}

/** One run of a case. */
interface Round {
  /** Which of the target's servers is the case's first, from 0. */
  readonly first: number
  /** Whether this is the case's last rotation of the servers. */
  readonly isLast: boolean
  /** Set if the case shares its restarts. It is then repeated with its batch, and its znodes stay until the run ends. */
  readonly batch?: Barrier
}

const maxBatchTries = 3

export class CasesOnTarget {
  private readonly running = new Set<CaseClients>()
  private isStopped = false
  /** Whether the servers obey the short reaping interval that the suite configures; undefined until a case needs it. */
  private reapsOften: boolean | undefined
  private hasLocalSessions: boolean | undefined

  constructor(
    private readonly target: Target,
    private readonly parts: SuiteParts,
    private readonly options: VisitOptions,
  ) {}

  /**
   * `outages` runs the case, and reports a `failure` if the server went down. `value` is missing if the case never got a result.
   */
  async run(each: Case, isAlone = false): Promise<Result> {
    const { outages } = this.parts
    const reason = this.findReasonToSkip(each)
    if (reason !== undefined) return skipped(each, reason)
    const isFine = ({ result, isClean }: Attempt) => result.outcome !== 'broken' && isClean
    const work = () => this.runOnAll(each)
    try {
      const { value, failure } = await (isAlone || needsTargetAlone(each, this.options)
        ? outages.runAlone(work, isFine, each)
        : outages.run(work, isFine, each))
      if (failure === undefined) return value!.result
      if (value === undefined) return metOutage(each, failure)
      if (value.result.outcome === 'skipped') return value.isClean ? value.result : metOutage(each, failure)
      return causedOutage(each, failure, value.result, outages.lost !== undefined)
    } catch (error) {
      return cannotStart(each, error)
    }
  }

  /** Runs cases that stop and start the same servers, all at once, so that they share each restart. */
  async runBatch(cases: readonly Case[], tries = maxBatchTries): Promise<readonly Result[]> {
    const chosen = cases.filter((each) => this.findReasonToSkip(each) === undefined)
    const others = cases
      .filter((each) => !chosen.includes(each))
      .map((each) => skipped(each, this.findReasonToSkip(each)!))
    if (chosen.length === 0) return others
    const isFine = (all: readonly Attempt[]) => all.every(({ result }) => result.outcome !== 'broken')
    try {
      const { value, failure } = await this.parts.outages.runAlone(() => this.runTogether(chosen), isFine)
      if (value === undefined) throw new UnusableTarget(`the server ${failure!.text}`)
      const again = value.filter(({ isDoubtful }) => isDoubtful === true && tries > 1)
      const settled = value.filter((each) => !again.includes(each)).map(({ result }) => result)
      return [
        ...others,
        ...settled,
        ...(await this.runBatch(
          again.map(({ result }) => result.case),
          tries - 1,
        )),
      ]
    } catch (error) {
      return [...others, ...chosen.map((each) => cannotStart(each, error))]
    }
  }

  private async runTogether(cases: readonly Case[]): Promise<readonly Attempt[]> {
    const why = await this.configureFor(cases[0]!)
    if (why !== undefined) return cases.map((each) => ({ result: skipped(each, why), isClean: true }))
    const batch = new Barrier(cases.length)
    const all = await Promise.all(
      cases.map((each) =>
        this.runRound(each, { first: 0, isLast: true, batch })
          .catch((error: unknown) => ({ result: cannotStart(each, error), isClean: true }))
          .finally(() => batch.leave()),
      ),
    )
    // All cases may have ended between a kill and a start. If the servers don't start, a case has failed for that.
    await succeeds(this.parts.servers.restore())
    return all
  }

  /** Restarts launched servers with the settings that a case needs. Returns why it must be skipped, if they don't obey. */
  private async configureFor(each: Case): Promise<string | undefined> {
    const { servers } = this.parts
    const { replyTimeout = defaultReplyTimeout } = this.options
    const lines = linesFor(each, this.options)
    if (each.combination === undefined) await servers.runWith(lines)
    else if (!(await servers.tryRunWith(lines))) return `the server exits with ${lines.join(', ')}`
    if (setsInterval(each, this.options) && !(await this.obeysInterval()))
      return `the server ignores ${reaping[0]!} in zoo.cfg and in JAVA_TOOL_OPTIONS`
    if (each.combination?.route.isLocal !== true) return undefined
    this.hasLocalSessions ??= await hasLocalSessions(this.target.addresses, replyTimeout)
    return this.hasLocalSessions ? undefined : 'the server ignores localSessionsEnabled in zoo.cfg'
  }

  /** Runs a case once for each rotation of the servers, because a leader and its followers run different code. */
  private async runOnAll(each: Case): Promise<Attempt> {
    const { address, addresses } = this.target
    const why = this.findReasonToSkip(each)
    if (why !== undefined) return { result: skipped(each, why), isClean: true }
    const { replyTimeout = defaultReplyTimeout, configured } = this.options
    const needsLimit = each.exchange?.('').forLimit !== undefined && configured?.maxBuffer === undefined
    if (needsLimit && (await acceptsLongFrames(address, replyTimeout)))
      return {
        result: skipped(
          each,
          'the server accepts longer frames than by default (use --configured jute.maxbuffer=N)',
        ),
        isClean: true,
      }
    const ignored = await this.configureFor(each)
    if (ignored !== undefined) return { result: skipped(each, ignored), isClean: true }
    // Crashes stop each server in turn, and a case that names no second server stops all.
    const stopsAll = each.crashes !== undefined || (serversOf(each) === 1 && serverActionsOf(each).length > 0)
    // A combination names its servers by their roles.
    const rounds = stopsAll || each.combination !== undefined ? 1 : addresses.length
    let seconds = 0
    const unchecked: string[] = []
    const failures: Result[] = []
    for (let first = 0; ; first++) {
      const isLast = first === rounds - 1
      const { result, isClean } = await this.runRound(each, { first, isLast })
      seconds += result.seconds
      unchecked.push(...(result.unchecked ?? []))
      if (result.outcome === 'broken') failures.push(...findingsOf(result))
      if (!isLast && isClean && ranToEnd(result)) continue
      const all = failures.length > 0 ? joinFindings(failures) : result
      return { result: { ...all, seconds, ...(unchecked.length > 0 && { unchecked }) }, isClean }
    }
  }

  private async obeysInterval(): Promise<boolean> {
    const { servers, suiteRoot } = this.parts
    const { replyTimeout = defaultReplyTimeout } = this.options
    const offers = (feature: Feature) => !this.target.missing.has(feature) && !this.target.faulty.has(feature)
    const ask = (request: Request) => askWithin(servers.clientOn(1)!, request, replyTimeout)
    this.reapsOften ??= await reapsOften(ask, suiteRoot.root, offers)
    return this.reapsOften
  }

  /** Skips all further cases. */
  stop(): void {
    this.isStopped = true
  }

  /** Aborts the running cases by closing their connections. */
  abort(): void {
    for (const each of this.running) each.drop()
  }

  /** Why a case can't be run; undefined when it can. */
  private findReasonToSkip(each: Case): string | undefined {
    const { faulty } = this.target
    if (this.isStopped) return interrupted
    const { lost } = this.parts.outages
    if (lost !== undefined) {
      const cause = `the server ${lost.text}`
      return notReached([...faulty.values()].find((each) => each.startsWith(cause)) ?? cause)
    }
    return findSkipReason(each, this.target, this.options)
  }

  /** Runs a case once in a fresh znode, beside the spec's model, and cleans up. A doubtful failure is retried. */
  private async runRound(each: Case, round: Round, tries = 5): Promise<Attempt> {
    const { first, isLast, batch } = round
    const { target } = this
    const { suiteRoot, servers, probe, sessionIds } = this.parts
    const { replyTimeout = defaultReplyTimeout, coverage } = this.options
    const { addresses } = target
    await servers.runWith(linesFor(each, this.options)) // a failed try has renewed them
    const began = performance.now()
    const needsQuotas = featuresOf(each).has('quotas')
    // If the server notifies clients of unreadable znodes, only the cases of that rule fail. The others expect it.
    const tellsUnreadable = target.settings.tellsUnreadable === true && !each.rules.includes('WATCHER-39')
    const local = each.combination?.route.isLocal === true && {
      localSessions: true,
      localSessionsUpgrading: true,
    }
    const settings = { ...target.settings, tellsUnreadable, ...local }
    const { root, initial } = needsZnode(each)
      ? await suiteRoot.createCaseRoot({ ...target, settings }, needsQuotas)
      : suiteRoot.withoutZnode({ ...target, settings })
    const steps = new Coverage()
    // Maps the case's server numbers to the target's, rotated by `first`. Both count from 1.
    const numberOf = (server: number) => 1 + ((first + server - 1) % addresses.length)
    const addressOf = (server: number) => addresses[numberOf(server) - 1]!
    const isEnsemble = addresses.length > 1
    const variant = this.options.variantSpec?.forCase()
    const details = new Details(each.destructive !== undefined)
    const spec = new ParallelSpec(variant ?? service, { ...initial, isEnsemble }, steps, details)
    const guard = allowsHarm(this.options) ? undefined : new WriteGuard(suiteRoot.root)
    const admits = (bytes: Uint8Array) => !suiteRoot.isClosed && guard?.admits(bytes) !== false
    const options: CaseRunOptions = {
      open: (server) => openTo(addressOf(server), admits),
      serverWith: async (role) => {
        const found = await servers.findByRole(role)
        return servers.all.find((server) => numberOf(server) === found)
      },
      share: (work) => batch?.share(work) ?? work(),
      causeSnapshots: async () => {
        await servers.areCommitting()
        const { zxid } = await askWithin(servers.clientOn(1)!, probe, replyTimeout)
        await causeSnapshots(options.folders(), zxid, options.catchUp)
      },
      isEnsemble,
      canResume: !target.missing.has('resumption') && !target.faulty.has('resumption'),
      closesSilently: target.closesSilently === true,
      maxBuffer: this.options.configured?.maxBuffer ?? defaultMaxBuffer,
      servers: addresses.length,
      control: (action, which) => servers.apply(action, which?.map(numberOf) ?? servers.all),
      configure: (lines) => servers.configure(lines),
      folders: () =>
        servers.all.flatMap((server) => this.options.control?.dataFolderOf?.(numberOf(server)) ?? []),
      areServing: () => servers.areServing,
      isServing: (server) => servers.isServing(numberOf(server)),
      catchUp: () => servers.areCommitting(),
      statOf: (path) => suiteRoot.statOf(path),
      survey: (path, server) =>
        suiteRoot.readSubtree(
          path,
          spec.zxid,
          server === undefined ? undefined : servers.clientOn(numberOf(server)),
        ),
      root,
      replyTimeout,
      probe,
      sessionIds,
      checkInterval: configuredFor(each, this.options).checkInterval ?? 0,
      // By default, the minimum session timeout is two ticks (SESSION-21).
      tickTime: target.settings.minSessionTimeout / 2,
    }
    const clients = new CaseClients(spec, options)
    this.running.add(clients)
    const outcome = await this.runScript(each, addressOf(1), clients, spec, { ...options, admits }).finally(
      async () => {
        await clients.end()
        this.running.delete(clients)
      },
    )
    const { deviation, isUnclear, isLate, transcript } = outcome
    coverage?.add(steps)
    const paths: string[] = !needsZnode(each) ? [] : needsQuotas ? [root, quotas + root] : [root]
    if (each.files !== undefined) paths.push(historyRoot)
    const { ended, isClean } =
      batch === undefined
        ? await cleanUp({ ...this.parts, control: this.options.control }, each, paths, {
            isBroken: deviation !== undefined,
            isLast,
          })
        : { ended: undefined, isClean: true }
    if (guard?.refusal !== undefined) return { result: skipped(each, guard.refusal), isClean }
    const isDoubtful = isUnclear === true || isLate === true
    // If the target no longer answers, a repetition would only lose the result.
    if (isDoubtful && isClean && tries > 1 && batch === undefined && !this.isStopped)
      return this.runRound(each, round, tries - 1)
    const seconds = (performance.now() - began) / 1000
    const own = (text: string) => unplaced(text, root)
    const common = {
      case: each,
      transcript: transcript.map(own),
      decided: [...steps.rules.keys()],
      seconds,
      ...(clients.unchecked.length > 0 && { unchecked: clients.unchecked }),
      ...(variant?.hasDiffered() === true && { differsFromSpec: true as const }),
    }
    if (outcome.skipped !== undefined) return { result: skipped(each, outcome.skipped), isClean }
    // Surplus bytes come last, so that they hide no other mistake.
    const found = deviation ?? ended ?? clients.wrongBytes
    const all = [...details.found, ...(found ? [{ deviation: found, lines: transcript.length }] : [])]
    if (all.length === 0)
      return { result: { ...common, outcome: 'kept', countsZxids: spec.hasFailedWrite }, isClean }
    if (isLate === true) {
      const why = 'the server starts too slowly: sessions expire before their clients can return'
      return { result: { ...common, outcome: 'skipped', why }, isClean, isDoubtful }
    }
    const failures = all.map((one): Result => ({
      ...common,
      outcome: 'broken',
      deviation: {
        ...withoutRoot(one.deviation, root),
        ...(isOfLaterCheck(one.deviation, spec.refused, clients.all) && { isOfLaterCheck: true }),
      },
      transcript: common.transcript.slice(0, one.lines),
      ...(found === undefined && { countsZxids: spec.hasFailedWrite }),
    }))
    return { result: joinFindings(failures), isClean, isDoubtful }
  }

  private runScript(
    each: Case,
    address: Address,
    clients: CaseClients,
    spec: ParallelSpec,
    options: CaseRunOptions & Pick<WriteGuard, 'admits'>,
  ): Promise<Outcome> {
    const { control, configured } = this.options
    const { root, replyTimeout, admits } = options
    if (each.exchange !== undefined) {
      return runBytes(each, address, each.exchange(root), {
        replyTimeout,
        maxBuffer: configured?.maxBuffer,
        admits,
      })
    }
    if (each.files !== undefined) {
      const folder = control!.dataFolderOf!(1)
      return runFiles(each, each.files(), { servers: this.parts.servers, folder, root, replyTimeout })
    }
    const script =
      each.crashes === undefined
        ? new CaseRun(each, clients, spec, options)
        : new CrashRun(each.crashes, clients, spec, options)
    return clients.keepAliveDuring(() => script.run())
  }
}

/** Whether a case must run alone. */
export function needsTargetAlone(each: Case, options: VisitOptions): boolean {
  if (each.exchange?.('').zxids !== undefined || setsInterval(each, options)) return true
  return (
    serverActionsOf(each).length > 0 ||
    (each.destructive !== undefined && options.control?.renew !== undefined)
  )
}
