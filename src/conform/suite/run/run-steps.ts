/**
 * The interpreter of conformance cases, called by `run-once.ts`. It executes each step on the server under test (the "target") and on
 * the spec, which is the test oracle, and compares their outputs.
 */
import type { Request } from '../../../../spec/vocabulary/index.js'
import type { Asked } from '../../../../spec/service/service-events.js'
import { parentOf } from '../../../../spec/tree/paths.js'
import {
  type RequestCommand,
  type Case,
  type CaseCommand,
  type ConnectCommand,
  serversOf,
  type Step,
  type ServerCommand,
  waits,
} from '../case.js'
import { NoAnswer } from '../ask-within.js'
import { cannotStart } from '../outage-results.js'
import type { CaseClient } from '../case-client.js'
import { type CaseClients, lacksRole, newSession } from '../case-clients.js'
import { placed, placedRequest } from '../case-paths.js'
import { absentee } from '../combinations/program.js'
import { interleaved } from '../interleaved.js'
import { DeviationError, type Deviation, withSymptoms } from '../oracle/deviation.js'
import { expiryInPause, findEarlyExpiry, haveSurvived } from '../oracle/ended-sessions.js'
import { awaitExpiry, type ExpiryOptions, skipIfEndless, timeToExpire } from '../oracle/expiry.js'
import { blameLeftEphemeral } from '../oracle/left-ephemerals.js'
import { OutputComparison } from '../oracle/output-comparison.js'
import { refill, replaceContainers, untilReaped } from '../oracle/reaping.js'
import type { ServerAction } from '../target/target.js'
import type { Turn } from './supervisor.js'
import type { ParallelSpec } from '../oracle/parallel-spec.js'
import { compareSubtrees } from '../oracle/compare-subtrees.js'
import { requireEqual, type Subtree } from '../oracle/read-subtree.js'
import type { DataFolder } from '../../io/data-folder.js'
import { SkippedCase } from '../scripted-cases.js'
import { beginLogs } from '../storage/prepare-restart.js'
import { blamePzxid, traceBack } from '../oracle/first-deviation.js'
import { readSlowly } from '../oracle/slow-reader.js'
import { raceSync } from '../oracle/sync-race.js'
import { type SendOptions, sendRequests } from '../send-requests.js'
import { sleepAtLeast } from '../wait-until.js'
import type { Skip } from '../skip.js'
import type { Measurements } from '../target/behaviours.js'
import { timeWrites } from '../oracle/early-answers.js'

export interface StepsResult {
  readonly deviation: Deviation | undefined
  /** The suite or another client of the target may have caused the deviation, so the case is repeated. */
  readonly isUnclear?: boolean
  /** A session has ended before its client could reconnect ({@link CaseClients.noteLateSessions}), so a deviation doesn't count. */
  readonly isLate?: boolean
  /** Why the case can't be run on this target. */
  readonly skipped?: Skip
  /** The transcript: requests and outputs, one line each. */
  readonly transcript: readonly string[]
}

export interface CaseRunOptions extends ExpiryOptions, SendOptions {
  /** The longest frame that it must accept, in bytes. */
  readonly maxBuffer: number
  readonly measured: Measurements
  /** How many servers it has. */
  readonly servers: number
  /**
   * Stops or starts servers by their numbers in the case, from 1; by default all. Afterwards the running servers serve, if they are a
   * quorum.
   */
  readonly control: (action: ServerAction, servers?: readonly number[]) => Promise<void>
  /** Adds lines to zoo.cfg for the next starts, instead of those of the previous call. */
  readonly configure: (lines: readonly string[]) => void
  /** The snapshots and logs of each server; none if the suite can't see them. */
  readonly folders: () => readonly DataFolder[]
  /** Whether a quorum of the servers runs. */
  readonly areServing: () => boolean
  /** Reads a znode and all below it through another connection, on the given server. */
  readonly survey: (path: string, server: number) => Promise<Subtree>
  /** Set if the case has the server to itself, and may let others run while it waits. */
  readonly turn?: Turn | undefined
  /** Waits for the other cases of its batch, and does the work once for all. */
  readonly share: <T>(work: () => Promise<T>) => Promise<T>
  /** Waits until every server has a snapshot of all writes so far. */
  readonly causeSnapshots: () => Promise<void>
}

/** How late a server of an ensemble may have reported what it has heard of clients, on a busy machine. */
const reportTolerance = 2000
/** Many cases run at once, so longer frames could exhaust the server's memory. */
const maxPadded = 4 << 20

type ExpireCommand = Extract<CaseCommand, { type: 'expire' }>

