/** Plays cases on a target, each below a znode of its own, and cleans up. */
import type { Request } from '../../../spec/vocabulary/index.js'
import { service } from '../../../spec/service/standard-service.js'
import { requestNames } from '../../core/wire/index.js'
import { Coverage } from '../../compare/traces/rule-coverage.js'
import { askWithin, NoAnswer, usualPatience } from './ask-within.js'
import { playBytes } from './bytes/play-exchange.js'
import { CaseClients } from './case-clients.js'
import { type Case, hasCommand, serverActionsOf, serversOf } from './case.js'
import { quotas, unplaced } from './case-paths.js'
import { CrashPlay } from './crashes/play-crashes.js'
import { unconfigured } from './target/configured.js'
import { type Deviation, notReached } from './judge/deviation.js'
import { featuresOf } from './target/features-of.js'
import { type SuiteRoot } from './suite-root.js'
import { UnusableTarget } from '../io/unusable-target.js'
import { acceptsLongFrames } from './target/probe.js'
import type { Outages } from './target/outages.js'
import { CasePlay, type Played, type PlayOptions } from './play-case.js'
import { interrupted, mayHarm, type Result, skipped } from './result.js'
import { historyRoot } from './storage/history.js'
import { reapsOften } from './judge/reaping.js'
import { reaping } from './storage/settings.js'
import { configuredFor, linesFor, setsInterval } from './target/case-settings.js'
import { playFiles } from './storage/play-files.js'
import { type Address, type Feature, openTo, type Target } from './target/target.js'
import type { SessionIds } from './judge/session-ids.js'
import { ParallelSpec } from './judge/parallel-spec.js'
import { outage, type TargetServers } from './target/target-servers.js'
import type { VisitOptions } from './visit-options.js'
import { succeeds } from './with-limit.js'
import { codeOf, masked } from './judge/failure-code.js'

/** The suite's own connections and znodes on a target. */
interface SuiteParts {
  readonly suiteRoot: SuiteRoot
  readonly servers: TargetServers
  readonly outages: Outages
  /** The request that only tests whether the server answers. */
  readonly probe: Request
  readonly sessionIds: SessionIds
}

/** The result of a case, and whether the suite could clean up and write after it. */
interface Done {
  readonly result: Result
  readonly isClean: boolean
}

export class CasesOnTarget {
  private readonly playing = new Set<CaseClients>()
  private isStopped = false
  /** Whether the servers obey the interval that the suite gives them; undefined until a case needs it. */
  private reapsOften: boolean | undefined

  constructor(
    private readonly target: Target,
    private readonly side: SuiteParts,
    private readonly options: VisitOptions,
  ) {}

  async play(each: Case, isAlone = false): Promise<Result> {
    const { outages } = this.side
    const reason = this.whyNotPlayed(each)
    if (reason !== undefined) return skipped(each, reason)
    const isFine = ({ result, isClean }: Done) => result.outcome !== 'broken' && isClean
    const work = () => this.playOnAll(each)
    try {
      const { value, failure, isShared } = await (isAlone || needsTargetAlone(each, this.options)
        ? outages.runAlone(work, isFine, each)
        : outages.run(work, isFine, each))
      if (failure === undefined || value?.result.outcome === 'skipped') return value!.result
      const elsewhere = isShared === true ? ', or during a case that ran at the same time' : ''
      const op =
        isShared === true || outages.lost !== undefined
          ? undefined
          : lastAsked(each, value?.result.transcript ?? [])
      const at = op === undefined ? '' : ` at ${op}`
      const found = {
        code: `${failure.code} ${op ?? 'unknown'}`,
        why: `the server ${failure.text} during this case${elsewhere}`,
        cause: `the server ${failure.text.replace(/^[^,]*/, `$&${at}`)}`,
      }
      return broken(each, { rule: 'WIRE-44', ...found, allowed: ['the server keeps serving'] }, value?.result)
    } catch (error) {
      if (!(error instanceof NoAnswer || error instanceof UnusableTarget)) throw error
      const rule = error instanceof NoAnswer ? error.rule : each.rules[0]!
      return broken(each, {
        rule,
        code: `cannot-start ${codeOf(error)}`,
        why: `the case can't start: ${error.message}`,
        allowed: [],
      })
    }
  }

