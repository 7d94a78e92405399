/** The expected server: the spec's machine and timers, and the rule about desertion that they leave to prose. */
import { electionMachine } from '../../../spec/election/election-machine.js'
import {
  beginsRound,
  type ElectionTimers,
  firstElectionTimers,
  maySettleEarly,
  nextTimeout,
  restartTimers,
} from '../../../spec/election/election-timers.js'
import type { ElectionEvent, Ensemble, Heard, Send, Vote } from '../../../spec/election/election-types.js'
import { type ElectionState, type StepElection, stopped } from '../../../spec/election/step-election.js'
import { isEnough } from '../../../spec/election/tally.js'
import { serverOf } from '../../../spec/election/vote.js'
import { compiledElection } from '../../../src/compare/traces/compiled-election.js'
import type { Command, Program } from './commands.js'

/** An entry of a trace. */
export type Observation =
  | ({ readonly type: 'SEND' } & Send)
  | { readonly type: 'CONNECT_ALL' | 'DESERTED' }
  | { readonly type: 'DECIDED'; readonly leader: number }
  | ({ readonly type: 'STEPPED'; readonly event: string; readonly before: string } & Standing)

export interface Standing {
  readonly state: string
  readonly vote: Vote | null
  readonly round: number
}

export class ProgramCoverage {
  readonly rules = new Set<string>()
  /** How many other voters were accounted for when a server settled before its wait was over. */
  readonly early = new Set<number>()
  desertions = 0
}

const compiled = compiledElection(electionMachine)

export class SpecServer {
  now = 0
  private at: ElectionState
  private trace: Observation[] = []
  private timers: ElectionTimers
  /** ELECTION-49: the senders of a vote of this round, and the times of failed connections. */
  private readonly voted = new Set<number>()
  private readonly failedAt = new Map<number, number>()
  /** ELECTION-48: the voters that elected this server, until its epoch is established. */
  private electors: readonly number[] = []

  constructor(
    { sid, ensemble, intervals }: Omit<Program, 'commands'>,
    private readonly reached: ProgramCoverage,
    private readonly step: StepElection = compiled,
  ) {
    this.at = stopped(serverOf(sid, ensemble))
    this.timers = firstElectionTimers(intervals)
  }

  get standing(): Standing {
    const { vote, round } = this.at.context
    return { state: this.at.value, vote, round }
  }

  get isLooking(): boolean {
    return this.at.value.startsWith('looking')
  }

  /** ELECTION-22 */
  get presumesNew(): boolean {
    return this.at.context.own.origin === 'empty'
  }

  /** @returns what the server must do, in order */
  run(command: Command): readonly Observation[] {
    this.trace = []
    switch (command.type) {
      case 'LOOK':
        this.take({ ...command, type: this.at.value === 'stopped' ? 'START' : 'LOOK' })
        this.settleEarly()
        break
      case 'NOTIFICATION':
        this.hear(command)
        break
      case 'UNREACHABLE':
        this.failedAt.set(command.sid, this.now)
        this.settleEarly()
        break
      case 'TICK':
        this.now += command.ms
        this.tick()
        break
      case 'RECONFIGURE':
        this.reconfigure(command.ensemble)
        break
      case 'ESTABLISHED':
        this.take(command)
        this.electors = []
        break
      case 'NAMED':
        this.take(command)
        this.electors = this.at.context.server.voters
        break
      case 'CRASH':
        this.take(command)
        this.failedAt.clear()
        return []
    }
    return this.trace
  }

  private hear(heard: Heard): void {
    const { from, state, vote, round } = heard
    const { sid } = this.at.context.server
    this.failedAt.delete(from)
    this.take({ ...heard, type: 'NOTIFICATION' })
    if (state !== 'looking') return this.settleEarly()
    if (round === this.at.context.round) this.voted.add(from)
    this.settleEarly()
    if (round >= this.at.context.round && vote.leader !== sid) this.loseElector(from)
  }

  /** ELECTION-35, ELECTION-46 */
  private tick(): void {
    const timeout = nextTimeout(this.timers, this.at.value)
    if (timeout === undefined || this.now < timeout.at) return
    if (timeout.type === 'RESEND') this.trace.push({ type: 'CONNECT_ALL' })
    this.take({ type: timeout.type })
  }

  /** ELECTION-77. A server that isn't looking only replaces its options, and reports no step. */
  private reconfigure(ensemble: Ensemble): void {
    const wasLooking = this.isLooking
    this.take({ type: 'RECONFIGURED', ensemble })
    if (wasLooking) this.settleEarly()
    else this.trace.pop()
  }

  /** ELECTION-49 */
  private settleEarly(): void {
    if (!maySettleEarly(this.at, this.voted, this.failedAt, this.now)) return
    this.reached.early.add(this.at.context.server.voters.length - 1)
    this.take({ type: 'SETTLE' })
  }

  /** ELECTION-48 */
  private loseElector(sid: number): void {
    if (this.at.value !== 'leading' || !this.electors.includes(sid)) return
    this.electors = this.electors.filter((elector) => elector !== sid)
    const electors = this.electors.map((elector) => ({ sid: elector, isLooking: true }))
    if (isEnough(this.at.context, electors)) return
    this.reached.desertions++
    this.trace.push({ type: 'DESERTED' })
  }

  private take(event: ElectionEvent): void {
    const before = this.at.value
    const step = this.step(this.at, event) ?? { ...this.at, sends: [], rules: [] as readonly string[] }
    const { value, context, sends, rules } = step
    const applies = (...numbers: number[]) => numbers.some((each) => rules.includes(`ELECTION-${each}`))
    this.at = { value, context }
    for (const rule of rules) this.reached.rules.add(rule)
    this.timers = restartTimers(this.timers, event, step, this.now)
    if (beginsRound(step)) this.voted.clear()
    for (const send of sends) this.trace.push({ type: 'SEND', ...send })
    const name = event.type === 'START' ? 'LOOK' : event.type
    this.trace.push({ type: 'STEPPED', event: name, before, ...this.standing })
    if (!applies(47, 61)) return
    this.trace.push({ type: 'DECIDED', leader: context.vote!.leader })
    this.electors = applies(46) ? context.supporters.map(({ sid }) => sid) : []
  }
}