export class CaseRun {
  private readonly transcript: string[] = []
  private readonly comparison: OutputComparison
  /** The clients are on several servers, which may lag behind each other. */
  private readonly isSpread: boolean
  private isRunning = true
  /** The clients whose connections had ended before the current step. */
  private closedEarlier: ReadonlySet<CaseClient> = new Set()
  /** The clients whose sessions had ended before the current step. */
  private endedEarlier: ReadonlySet<CaseClient> = new Set()
  /** The clients that had lost their connections when one server's start restored the quorum. */
  private beforeElection: readonly CaseClient[] = []
  /** The clients that were connected during a pause of the server. */
  private readonly paused: CaseClient[] = []

  constructor(
    private readonly of: Case,
    private readonly clients: CaseClients,
    private readonly spec: ParallelSpec,
    private readonly options: CaseRunOptions,
  ) {
    this.isSpread = serversOf(of) > 1
    this.comparison = new OutputComparison(
      spec,
      this.transcript,
      (each) => clients.receiveAll(each),
      options.measured,
    )
  }

  async run(): Promise<StepsResult> {
    const { turn } = this.options
    let line: number | undefined
    try {
      for (const [at, step] of this.of.steps.entries()) {
        line = step.line
        // A case that measures timeouts can't afford to wait for its turn again.
        if (!waits(this.of)) await turn?.take()
        const running = this.runStep(step, this.of.steps[at + 1])
        await (turn?.leaveIfSlow(running) ?? running)
      }
      line = undefined
      if ((this.isRunning && (await this.comparison.awaitSurplus(turn))) || this.isSpread)
        await this.comparison.compare(this.clients.all, false)
      const hasDetails = this.spec.details.found.length > 0
      if (hasDetails) await this.blameLeftEphemeral()
      const isLate = hasDetails && !(await haveSurvived(this.clients.lateClients, this.options))
      return { deviation: undefined, isLate, transcript: this.transcript }
    } catch (error) {
      if (error instanceof SkippedCase) return { deviation: undefined, skipped: error.skip, transcript: [] }
      if (error instanceof NoAnswer)
        return {
          deviation: { ...cannotStart(this.of, error).deviation!, why: error.message, line },
          transcript: this.transcript,
        }
      if (!(error instanceof DeviationError)) throw error
      this.comparison.transcribe(this.clients.all)
      const isCutShort = this.clients.all.some((each) => this.mayHaveLostReplies(each))
      const unpinged = this.clients.all.filter((each) => each.wasLate && !this.endedEarlier.has(each))
      const errors = await this.explain(error)
      if (errors[0] !== error) this.spec.details.dropStep()
      const left = await this.blameLeftEphemeral()
      const deviation = withSymptoms(left === undefined ? errors : [left, ...errors], line)
      const isUnclear = isCutShort || !(await haveSurvived(unpinged, this.options))
      const isLate = !(await haveSurvived(this.clients.lateClients, this.options))
      return { deviation, isUnclear, isLate, transcript: this.transcript }
    }
  }

  private async runStep(step: Step, next: Step | undefined): Promise<void> {
    this.spec.details.beginStep(step.line, this.transcript)
    this.beginStep()
    await this.take(step)
    if (this.isRunning) await this.comparison.compare(this.clientsToCompare(step, next), this.isSpread)
  }

  private beginStep(): void {
    const { clients, spec } = this
    clients.noteLateSessions((name) => this.of.combination !== undefined && name === absentee)
    this.closedEarlier = new Set(clients.all.filter(({ id }) => !spec.isOpen(id)))
    this.endedEarlier = new Set(clients.all.filter(({ client }) => !spec.hasSession(client.sessionId)))
  }

  /** A reset is the suite's doing only if the current step makes the server close that connection. */
  private mayHaveLostReplies(each: CaseClient): boolean {
    return each.isCutShort && !each.isIgnored && !this.spec.isOpen(each.id) && !this.closedEarlier.has(each)
  }

  /** If the server can't be read, the case keeps its own deviation. */
  private async blameLeftEphemeral(): Promise<DeviationError | undefined> {
    if (!this.isRunning || !this.options.areServing()) return undefined
    return blameLeftEphemeral(this.spec, this.options).catch(() => undefined)
  }

  /** Returns the cause of a deviation, followed by its symptoms. */
  private async explain(noticed: DeviationError): Promise<readonly DeviationError[]> {
    const pzxid = await blamePzxid(noticed, this.spec, this.options.statOf)
    if (pzxid !== undefined) return [pzxid, noticed]
    const open = this.clients.all.filter(({ id }) => this.spec.isOpen(id))
    const early = await findEarlyExpiry(open, this.options)
    const found = early === undefined ? traceBack(noticed, this.of, this.spec, this.clients.all) : [early]
    const pinging = this.paused.filter(
      ({ name, client }) => this.spec.hasSession(client.sessionId) && !this.clients.latest(name)!.isSilent,
    )
    const inPause = await expiryInPause(pinging, this.options)
    return inPause === undefined ? found : [inPause, ...found]
  }

