/** Runs the steps of a replication test for `run-once.ts`. The client `m1` belongs to server 1, and so on. */
import { setTimeout as sleep } from 'node:timers/promises'
import { maxExpiryDelay } from '../../../../spec/session/lease/lease-invariants.js'
import { ErrorCode } from '../../../../spec/vocabulary/index.js'
import { UnusableTarget } from '../../io/unusable-target.js'
import { NoAnswer } from '../ask-within.js'
import { minPingInterval } from '../case-client.js'
import type { Details } from '../oracle/details.js'
import { DeviationError, deviationOf } from '../oracle/deviation.js'
import type { StepsResult } from '../run/run-steps.js'
import { disconnect } from '../suite-sessions.js'
import type { ServerAction } from '../target/target.js'
import { waitUntil } from '../wait-until.js'
import type { Model } from './model.js'
import { PendingRequests } from './pending-requests.js'
import type { Replication, ReplicationStep } from './replication.js'
import { ReplicationOracle } from './replication-oracle.js'
import { type ReplicationOptions, Session } from './session.js'
import { batchOfMany, competingWrite, listRound, listWatches, pendingWrites, setUp } from './workload.js'

/** The sessions' timeouts in milliseconds, if the target allows them. */
const timeouts = { long: 60_000, short: 4000 }
/** Longer than the `syncLimit` of launched servers, in milliseconds. */
const longPause = 6000
/** More writes than Apache's committed log keeps. The pauses, in milliseconds, let snapshots finish and logs be compacted. */
const many = { batches: 12, pause: 300 }
/** Time until a signal has stopped all threads of a process, in milliseconds. */
const signalTime = 100

export class ReplicationRun {
  private readonly transcript: string[] = []
  private readonly oracle: ReplicationOracle
  private readonly all: readonly number[]
  private subject = 1
  private isKnownFollower = false
  /** The members that don't run. */
  private readonly stopped = new Map<number, 'kill' | 'pause'>()
  private lastPause = 0
  private rounds = 0
  private readonly living = new Map<string, Session>()
  private readonly ended: Session[] = []
  private readonly idle: Session[] = []
  private short: Session | undefined
  private pending: PendingRequests | undefined

  constructor(
    private readonly replication: Replication,
    private readonly model: Model,
    private readonly details: Details,
    private readonly options: ReplicationOptions,
  ) {
    this.oracle = new ReplicationOracle(model, details, options)
    this.all = Array.from({ length: options.servers }, (_, at) => at + 1)
  }

  /** @param unchecked receives what the case could not check */
  async run(unchecked: string[], signal: AbortSignal): Promise<StepsResult> {
    const { transcript, living } = this
    this.details.beginStep(undefined, transcript)
    const pings = setInterval(() => {
      for (const each of living.values()) each.keepAlive()
    }, minPingInterval)
    try {
      await this.begin()
      for (const step of this.replication.steps) if (!signal.aborted) await this.take(step)
      return { deviation: undefined, transcript }
    } catch (error) {
      const isLate = [...living.values()].some((each) => each.isLate)
      if (error instanceof DeviationError)
        return { deviation: deviationOf(error, undefined), isLate, transcript }
      if (!(error instanceof NoAnswer || error instanceof UnusableTarget)) throw error
      // SERVICE-16: a further election may lose a request. That counts only if it happens in each try.
      const lost = new DeviationError(
        'SERVICE-12',
        'member-drops-request',
        error.message,
        [],
        'a member drops requests although it has a quorum',
      )
      return { deviation: deviationOf(lost, undefined), isUnclear: true, transcript }
    } finally {
      clearInterval(pings)
      unchecked.push(...this.oracle.unchecked)
      await Promise.all([...living.values()].flatMap(({ client }) => (client ? [disconnect(client)] : [])))
    }
  }

  private get others(): readonly number[] {
    return this.all.filter((each) => each !== this.subject)
  }

  private clientOf(server: number): Session {
    return this.living.get(`m${server}`)!
  }

  /** The server itself if it runs, or else another one. */
  private nearest(server: number): number {
    return [server, ...this.all].find((each) => !this.stopped.has(each))!
  }

  private get writer(): Session {
    return this.clientOf(this.nearest(this.subject))
  }

