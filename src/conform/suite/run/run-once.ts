/** One attempt at a case: a run in a fresh znode, beside the spec's model. `run-suite.ts` decides when to run and to repeat it. */
import { service } from '../../../../spec/service/standard-service.js'
import { Coverage } from '../../../compare/traces/rule-coverage.js'
import { askWithin, defaultReplyTimeout } from '../ask-within.js'
import { runBytes } from '../bytes/run-exchange.js'
import { CaseClients } from '../case-clients.js'
import { type Case, needsZnode, waits } from '../case.js'
import { quotas, unplaced, withoutRoot } from '../case-paths.js'
import { cleanUp } from '../clean-up.js'
import { CrashRun } from '../crashes/run-crashes.js'
import { Model } from '../replication/model.js'
import { ReplicationRun } from '../replication/run-replication.js'
import type { Barrier } from '../combinations/barrier.js'
import { causeSnapshots } from '../storage/prepare-restart.js'
import { type Deviation, reusesZxid } from '../oracle/deviation.js'
import { featuresOf } from '../target/features-of.js'
import type { Turn } from './supervisor.js'
import { CaseRun, type StepsResult, type CaseRunOptions } from './run-steps.js'
import { joinFindings, type Result, skipped } from '../result.js'
import { historyRoot } from '../storage/history.js'
import { isOfLaterCheck } from '../oracle/order-of-checks.js'
import { configuredFor, linesFor } from '../target/case-settings.js'
import { runFiles } from '../storage/run-files.js'
import { type Address, correctZxid, openTo, type Target } from '../target/target.js'
import { type InitialState, ParallelSpec } from '../oracle/parallel-spec.js'
import { allowsHarm, type TargetOptions } from './options.js'
import { fitCase } from '../fit-case.js'
import type { OpenTarget, SuiteParts } from './open-target.js'
import { WriteGuard } from '../write-guard.js'
import { Details } from '../oracle/details.js'
import type { VariantSpec } from '../oracle/variant-spec.js'
import { type Skip, unsuitable } from '../skip.js'

/** Where an attempt stands among those of its case. */
interface AttemptPlace {
  /** Which of the target's servers is the case's first, from 0. */
  readonly first: number
  /** Whether this is the case's last rotation of the servers. */
  readonly isLast: boolean
  /** Set if the case shares its restarts. It is then repeated with its batch, and its znodes stay until the run ends. */
  readonly batch?: Barrier
  /** With its turn, a case may let others run while it waits. */
  readonly turn?: Turn | undefined
}

interface AttemptSetup extends AttemptPlace {
  readonly target: Target
  readonly parts: SuiteParts
  readonly options: TargetOptions
  /** The longest frame that the case may send. */
  readonly maxBuffer: number
}

interface Judgement {
  readonly result: Result
  /** The suite or the target was too slow for the failure to count. */
  readonly isDoubtful?: boolean
}

/** The result of an attempt, and whether the suite could clean up and write after it. */
export interface CaseAttempt extends Judgement {
  readonly isClean: boolean
  readonly needsRetry?: boolean
}

export const skippedAttempt = (each: Case, skip: Skip): CaseAttempt => ({
  result: skipped(each, skip),
  isClean: true,
})

/** Runs a case once, and cleans up. */
export async function runOnce(each: Case, open: OpenTarget, place: AttemptPlace): Promise<CaseAttempt> {
  const { detected: target, parts, options } = open
  // A failed try has reset the settings. Members that diverged in an earlier case would fail any case of replication.
  await parts.servers.beginCase(linesFor(each, options), each.kind === 'replication')
  const { fitted, maxBuffer, isShrunk } = await fitCase(
    each,
    `${parts.suiteRoot.root}/999999`,
    (wanted) => options.configured?.maxBuffer ?? open.frameLimit.findUpTo(wanted),
  )
  const limit = `the server's jute.maxbuffer of ${maxBuffer} bytes`
  if (fitted === undefined) return skippedAttempt(each, unsuitable(`the case is too large for ${limit}`))
  const began = performance.now()
  const current = await PreparedCase.prepare(fitted, { ...place, target, parts, options, maxBuffer })
  open.attempts.add(current)
  const outcome = await current.run().finally(() => open.attempts.delete(current))
  const { ended, isClean } = await current.cleanUp(outcome)
  if (current.refusal !== undefined) return { result: skipped(each, current.refusal), isClean }
  const { result, ...judged } = current.judge(outcome, ended, (performance.now() - began) / 1000)
  const unchecked = [...(result.unchecked ?? []), `its full size, which exceeds ${limit}`]
  return {
    ...judged,
    result: isShrunk ? { ...result, case: each, unchecked } : result,
    isClean,
    // If the target no longer answers, another try would only lose the result.
    needsRetry: isDoubtful(outcome) && isClean && !open.isStopped,
  }
}

const isDoubtful = ({ isUnclear, isLate }: StepsResult): boolean => isUnclear === true || isLate === true