  /** A case is played with each server as its first, because a leader and its followers run different code. */
  private async playOnAll(each: Case): Promise<Done> {
    const { address, addresses } = this.target
    const why = this.whyNotPlayed(each)
    if (why !== undefined) return { result: skipped(each, why), isClean: true }
    const { patience = usualPatience, configured } = this.options
    const needsLimit = each.exchange?.('').forLimit !== undefined && configured?.maxBuffer === undefined
    if (needsLimit && (await acceptsLongFrames(address, patience)))
      return {
        result: skipped(
          each,
          'the server accepts longer frames than by default (use --configured jute.maxbuffer=N)',
        ),
        isClean: true,
      }
    await this.side.servers.runWith(linesFor(each, this.options))
    if (setsInterval(each, this.options) && !(await this.obeysInterval()))
      return {
        result: skipped(each, `the server ignores ${reaping[0]!} in zoo.cfg and in JAVA_TOOL_OPTIONS`),
        isClean: true,
      }
    // Crashes stop each server in turn, and a case that names no second server stops all.
    const stopsAll = each.crashes !== undefined || (serversOf(each) === 1 && serverActionsOf(each).length > 0)
    const rounds = stopsAll ? 1 : addresses.length
    let seconds = 0
    for (let first = 0; ; first++) {
      const isLast = first === rounds - 1
      const { result, isClean } = await this.playFrom(each, first, isLast)
      seconds += result.seconds
      if (isLast || !isClean || result.outcome !== 'kept') return { result: { ...result, seconds }, isClean }
    }
  }

  private async obeysInterval(): Promise<boolean> {
    const { servers, suiteRoot } = this.side
    const { patience = usualPatience } = this.options
    const offers = (feature: Feature) => !this.target.missing.has(feature) && !this.target.faulty.has(feature)
    const ask = (request: Request) => askWithin(servers.clientOn(1)!, request, patience)
    this.reapsOften ??= await reapsOften(ask, suiteRoot.root, offers)
    return this.reapsOften
  }

  /** Aborts the running cases by closing their connections. */
  stop(): void {
    this.isStopped = true
    for (const each of this.playing) each.drop()
  }

  /** Why a case can't be played; undefined when it can. */
  private whyNotPlayed(each: Case): string | undefined {
    const { addresses, missing, faulty } = this.target
    if (this.isStopped) return interrupted
    const { lost } = this.side.outages
    if (lost !== undefined) {
      const cause = `the server ${lost.text}`
      return notReached([...faulty.values()].find((each) => each.startsWith(cause)) ?? cause)
    }
    const needed = [...featuresOf(each), ...(needsZnode(each) ? (['create'] as const) : [])]
    const lacking = needed.filter((feature) => missing.has(feature))
    const servers = serversOf(each)
    if (lacking.length > 0) return `the server does not offer ${lacking.join(', ')}`
    const [fault] = needed.flatMap((feature) => faulty.get(feature) ?? [])
    if (fault !== undefined) return notReached(fault)
    if (servers > addresses.length)
      return `an ensemble of ${servers} servers is needed (name all servers, or use --launch with --servers ${servers})`
    if (each.rules.includes('SESSION-72') && addresses.length > 4)
      return 'two crashes have to force an election (use an ensemble of 3 servers)'
    const lack = unconfigured(each, this.target.settings, configuredFor(each, this.options))
    if (lack !== undefined) return lack
    const { control, destructive = control?.renew !== undefined } = this.options
    if (each.destructive !== undefined && !destructive) return mayHarm
    const actions = serverActionsOf(each)
    if (actions.length === 0) return undefined
    if (control === undefined)
      return 'the server has to be stopped (use --launch, or --exec-kill and --exec-start)'
    const needsConfig =
      (each.files ?? each.crashes?.settings) !== undefined || hasCommand(each, 'snapshotting', 'beginningLog')
    if (needsConfig && control.configure === undefined)
      return 'the suite has to configure the server (use --launch with {config})'
    if (each.files !== undefined && (addresses.length > 1 || control.dataFolderOf === undefined))
      return 'only a single server can be given files (use --launch without --servers)'
    if (hasCommand(each, 'snapshotting', 'beginningLog') && control.dataFolderOf === undefined)
      return "the suite has to see the server's files (use --launch with {config})"
    if (!actions.includes('pause')) return undefined
    if (addresses.length > 1) return 'only a single server can be paused'
    return control.pause === undefined
      ? 'the server has to be paused (use --exec-pause and --exec-resume)'
      : undefined
  }