  private async begin(): Promise<void> {
    await this.chooseSubject()
    for (const server of this.all) await this.open(`m${server}`, server)
    for (const text of setUp) await this.oracle.call(this.writer, text)
    for (const step of ['change', 'compare', 'change', 'compare'] as const) await this.take(step)
    this.oracle.hasFaults = true
  }

  private async chooseSubject(): Promise<void> {
    const { role } = this.replication
    const reported = await this.options.serverWith(role)
    if (reported === undefined) {
      await this.promote()
      this.oracle.unchecked.add(`whether the ${role} had that role, which srvr doesn't report`)
    }
    this.subject = reported ?? (role === 'leader' ? 1 : 2)
    this.isKnownFollower = reported !== undefined && role === 'follower'
    this.transcript.push(`< server ${this.subject} is ${role === 'leader' ? 'the' : 'a'} ${role}`)
  }

  private async take(step: ReplicationStep): Promise<void> {
    switch (step) {
      case 'start others without writes':
        return this.startIdle()
      case 'change':
        return this.change()
      case 'write many':
        return this.writeMany()
      case 'send pending':
        return this.sendPending()
      case 'wait':
        this.transcript.push(`> the pause lasts for ${longPause / 1000} s or more`)
        return sleep(Math.max(0, this.lastPause + longPause - performance.now()))
      case 'open idle sessions':
        return this.openIdle()
      case 'open short session':
        return this.openShort()
      case 'abandon short session':
        this.transcript.push(`> ${this.short!.name}: disconnect`)
        this.living.delete(this.short!.name)
        return this.short!.drop()
      case 'await expiry':
        return this.awaitExpiry(this.short!)
      case 'promote subject':
        return this.promote()
      case 'compare':
        return this.compare()
      default: {
        const [action, group] = step.split(' ') as [ServerAction, 'subject' | 'others' | 'all']
        return this.control(action, [this[group]].flat())
      }
    }
  }

  private async control(action: ServerAction, servers: readonly number[]): Promise<void> {
    this.transcript.push(...servers.map((server) => `> server ${server}: ${action}`))
    if (action === 'pause') this.lastPause = performance.now()
    await this.options.control(action, servers)
    for (const server of servers)
      if (action === 'kill' || action === 'pause') this.stopped.set(server, action)
      else this.stopped.delete(server)
    if (action === 'resume') await this.pending?.awaitReplies(this.options.replyTimeout / 5)
    if (this.options.areServing()) await this.settle()
  }

  private async startIdle(): Promise<void> {
    this.transcript.push(...this.others.map((server) => `> server ${server}: start, without clients`))
    if (!(await this.options.startIdle(this.others)))
      this.oracle.unchecked.add('whether the others had elected a leader before the old one returned')
    for (const server of this.others) this.stopped.delete(server)
  }

  /** Each session writes through a running member. Only a paused member's own client stays there, with its watches and requests. */
  private async settle(): Promise<void> {
    const settling = [...this.living.values()]
      .filter((each) => each !== this.clientOf(each.home) || this.stopped.get(each.home) !== 'pause')
      .map((each) =>
        each.settleOn(this.nearest(each.home)).catch((error: unknown) => this.forgetIfIdle(each, error)),
      )
    // After a failure, the case has to know all connections that it must close.
    await Promise.allSettled(settling)
    await Promise.all(settling)
  }

  /** Leaves a quorum in which only the subject has the last write. With an even number of members, a second one has it. */
  private async promote(): Promise<void> {
    const { others } = this
    const minority = Math.floor(others.length / 2)
    const [behind, ahead] = [others.slice(0, minority), others.slice(-minority)]
    await this.control('kill', behind)
    await this.control('kill', ahead)
    await this.control('start', behind)
    await this.control('start', ahead)
  }

  private async open(name: string, home: number, timeOut = timeouts.long): Promise<Session> {
    const session = new Session(name, home, timeOut, this.model, this.options)
    this.living.set(name, session)
    await session.settleOn(this.nearest(home))
    return session
  }

  private async change(): Promise<void> {
    const { writer, oracle } = this
    const n = ++this.rounds
    const changes = n === 1 ? '' : `, changes and deletes in /${n - 1}; earlier sessions close`
    this.transcript.push(`> a${n} and b${n} connect; ${writer.name} creates znodes in /${n}${changes}`)
    await this.open(`a${n}`, this.subject)
    await this.open(`b${n}`, this.others[0]!)
    if (this.stopped.has(this.subject)) await oracle.call(writer, competingWrite)
    for (const [name, text] of listRound(n, writer.name)) {
      const from = this.living.get(name)!
      await (text === 'closeSession' ? this.close(from) : oracle.call(from, text))
    }
  }