class PreparedCase {
  private readonly coverage = new Coverage()
  private readonly aborting = new AbortController()
  private readonly variant: ReturnType<VariantSpec['forCase']> | undefined
  private readonly details: Details
  private readonly spec: ParallelSpec
  private readonly guard: WriteGuard | undefined
  private readonly runOptions: CaseRunOptions
  private readonly clients: CaseClients

  /** Creates the case's znode, if it needs one. */
  static async prepare(each: Case, setup: AttemptSetup): Promise<PreparedCase> {
    const { suiteRoot } = setup.parts
    const target = { ...setup.target, settings: settingsFor(each, setup.target) }
    const { root, initial } = needsZnode(each)
      ? await suiteRoot.createCaseRoot(target, needsQuotas(each))
      : suiteRoot.withoutZnode(target)
    return new PreparedCase(each, setup, root, initial)
  }

  private constructor(
    private readonly of: Case,
    private readonly setup: AttemptSetup,
    private readonly root: string,
    private readonly initial: InitialState,
  ) {
    const { target, parts, options } = setup
    const isEnsemble = target.addresses.length > 1
    this.variant = options.variantSpec?.forCase()
    this.details = new Details(of.destructive !== undefined)
    this.spec = new ParallelSpec(
      this.variant ?? service,
      { ...initial, isEnsemble },
      this.coverage,
      this.details,
    )
    this.guard = allowsHarm(options) ? undefined : new WriteGuard(parts.suiteRoot.root)
    this.runOptions = this.createRunOptions()
    this.clients = new CaseClients(this.spec, this.runOptions)
  }

  /** Why a request was not sent, if it could have changed a foreign znode. */
  get refusal(): Skip | undefined {
    return this.guard?.refusal
  }

  async run(): Promise<StepsResult> {
    const outcome = await this.runScript().finally(async () => {
      await this.clients.keepAliveDuring(async () => this.setup.turn?.take())
      await this.clients.end()
    })
    this.setup.options.coverage?.add(this.coverage)
    return outcome
  }

  abort(): void {
    this.aborting.abort()
    this.clients.drop()
  }

  async cleanUp({ deviation }: StepsResult): ReturnType<typeof cleanUp> {
    const { of, root } = this
    const { parts, options, batch, isLast } = this.setup
    if (batch !== undefined) return { isClean: true }
    const paths: string[] = !needsZnode(of) ? [] : needsQuotas(of) ? [root, quotas + root] : [root]
    if (of.kind === 'files') paths.push(historyRoot)
    return cleanUp({ ...parts, control: options.control }, of, paths, {
      // A case of replication continues after its members have diverged.
      isBroken: deviation !== undefined || (of.kind === 'replication' && this.details.found.length > 0),
      isLast,
    })
  }

  /** @param ended the failure that the clean-up has found */
  judge(outcome: StepsResult, ended: Deviation | undefined, seconds: number): Judgement {
    const { of, root, clients, spec, details, variant } = this
    if (outcome.skipped !== undefined) return { result: skipped(of, outcome.skipped) }
    const { deviation, isLate, transcript } = outcome
    const own = (text: string) => unplaced(text, root)
    const common = {
      case: of,
      transcript: transcript.map(own),
      decided: [...this.coverage.rules.keys()],
      seconds,
      ...(clients.unchecked.length > 0 && { unchecked: clients.unchecked }),
      ...(variant?.hasDiffered() === true && { differsFromSpec: true as const }),
    }
    // Surplus bytes come last, so that they hide no other mistake.
    const found = deviation ?? ended ?? clients.wrongBytes
    // A case that waits runs beside others, whose writes hide at random that a failed write has no zxid.
    const judged = details.found.filter(
      (one) => of.ignoresDetails !== true && !(waits(of) && reusesZxid(one.deviation, 'error')),
    )
    const all = [...judged, ...(found ? [{ deviation: found, lines: transcript.length }] : [])]
    if (all.length === 0) return { result: { ...common, outcome: 'passed' } }
    if (isLate === true) {
      const why = 'the server starts too slowly: sessions expire before their clients can return'
      return { result: { ...skipped(of, unsuitable(why)), ...common }, isDoubtful: isDoubtful(outcome) }
    }
    const failures = all.map((one): Result => ({
      ...common,
      outcome: 'failed',
      deviation: {
        ...withoutRoot(one.deviation, root),
        ...(isOfLaterCheck(one.deviation, spec.refused, clients.all) && { isOfLaterCheck: true }),
      },
      transcript: common.transcript.slice(0, one.lines),
    }))
    return { result: joinFindings(failures), isDoubtful: isDoubtful(outcome) }
  }