  private async take({ commands, text }: Step): Promise<void> {
    for (const line of text) this.transcript.push(`> ${line}`)
    const first = commands[0]!
    switch (first.type) {
      case 'connect':
        // Only a session that has ended gets here, and the written cases test its refusal.
        if (!this.options.canResume && first.session !== undefined && this.of.isGenerated === true) return
        return this.options.areServing()
          ? this.clients.connectAll(commands as readonly ConnectCommand[])
          : this.clients.connectWithoutQuorum(first)
      case 'disconnect':
        return this.disconnect(this.clients.latest(first.client))
      case 'expire':
        return this.expire(commands as readonly ExpireCommand[])
      case 'reaping':
        return this.reap(placed(first.path, this.options.root))
      case 'surveying':
        return this.survey(placed(first.path, this.options.root))
      case 'snapshotting':
        return this.options.share(this.options.causeSnapshots)
      case 'beginningLog':
        return beginLogs(this.options.folders(), this.options.root, first.hasHeader)
      case 'refilling':
        return refill(
          placed(first.path, this.options.root),
          this.clients.latest(first.client)!,
          this.options.checkInterval,
        )
      case 'replacing':
        return replaceContainers(
          placed(first.path, this.options.root),
          this.clients.latest(first.client)!,
          this.options,
        )
      case 'racing':
        return this.race(first)
      case 'timing':
        return timeWrites(first, this.options)
      case 'readingSlowly':
        return this.readSlowly(first)
      case 'keeping':
        return this.keep(first.requests)
      case 'request':
        return this.request(commands as readonly RequestCommand[])
      case 'server':
        return this.control(first)
      case 'wait':
        return sleepAtLeast(first.ms)
      default:
        throw new Error(`${first.type} is not for a target that others may use`)
    }
  }

  /** A reaping can follow at once, so other clients may already have its notifications. They are compared after it. */
  private clientsToCompare({ commands }: Step, next: Step | undefined): readonly CaseClient[] {
    const { all } = this.clients
    if (next?.commands[0]!.type !== 'reaping' || commands[0]!.type !== 'request') return all
    return all.filter(({ name }) => commands.some((each) => 'client' in each && each.client === name))
  }

  /** Undefined for all. A case that names one server only is about the target, however many it has. */
  private async findServers({ server, roles }: ServerCommand): Promise<readonly number[] | undefined> {
    if (roles === undefined) return this.isSpread && server !== undefined ? [server] : undefined
    const found = await Promise.all(roles.map(this.options.serverWith))
    if (found[0] === undefined) throw new SkippedCase(lacksRole(roles[0]!))
    return found.filter((each) => each !== undefined)
  }

  private async control(command: ServerCommand): Promise<void> {
    const { action, server } = command
    const { areServing, tickTime, share, control } = this.options
    const { began, wereServing } = await share(async () => {
      const servers = await this.findServers(command)
      const before = { began: performance.now(), wereServing: areServing() }
      await control(action, servers)
      return before
    })
    const { isEnsemble } = this.options
    this.isRunning = isEnsemble || action !== 'pause'
    // In an ensemble, a pause and its end may cause an election, as a crash does.
    if (isEnsemble ? action !== 'start' : action === 'kill') {
      this.clients.drop()
      for (const each of this.clients.all) {
        each.isIgnored = true
        each.noteCrash(began - tickTime - reportTolerance)
      }
      this.spec.restart()
    }
    if (this.isSpread && server !== undefined && !wereServing && areServing()) {
      // A leader that is slow to notice the loss of its quorum may have expired sessions until now.
      this.clients.noteLateSessions()
      this.beforeElection = [...this.clients.all]
    }
    if (action === 'start' && !wereServing) for (const each of this.clients.all) each.countAsActive(began)
    if (action === 'resume' && !isEnsemble)
      for (const each of this.clients.all) await this.checkAfterPause(each)
  }

  /** SERVICE-16: a server may close a connection after a pause. The case checks the session. */
  private async checkAfterPause(each: CaseClient): Promise<void> {
    if (this.spec.isOpen(each.id)) this.paused.push(each)
    await each.receiveAll()
    if (!each.client.isClosed || !this.spec.isOpen(each.id)) return
    this.spec.disconnect(each.id)
    each.isIgnored = true
  }

  private async disconnect(from: CaseClient | undefined): Promise<void> {
    if (from === undefined || from.client.isClosed) return
    await from.receiveAll()
    await this.comparison.compare(this.clients.all, this.isSpread)
    // The server may drop a ping that is in flight, and its session would then seem to expire early.
    from.isOver = true
    await from.receiveAll()
    from.client.destroy()
    await from.client.closed
    from.newOutputs()
    this.spec.disconnect(from.id)
  }