  private async close(session: Session): Promise<void> {
    if (!this.options.offers('closeSession')) return
    await session.close()
    this.living.delete(session.name)
    this.ended.push(session)
  }

  private async writeMany(): Promise<void> {
    this.transcript.push(`> ${this.writer.name} writes ${many.batches * batchOfMany.length} times in /many`)
    for (let batch = 0; batch < many.batches; batch++)
      await Promise.all([
        sleep(many.pause),
        ...batchOfMany.map((text) => this.oracle.call(this.writer, text)),
      ])
  }

  private async sendPending(): Promise<void> {
    const from = this.clientOf(this.subject)
    await sleep(signalTime)
    this.transcript.push(`> ${from.name}, without waiting: ${[...pendingWrites.values()].join(' | ')}`)
    this.pending = new PendingRequests(from, this.oracle, this.options.root, this.isKnownFollower)
    if (!this.options.areServing()) await this.pending.expectNoEffect(this.living.get(`a${this.rounds}`)!)
  }

  private async openIdle(): Promise<void> {
    this.transcript.push('> on each server, an idle client only pings, for longer than its timeout')
    for (const server of this.all) this.idle.push(await this.open(`idle${server}`, server, timeouts.short))
    await sleep(this.idle[0]!.granted!.timeOut + minPingInterval)
  }

  /** An idle session owns nothing, so the case can continue without it. */
  private forgetIfIdle(session: Session, error: unknown): void {
    if (!this.idle.includes(session) || !(error instanceof DeviationError)) throw error
    session.drop()
    this.living.delete(session.name)
    if (session.isLate)
      this.oracle.unchecked.add('an idle session, whose timeout was shorter than the election')
    else this.oracle.note({ error })
  }

  private async openShort(): Promise<void> {
    const name = `short${this.rounds}`
    const text = `create /short/${name} mode=ephemeral`
    this.transcript.push(
      `> ${name}: connect timeout=${timeouts.short} server=${this.others[0]!}`,
      `> ${name}: ${text}`,
    )
    this.short = await this.open(name, this.others[0]!, timeouts.short)
    await this.oracle.call(this.short, text)
    await this.settle()
  }

  private async awaitExpiry(session: Session): Promise<void> {
    const { root, tickTime, replyTimeout } = this.options
    const { sessionId, timeOut } = session.granted!
    const path = `${root}/short/${session.name}`
    if (!this.model.has(path)) return
    this.transcript.push(`> expire ${session.name}`)
    const limit = timeOut + (maxExpiryDelay * tickTime) / 2 + replyTimeout
    const isGone = async () =>
      (await this.writer.ask({ op: 'getData', path, watch: false })).err === ErrorCode.NoNode || undefined
    if (await waitUntil(isGone, limit, 100)) {
      this.model.expire(sessionId)
      this.ended.push(session)
      return
    }
    const why = `${path} is still on server ${this.writer.server} after ${limit / 1000} s`
    throw new DeviationError(
      'SERVICE-56',
      'member-never-expires',
      why,
      [`a timeout of ${timeOut} ms`],
      'an ephemeral does not expire after a failover',
    )
  }

  private async compare(): Promise<void> {
    const { oracle, subject } = this
    this.transcript.push('> on each server, a client writes, reads all znodes, and sets watches')
    await this.settle()
    const readers = this.all.map((server) => this.clientOf(server))
    const members = await Promise.all(readers.map((each) => oracle.readTree(each)))
    const witness = this.others[0]!
    if (this.pending !== undefined) this.transcript.push(this.pending.resolve(members[witness - 1]!, witness))
    this.pending = undefined
    oracle.compare(readers, members)
    for (const each of this.options.canResume ? this.ended : []) {
      if (!(await each.isAcceptedBy(subject))) continue
      const why = `server ${subject} renews the session of ${each.name}, which has ended`
      oracle.note({
        error: new DeviationError(
          'SERVICE-52',
          'member-keeps session',
          why,
          ['a refusal'],
          'a member keeps a session that has ended',
        ),
        common: 'the refusal of ended sessions',
      })
    }
    await Promise.all(
      readers.flatMap((each) => listWatches(this.rounds).map((text) => oracle.call(each, text))),
    )
  }
}
