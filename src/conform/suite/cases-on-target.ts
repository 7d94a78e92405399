/** Sets up, runs, retries and tears down each case on the server under test (the "target"), below a znode of its own. `visit-target.ts` creates it. */
import type { Request } from '../../../spec/vocabulary/index.js'
import { askWithin, defaultReplyTimeout } from './ask-within.js'
import { type Case, serverActionsOf, serversOf } from './case.js'
import { CaseRound, isDoubtful, type Round, type RoundResult, type SuiteParts } from './case-round.js'
import { Barrier } from './combinations/barrier.js'
import { findSkipReason } from './target/skip-reason.js'
import { UnusableTarget } from '../io/unusable-target.js'
import { defaultMaxBuffer } from '../../core/wire/index.js'
import { fitCase } from './fit-case.js'
import { acceptsPing, FrameLimit } from './target/frame-limit.js'
import { hasLocalSessions } from './target/probe.js'
import { cannotStart, causedOutage, metOutage } from './outage-results.js'
import { findingsOf, joinFindings, ranToEnd, type Result, skipped } from './result.js'
import { reapsOften } from './oracle/reaping.js'
import { reaping } from './storage/settings.js'
import { linesFor, setsInterval } from './target/case-settings.js'
import type { Feature, Target } from './target/target.js'
import type { Turn } from './target/turns.js'
import type { VisitOptions } from './visit-options.js'
import { succeeds } from './with-limit.js'
import { interrupted, notReached, type Skip, unsuitable } from './skip.js'

/** The result of a case, and whether the suite could clean up and write after it. */
interface Attempt extends RoundResult {
  readonly isClean: boolean
}

const maxBatchTries = 3

export class CasesOnTarget {
  private readonly running = new Set<CaseRound>()
  private isStopped = false
  /** Whether the servers obey the short reaping interval that the suite configures; undefined until a case needs it. */
  private reapsOften: boolean | undefined
  private hasLocalSessions: boolean | undefined
  private readonly frameLimit: FrameLimit

  constructor(
    private readonly target: Target,
    private readonly parts: SuiteParts,
    private readonly options: VisitOptions,
  ) {
    this.frameLimit = new FrameLimit(
      target,
      parts.suiteRoot.root,
      options.replyTimeout ?? defaultReplyTimeout,
    )
  }