  private runScript(): Promise<StepsResult> {
    const { of, root, clients, spec, runOptions, admits } = this
    const { control, configured } = this.setup.options
    const { replyTimeout } = runOptions
    switch (of.kind) {
      case 'steps':
        return this.runWithClients(new CaseRun(of, clients, spec, runOptions))
      case 'crashes':
        return this.runWithClients(new CrashRun(of.crashes, clients, spec, runOptions))
      case 'replication': {
        const { missing, faulty } = this.setup.target
        const model = new Model(this.variant ?? service, this.initial, this.coverage)
        return new ReplicationRun(of.replication, model, this.details, {
          ...runOptions,
          startIdle: (which) => this.setup.parts.servers.startIdle(which.map(this.numberOf)),
          offers: (feature) =>
            !missing.has(feature) &&
            (!faulty.has(feature) || (feature === 'closeSession' && runOptions.closesSilently)),
        }).run(clients.unchecked, this.aborting.signal)
      }
      case 'bytes': {
        const exchange = of.exchange(root)
        const options = { maxBuffer: configured?.maxBuffer, admits, probe: runOptions.probe }
        const run = (limit = Infinity) =>
          runBytes(of, this.addressOf(1), exchange, {
            ...options,
            replyTimeout: Math.min(replyTimeout, limit),
          })
        return exchange.needsIdleServer === true ? this.setup.parts.heartbeat.pauseDuring(run) : run()
      }
      case 'files': {
        const folder = control!.dataFolderOf!(1)
        return runFiles(of, of.files(), { servers: this.setup.parts.servers, folder, root, replyTimeout })
      }
    }
  }

  private runWithClients(script: CaseRun | CrashRun): Promise<StepsResult> {
    return this.clients.keepAliveDuring(() => script.run())
  }

  private createRunOptions(): CaseRunOptions {
    const { root } = this
    const { target, parts, options, batch, turn } = this.setup
    const { suiteRoot, servers, ownRequests, sessionIds } = parts
    const { replyTimeout = defaultReplyTimeout } = options
    const { addresses, zxidOffsets = [] } = target
    return {
      open: async (server) => {
        const client = await openTo(this.addressOf(server), this.admits)
        client.correct = (op, reply) => correctZxid(zxidOffsets, op, reply)
        return client
      },
      serverWith: async (role) => {
        const found = await servers.findByRole(role)
        return servers.all.find((server) => this.numberOf(server) === found)
      },
      turn,
      measured: target.measured,
      minSessionTimeout: target.settings.minSessionTimeout,
      share: (work) => batch?.share(work) ?? work(),
      causeSnapshots: async () => {
        await servers.areCommitting()
        const { zxid } = await askWithin(servers.clientOn(1)!, ownRequests.probe, replyTimeout)
        if (!(await causeSnapshots(this.runOptions.folders(), zxid, this.runOptions.catchUp)))
          this.clients.unchecked.push('whether the server took a snapshot')
      },
      isEnsemble: addresses.length > 1,
      canResume: !target.missing.has('resumption') && !target.faulty.has('resumption'),
      closesSilently: target.closesSilently === true,
      maxBuffer: this.setup.maxBuffer,
      servers: addresses.length,
      control: (action, which) => servers.apply(action, which?.map(this.numberOf) ?? servers.all),
      configure: (lines) => servers.configure(lines),
      folders: () =>
        servers.all.flatMap((server) => options.control?.dataFolderOf?.(this.numberOf(server)) ?? []),
      areServing: () => servers.areServing,
      isServing: (server) => servers.isServing(this.numberOf(server)),
      catchUp: () => servers.areCommitting(),
      statOf: (path) => suiteRoot.statOf(path),
      survey: async (path, server) => {
        // A server that is down has no tree to compare, so a running one is read in its place.
        const own = [this.numberOf(server), ...servers.all].find((each) => servers.clientOn(each))!
        // A member that lags must not look like one that has diverged.
        if (addresses.length > 1) await servers.isServing(own)
        return suiteRoot.readSubtree(path, servers.clientOn(own)!)
      },
      root,
      replyTimeout,
      ...ownRequests,
      pace: suiteRoot.pace,
      sessionIds,
      checkInterval: configuredFor(this.of, options).checkInterval ?? 0,
      // By default, the minimum session timeout is two ticks (SESSION-21).
      tickTime: target.settings.minSessionTimeout / 2,
    }
  }

  private readonly admits = (bytes: Uint8Array): boolean =>
    !this.setup.parts.suiteRoot.isClosed && this.guard?.admits(bytes) !== false

  /** Maps the case's server numbers to the target's, rotated by `first`. Both count from 1. */
  private readonly numberOf = (server: number): number =>
    1 + ((this.setup.first + server - 1) % this.setup.target.addresses.length)

  private addressOf(server: number): Address {
    return this.setup.target.addresses[this.numberOf(server) - 1]!
  }
}

const needsQuotas = (each: Case): boolean => featuresOf(each).has('quotas')

function settingsFor(each: Case, target: Target): Target['settings'] {
  // If the server notifies clients of unreadable znodes, only the cases of that rule fail. The others expect it.
  const tellsUnreadable = target.settings.tellsUnreadable === true && !each.rules.includes('WATCHER-39')
  const local = each.combination?.route.isLocal === true && {
    localSessions: true,
    localSessionsUpgrading: true,
  }
  return { ...target.settings, tellsUnreadable, ...local }
}