  /** @param first which of the target's servers is the case's first, from 0 */
  private async playFrom(each: Case, first: number, isLast: boolean, tries = 5): Promise<Done> {
    const { target } = this
    const { suiteRoot, servers, probe, sessionIds } = this.side
    const { patience = usualPatience, coverage } = this.options
    const { addresses } = target
    await servers.runWith(linesFor(each, this.options)) // a failed try has renewed them
    const began = performance.now()
    const needsQuotas = featuresOf(each).has('quotas')
    // If a target sends too much detail, only the rule about that fails, and the suite ignores the detail elsewhere.
    const tellsUnreadable = target.settings.tellsUnreadable === true && !each.rules.includes('WATCHER-39')
    const settings = { ...target.settings, tellsUnreadable }
    const { root, initial } = needsZnode(each)
      ? await suiteRoot.createCaseRoot({ ...target, settings }, needsQuotas)
      : suiteRoot.withoutZnode({ ...target, settings })
    const steps = new Coverage()
    const numberOf = (server: number) => 1 + ((first + server - 1) % addresses.length)
    const addressOf = (server: number) => addresses[numberOf(server) - 1]!
    const isEnsemble = addresses.length > 1
    const variant = this.options.variantSpec?.forCase()
    const spec = new ParallelSpec(variant ?? service, { ...initial, isEnsemble }, steps)
    const options: PlayOptions = {
      open: (server) => openTo(addressOf(server)),
      isEnsemble,
      servers: addresses.length,
      control: (action, which) => servers.apply(action, which?.map(numberOf) ?? servers.all),
      configure: (lines) => servers.configure(lines),
      folders: () =>
        servers.all.flatMap((server) => this.options.control?.dataFolderOf?.(numberOf(server)) ?? []),
      areServing: () => servers.areServing,
      catchUp: () => servers.areCommitting(),
      statOf: (path) => suiteRoot.statOf(path),
      survey: (path, server) =>
        suiteRoot.readSubtree(path, server === undefined ? undefined : servers.clientOn(numberOf(server))),
      root,
      patience,
      probe,
      sessionIds,
      checkInterval: configuredFor(each, this.options).checkInterval ?? 0,
      // Half of the least timeout unless configured (SESSION-21).
      tickTime: target.settings.minSessionTimeout / 2,
    }
    const clients = new CaseClients(spec, options)
    this.playing.add(clients)
    const played = await this.playScript(each, addressOf(1), clients, spec, options)
    const { deviation, isUnclear, isLate, transcript } = played
    await clients.end()
    this.playing.delete(clients)
    coverage?.add(steps)
    const paths: string[] = !needsZnode(each) ? [] : needsQuotas ? [root, quotas + root] : [root]
    if (each.files !== undefined) paths.push(historyRoot)
    const { ended, isClean } = await this.cleanUp(each, paths, { isBroken: deviation !== undefined, isLast })
    // If the target no longer answers, a repetition would only lose the result.
    if ((isUnclear === true || isLate === true) && isClean && tries > 1)
      return this.playFrom(each, first, isLast, tries - 1)
    const seconds = (performance.now() - began) / 1000
    const own = (text: string) => unplaced(text, root)
    const common = {
      case: each,
      transcript: transcript.map(own),
      decided: [...steps.rules.keys()],
      seconds,
      ...(variant?.hasDiffered() === true && { differsFromSpec: true as const }),
    }
    if (played.skipped !== undefined) return { result: skipped(each, played.skipped), isClean }
    // Surplus bytes come last, so that they hide no other mistake.
    const found = deviation ?? ended ?? clients.wrongBytes
    if (found === undefined)
      return { result: { ...common, outcome: 'kept', countsZxids: spec.hasFailedWrite }, isClean }
    if (isLate === true) {
      const why = 'the server starts too slowly: sessions expire before their clients can return'
      return { result: { ...common, outcome: 'skipped', why }, isClean }
    }
    const { code, why, allowed, ...rest } = found
    const shown = { ...rest, code: unplaced(code!, masked(root)), why: own(why), allowed: allowed.map(own) }
    return { result: { ...common, outcome: 'broken', deviation: shown }, isClean }
  }