  /**
   * `outages` runs the case, and reports a `failure` if the server went down. `value` is missing if the case never got a result.
   */
  async run(each: Case, isAlone = false): Promise<Result> {
    const { outages } = this.parts
    const reason = this.findReasonToSkip(each)
    if (reason !== undefined) return skipped(each, reason)
    const isFine = ({ result, isClean }: Attempt) => result.outcome !== 'failed' && isClean
    const isExclusive = needsTargetAlone(each, this.options)
    const work = (turn?: Turn) => {
      const run = () => this.runOnAll(each, isExclusive ? undefined : turn)
      return this.options.running?.during(each, run) ?? run()
    }
    try {
      const { value, failure } = await (isAlone || isExclusive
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
    const isFine = (all: readonly Attempt[]) => all.every(({ result }) => result.outcome !== 'failed')
    try {
      const { value, failure } = await this.parts.outages.runAlone(() => this.runTogether(chosen), isFine)
      if (value === undefined) throw new UnusableTarget(`the server ${failure!.text}`)
      const again = value.filter((each) => each.isDoubtful === true && tries > 1)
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
  private async configureFor(each: Case): Promise<Skip | undefined> {
    const { servers } = this.parts
    const { replyTimeout = defaultReplyTimeout } = this.options
    const lines = linesFor(each, this.options)
    if (each.combination === undefined && each.kind !== 'replication') await servers.runWith(lines)
    else if (!(await servers.tryRunWith(lines)))
      return unsuitable(`the server exits with ${lines.join(', ')}`)
    if (setsInterval(each, this.options) && !(await this.obeysInterval()))
      return unsuitable(`the server ignores ${reaping[0]!} in zoo.cfg and in JAVA_TOOL_OPTIONS`)
    if (each.combination?.route.isLocal !== true) return undefined
    this.hasLocalSessions ??= await hasLocalSessions(this.target.addresses, replyTimeout)
    return this.hasLocalSessions
      ? undefined
      : unsuitable('the server ignores localSessionsEnabled in zoo.cfg')
  }

  /** Runs a case once for each rotation of the servers, because a leader and its followers run different code. */
  private async runOnAll(each: Case, turn: Turn | undefined): Promise<Attempt> {
    const { address, addresses } = this.target
    const why = this.findReasonToSkip(each)
    if (why !== undefined) return { result: skipped(each, why), isClean: true }
    const { replyTimeout = defaultReplyTimeout, configured } = this.options
    const needsLimit =
      each.kind === 'bytes' && each.exchange('').forLimit !== undefined && configured?.maxBuffer === undefined
    if (needsLimit && (await acceptsPing(address, defaultMaxBuffer + 1, replyTimeout)))
      return {
        result: skipped(each, {
          ...unsuitable('the server accepts longer frames than by default'),
          remedy: 'use --configured jute.maxbuffer=N',
        }),
        isClean: true,
      }
    const ignored = await this.configureFor(each)
    if (ignored !== undefined) return { result: skipped(each, ignored), isClean: true }
    // Crashes stop each server in turn, and a case that names no second server stops all.
    const stopsAll = each.kind === 'crashes' || (serversOf(each) === 1 && serverActionsOf(each).length > 0)
    // Combinations and cases of replication name their servers by their roles.
    const rounds =
      stopsAll || each.kind === 'replication' || each.combination !== undefined ? 1 : addresses.length
    let seconds = 0
    const unchecked: string[] = []
    const failures: Result[] = []
    for (let first = 0; ; first++) {
      const isLast = first === rounds - 1
      const { result, isClean } = await this.runRound(each, { first, isLast, turn })
      seconds += result.seconds
      unchecked.push(...(result.unchecked ?? []).filter((text) => !unchecked.includes(text)))
      if (result.outcome === 'failed') failures.push(...findingsOf(result))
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
    for (const each of this.running) each.abort()
  }

  /** Why a case can't be run; undefined when it can. */
  private findReasonToSkip(each: Case): Skip | undefined {
    const { faulty } = this.target
    if (this.isStopped) return interrupted
    const { lost } = this.parts.outages
    if (lost !== undefined) {
      const cause = `the server ${lost.text}`
      return notReached([...faulty.values()].find((each) => each.startsWith(cause)) ?? cause)
    }
    return findSkipReason(each, this.target, this.options)
  }

  /** Runs a case once, and cleans up. A doubtful failure is retried. */
  private async runRound(each: Case, round: Round, tries = 5): Promise<Attempt> {
    const { target, parts, options } = this
    // A failed try has reset the settings. Members that diverged in an earlier case would fail any case of replication.
    await parts.servers.beginCase(linesFor(each, options), each.kind === 'replication')
    const { fitted, maxBuffer, isShrunk } = await fitCase(
      each,
      `${parts.suiteRoot.root}/999999`,
      (wanted) => options.configured?.maxBuffer ?? this.frameLimit.findUpTo(wanted),
    )
    const limit = `the server's jute.maxbuffer of ${maxBuffer} bytes`
    if (fitted === undefined)
      return { result: skipped(each, unsuitable(`the case is too large for ${limit}`)), isClean: true }
    const began = performance.now()
    const current = await CaseRound.prepare(fitted, { ...round, target, parts, options, maxBuffer })
    this.running.add(current)
    const outcome = await current.run().finally(() => this.running.delete(current))
    const { ended, isClean } = await current.cleanUp(outcome)
    if (current.refusal !== undefined) return { result: skipped(each, current.refusal), isClean }
    // If the target no longer answers, a repetition would only lose the result.
    if (isDoubtful(outcome) && isClean && tries > 1 && round.batch === undefined && !this.isStopped)
      return this.runRound(each, round, tries - 1)
    const { result, ...judged } = current.judge(outcome, ended, (performance.now() - began) / 1000)
    const unchecked = [...(result.unchecked ?? []), `its full size, which exceeds ${limit}`]
    return { ...judged, result: isShrunk ? { ...result, case: each, unchecked } : result, isClean }
  }
}

/** Whether a case must run alone. */
export function needsTargetAlone(each: Case, options: VisitOptions): boolean {
  const exchange = each.kind === 'bytes' ? each.exchange('') : undefined
  if (exchange?.zxids !== undefined || exchange?.needsIdleServer === true || setsInterval(each, options))
    return true
  return (
    serverActionsOf(each).length > 0 ||
    (each.destructive !== undefined && options.control?.renew !== undefined)
  )
}
