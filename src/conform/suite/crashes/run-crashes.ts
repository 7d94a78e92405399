/**
 * Runs a crash-recovery test for `run-once.ts`: three clients pipeline writes, a server is killed, and they reconnect. The spec then
 * applies the surviving writes in zxid order, and the trees must be equal. In an ensemble, each server is killed in turn.
 */
import { parseRequest } from '../../../compare/scenario/scenario-command.js'
import { sorted } from '../../../server/storage/names.js'
import { holdsWithin } from '../wait-until.js'
import { type CaseClients, newSession } from '../case-clients.js'
import { placedRequest } from '../case-paths.js'
import { interleaved } from '../interleaved.js'
import { DeviationError, withSymptoms } from '../oracle/deviation.js'
import { haveSurvived } from '../oracle/ended-sessions.js'
import { OutputComparison } from '../oracle/output-comparison.js'
import type { StepsResult, CaseRunOptions } from '../run/run-steps.js'
import type { ParallelSpec } from '../oracle/parallel-spec.js'
import { compareSubtrees } from '../oracle/compare-subtrees.js'
import { requireEqual, type Subtree } from '../oracle/read-subtree.js'
import type { Crashes } from './crashes.js'
import { effectiveWrites, type SentWrite } from './taken-effect.js'
import { Writers } from './writers.js'
import { unsuitable } from '../skip.js'

const names = ['a', 'b', 'c']
/** The sessions' timeout in milliseconds: longer than a start, if the target allows it. */
const timeOut = 30_000
/** How long a crash waits for a snapshot, in milliseconds. */
const snapshotTime = 5000
/** After so many crashes without any snapshot, the case is skipped. */
const snapshotTries = 3

export class CrashRun {
  private readonly comparison: OutputComparison
  private readonly transcript: string[] = []
  private readonly writers: Writers
  /** For each crash that waited for a snapshot, whether one came. */
  private readonly snapshots: boolean[] = []

  constructor(
    private readonly crashes: Crashes,
    private readonly clients: CaseClients,
    private readonly spec: ParallelSpec,
    private readonly options: CaseRunOptions,
  ) {
    this.comparison = new OutputComparison(spec, [], (each) => clients.receiveAll(each))
    this.writers = new Writers(crashes, options)
  }

  async run(): Promise<StepsResult> {
    const { servers } = this.options
    this.spec.details.beginStep(undefined, this.transcript)
    try {
      await this.configure()
      for (const [at, client] of names.entries()) {
        await this.clients.connect({ ...newSession, timeOut, client, server: this.serverOf(at) })
        await this.ask(client, `create /${client}`)
      }
      for (const [at, after] of this.crashes.after.entries())
        if (!this.takesNoSnapshots) await this.crash(1 + (at % servers), after)
      await this.crashOfAll()
      this.transcript.push('> the clients close their sessions')
      for (const client of names) await this.ask(client, 'closeSession')
      this.clients.noteLateSessions() // forgets the closed sessions
      await this.compare('SERVICE-59')
      const outcome = { deviation: undefined, transcript: this.transcript }
      return this.takesNoSnapshots
        ? {
            ...outcome,
            skipped: unsuitable(`with ${this.crashes.settings![0]!}, the server wrote no snapshot in time`),
          }
        : outcome
    } catch (error) {
      if (!(error instanceof DeviationError)) throw error
      const deviation = withSymptoms([error, ...asWithCreate2(error)], undefined)
      const isLate = !(await haveSurvived(this.clients.lateClients, this.options))
      return { deviation, isLate, transcript: this.transcript }
    }
  }

  private async configure(): Promise<void> {
    const { settings } = this.crashes
    if (settings === undefined) return
    this.transcript.push(`> ${named(this.all, this.options.servers)} restarted with ${settings.join(', ')}`)
    this.options.configure(settings)
    await this.options.control('kill')
    await this.options.control('start')
  }

  private get takesNoSnapshots(): boolean {
    return this.snapshots.length >= snapshotTries && !this.snapshots.includes(true)
  }

  private get all(): readonly number[] {
    return Array.from({ length: this.options.servers }, (_, at) => at + 1)
  }

  /** On which server a client is, from 1, while that one runs. */
  private serverOf(at: number): number {
    return 1 + (at % this.options.servers)
  }

  private async ask(client: string, text: string): Promise<void> {
    const from = this.clients.latest(client)!
    this.spec.begin()
    const sent = from.send(placedRequest(parseRequest(text), this.options.root))
    this.spec.request(from.id, sent.xid, sent.request, await from.answer(sent))
    await this.comparison.compare(this.clients.all, false)
  }