  private playScript(
    each: Case,
    address: Address,
    clients: CaseClients,
    spec: ParallelSpec,
    options: PlayOptions,
  ): Promise<Played> {
    const { control, configured } = this.options
    const { root, patience } = options
    if (each.exchange !== undefined) {
      return playBytes(each, address, each.exchange(root), { patience, maxBuffer: configured?.maxBuffer })
    }
    if (each.files !== undefined) {
      const folder = control!.dataFolderOf!(1)
      return playFiles(each, each.files(), { servers: this.side.servers, folder, root, patience })
    }
    const script =
      each.crashes === undefined
        ? new CasePlay(each, clients, spec, options)
        : new CrashPlay(each.crashes, clients, spec, options)
    return clients.keepAliveDuring(() => script.play())
  }

  /**
   * Deletes a case's znodes, and writes on each server. Returns what is wrong if the target has ended.
   * A target that has lost data in a crash may lose more, and a destructive case may have spoilt it, so the next case gets new data.
   */
  private async cleanUp(
    each: Case,
    paths: readonly string[],
    { isBroken, isLast }: { readonly isBroken: boolean; readonly isLast: boolean },
  ): Promise<{ readonly ended?: Deviation; readonly isClean: boolean }> {
    const { control } = this.options
    const { servers, suiteRoot, outages } = this.side
    const isStopping = serverActionsOf(each).length > 0
    const isDestructive = each.destructive !== undefined
    const canRenew = (isStopping || isDestructive) && control?.renew !== undefined
    try {
      if (isStopping) servers.configure([])
      if (canRenew && isBroken) {
        if (servers.hasOneExited) outages.record(outage('down'))
        await servers.renew()
      } else {
        if (isStopping) await servers.restore()
        if (!(await servers.areCommitting())) return { isClean: false }
        if (canRenew && isDestructive && isLast) await servers.renew()
        else for (const path of paths) await suiteRoot.deleteSubtree(path)
      }
      return { isClean: true }
    } catch (error) {
      if (!isStopping && !isDestructive) return { isClean: false }
      const isBack = canRenew && (await succeeds(servers.renew()))
      const why = `the server no longer serves: ${(error as Error).message}`
      const code = `does-not-serve ${codeOf(error)}`
      outages.record({ code, text: 'stopped serving', isPermanent: !isBack })
      if (!isBack) outages.lost = { code, text: why, isPermanent: true }
      return { ended: { rule: each.rules[0]!, code, why, allowed: [], line: undefined }, isClean: true }
    }
  }
}

/** The operations that were running when a target ended, because each may be another cause. */
function lastAsked({ exchange }: Case, transcript: readonly string[]): string | undefined {
  const sent = exchange?.('').sent ?? []
  const answered = new Set(transcript.flatMap((each) => (each.startsWith('< ') ? [each.slice(2, 10)] : [])))
  const frame = sent.find((each) => !answered.has(each.toString('hex', 4, 8))) ?? sent.at(-1)
  const type = frame !== undefined && frame.length >= 12 ? requestNames.get(frame.readInt32BE(8)) : undefined
  const line = transcript.findLast((each) => each.startsWith('> '))
  return exchange === undefined ? /^> +(?:\w+: )?(\w+)/.exec(line ?? '')?.[1] : type
}

/** @param played what is known of how far it came */
function broken(each: Case, found: Omit<Deviation, 'line'>, played?: Result): Result {
  const { transcript = [], decided = [], seconds = 0 } = played ?? {}
  const deviation = { ...found, line: played?.deviation?.line }
  return { case: each, outcome: 'broken', deviation, transcript, decided, seconds }
}

/** Some only speak of frames, and leave no trace in the tree. */
function needsZnode({ exchange }: Case): boolean {
  if (exchange === undefined) return true
  const sentBelow = (root: string) => Buffer.concat(exchange(root).sent ?? [])
  return !sentBelow('/a').equals(sentBelow('/b'))
}

/** Whether a case must run alone. */
export function needsTargetAlone(each: Case, options: VisitOptions): boolean {
  if (each.exchange?.('').zxids !== undefined || setsInterval(each, options)) return true
  return (
    serverActionsOf(each).length > 0 ||
    (each.destructive !== undefined && options.control?.renew !== undefined)
  )
}