  private async expire(commands: readonly ExpireCommand[]): Promise<void> {
    const sessions = commands.map(({ client, asking }) => {
      const from = this.clients.latest(client)!
      const ephemeral = this.spec.ephemeralOf(from.client.sessionId)
      return { from, ephemeral, asking, isFromEarlierLeader: this.beforeElection.includes(from) }
    })
    for (const { from } of sessions) skipIfEndless(from.client.response!.timeOut)
    for (const { from } of sessions) from.isSilent = true
    // An ephemeral that has not reached the suite's own server must not count as deleted.
    if (this.options.isEnsemble) await this.options.catchUp()
    this.spec.begin()
    for (const each of sessions) await awaitExpiry(each, this.options)
    // The sessions end in an unknown order, and the parent's Stat shows only the last zxid.
    const { from, ephemeral } = sessions.pop()!
    for await (const each of interleaved(sessions)) this.spec.expire(each.from.client.sessionId, undefined)
    const parent = ephemeral === undefined ? undefined : await this.options.statOf(parentOf(ephemeral)!)
    this.spec.expire(from.client.sessionId, parent?.pzxid)
  }

  /** SESSION-25: each request renews a session, without any ping. A read at the end shows that the session is alive. */
  private async keep(requests: readonly Request[]): Promise<void> {
    const { root, probe } = this.options
    let longest = 0
    for (const request of requests) {
      await this.clients.connect({ ...newSession, client: request.op, timeOut: 1 })
      const from = this.clients.latest(request.op)!
      from.renewal = placedRequest(request, root)
      longest = Math.max(longest, from.client.response?.timeOut ?? 0)
    }
    await sleepAtLeast(timeToExpire(longest, this.options))
    await this.request(requests.map(({ op }) => ({ type: 'request', client: op, request: probe })))
  }

  private async readSlowly({ client, path }: Extract<CaseCommand, { type: 'readingSlowly' }>): Promise<void> {
    if (this.clients.latest(client) === undefined) await this.clients.connect({ ...newSession, client })
    const reader = this.clients.latest(client)!
    const ms = timeToExpire(reader.client.response?.timeOut ?? 0, this.options)
    await readSlowly(placed(path, this.options.root), reader, ms, this.options)
    if (reader.isIgnored) this.spec.disconnect(reader.id)
  }

  private async race({ client, reader, path }: Extract<CaseCommand, { type: 'racing' }>): Promise<void> {
    for (const each of [client, reader])
      if (this.clients.latest(each) === undefined) await this.clients.connect({ ...newSession, client: each })
    const { root, maxBuffer, serverWith } = this.options
    const reading = this.clients.latest(reader)!
    try {
      await raceSync(placed(path, root), this.clients.latest(client)!, reading, maxBuffer)
    } catch (error) {
      const isStale = error instanceof DeviationError && error.code === 'stale-after-sync'
      if (!isStale || (await serverWith('leader')) !== reading.server) throw error
      // SERVICE-33c is only Exact, so the case continues with the followers.
      this.spec.details.note(error)
    }
  }

  private async reap(path: string): Promise<void> {
    if (this.options.isEnsemble) await this.options.catchUp()
    this.spec.begin()
    await untilReaped(path, this.options, this.spec.endOfLife(path))
    this.spec.reap(path, (await this.options.statOf(parentOf(path)!))!.pzxid)
  }

  private async survey(path: string): Promise<void> {
    const { servers, survey } = this.options
    const found = await Promise.all(Array.from({ length: servers }, (_, at) => survey(path, at + 1)))
    compareSubtrees(this.of.rules[0]!, path, requireEqual(found), this.spec)
  }

  private async request(commands: readonly RequestCommand[]): Promise<void> {
    for (const { client } of commands)
      if (this.clients.latest(client) === undefined) await this.clients.connect({ ...newSession, client })
    if (this.isSpread) await this.catchUp(commands)
    const all = commands.map(({ client, request, belowLimit }) => ({
      from: this.clients.latest(client)!,
      request: this.placed(request),
      length: belowLimit === undefined ? undefined : Math.min(this.options.maxBuffer, maxPadded) - belowLimit,
    }))
    await sendRequests(all, this.spec, this.options)
  }

  /** Notifications are only certain if the server had applied all earlier writes before the watch was set. */
  private async catchUp(commands: readonly RequestCommand[]): Promise<void> {
    const watching = commands.filter(({ request }) => 'watch' in request && request.watch)
    const asking = commands.filter(({ request }) => request.op.includes('Watch'))
    for (const { client } of [...watching, ...asking])
      await this.clients.receiveAll(this.clients.latest(client)!)
  }

  private placed(request: Asked): Asked {
    if (request.op === 'malformed') return request
    const placed = placedRequest(request satisfies Request, this.options.root)
    if (!('relativeZxid' in placed)) return placed
    return { ...placed, relativeZxid: this.spec.zxid + placed.relativeZxid }
  }
}