  /** After `after` replies, kills one server, or all the others. */
  private async crash(server: number, after: number): Promise<void> {
    const { servers, control, areServing } = this.options
    const killed = this.crashes.leavesOne === true ? this.all.filter((each) => each !== server) : [server]
    this.transcript.push(
      `> a, b and c write without waiting; ${named(killed, servers)} killed after ${after} replies`,
    )
    this.spec.begin()
    const writing = names.map((name) => this.clients.latest(name)!)
    const hasSnapshot = this.watchSnapshots(server)
    const writes = await this.writers.write(writing, after, async () => {
      if (hasSnapshot) this.snapshots.push(await holdsWithin(hasSnapshot, snapshotTime))
      await control('kill', killed)
    })
    if (areServing()) {
      await this.reconnectAll(writes, (home) => (home === server ? 1 + (server % servers) : home))
      await control('start', killed)
      await this.compare('SERVICE-70')
      // The killed server's client moves back, so that the clients are spread over the servers again.
      const client = names.find((_, at) => this.serverOf(at) === server)
      if (client === undefined) return
      await this.clients.connect({ ...newSession, timeOut, client, session: client, server })
      await this.comparison.compare(this.clients.all, false)
    } else {
      await control('start', killed)
      await this.reconnectAll(writes)
    }
  }

  /** Tells whether a server has completed a snapshot of later writes. Undefined if none is needed, or its files have other names. */
  private watchSnapshots(server: number): (() => boolean) | undefined {
    const files = () => this.options.folders()[server - 1]?.listComplete() ?? []
    const earlier = this.crashes.needsSnapshot === true ? files() : []
    if (earlier.length === 0) return undefined
    const before = this.spec.zxid
    return () =>
      sorted('snapshot', files()).some(({ name, zxid }) => zxid > before && !earlier.includes(name))
  }

  private async crashOfAll(): Promise<void> {
    const { control, servers } = this.options
    this.transcript.push(`> ${named(this.all, servers)} killed; no client has written since the last start`)
    await control('kill')
    this.options.configure([]) // later cases need the usual settings
    await control('start')
    await this.reconnectAll([])
  }

  /** The clients reconnect to their sessions, and the tree must contain what they wrote. */
  private async reconnectAll(
    writes: readonly (readonly SentWrite[])[],
    placeOf = (home: number): number => home,
  ): Promise<void> {
    const lost = names.map((name) => this.clients.latest(name)!)
    this.clients.drop()
    for (const each of lost) each.isIgnored = true
    this.clients.noteLateSessions()
    const connectsOnSpec = []
    // SERVICE-55: a request of the old connection takes effect before the reconnection, or never.
    for (const [at, client] of names.entries()) {
      const server = placeOf(this.serverOf(at))
      connectsOnSpec.push(
        await this.clients.connectOnTarget({ ...newSession, timeOut, client, session: client, server }),
      )
    }
    const appliedWrites = effectiveWrites(writes, await this.readSubtree())
    for (const [at, own] of writes.entries()) {
      const answered = own.filter(({ reply }) => reply !== undefined).length
      const there = appliedWrites.filter(({ from }) => from.name === names[at]).length
      this.transcript.push(
        `< ${names[at]!}: ${own.length} writes sent, ${answered} answered, ${there} present after the crash`,
      )
    }
    for await (const { from, xid, request, reply, zxid } of interleaved(appliedWrites))
      this.spec.request(from.id, xid, request, reply ?? { xid, zxid, err: 0 })
    for (const each of lost) this.comparison.compareBeforeCrash(each)
    this.spec.restart()
    for (const connectOnSpec of connectsOnSpec) await connectOnSpec()
    await this.comparison.compare(this.clients.all, false)
    this.clients.noteLateSessions() // forgets the renewed sessions
    await this.compare('SERVICE-70')
  }

  /** Reads the tree from all running servers, which must agree. */
  private async readSubtree(): Promise<Subtree> {
    const { survey, root } = this.options
    return requireEqual(
      await Promise.all(this.all.map((server) => survey(root, server))),
      /* isAfterCrash */ true,
    )
  }

  private async compare(rule: string): Promise<void> {
    compareSubtrees(rule, this.options.root, await this.readSubtree(), this.spec)
  }
}

/** Baselines and waivers of earlier releases name these writes as `create2`. */
function asWithCreate2({ rule, code, message, allowed }: DeviationError): readonly DeviationError[] {
  const rename = (text: string) => text.replaceAll(/\bcreate(?= \/\w\/[#\d]+ data=)/g, 'create2')
  return rename(code) === code ? [] : [new DeviationError(rule, rename(code), rename(message), allowed)]
}

function named(servers: readonly number[], of: number): string {
  if (of === 1) return 'the server is'
  return servers.length === 1 ? `server ${servers[0]!} is` : `servers ${servers.join(', ')} are`
}
