/** The interpreter of the election's scenario files: runs their commands on the spec's machines, and records each step with its states. */
import { type ElectionWorldAction, formatAction } from '../../../spec/election/format-election-step.js'
import type { ElectionLocal } from '../../../spec/election/process-state.js'
import { arrival, type ElectionWorld, type ServerData } from '../../../spec/election/election-world.js'
import { electionNetwork, type ElectionNetwork } from '../../../spec/election/election-network.js'
import type { ElectionEvent, Ensemble, Notification, On } from '../../../spec/election/election-types.js'
import type { StepElection } from '../../../spec/election/step-election.js'
import { isSameVote } from '../../../spec/election/vote.js'
import { formatServer, formatVote, tellNotified } from '../../../spec/election/format-election.js'
import { hierarchical, majority, type QuorumSystem, type Sid, weighted } from '../../../spec/quorum/quorum.js'
import { type Scenario, ScenarioError } from '../../compare/scenario/scenario-file.js'
import type { PathStep } from '../model/counterexample.js'
import type { ToldMessage } from '../model/model.js'
import type { NetworkAction, NetworkState } from '../model/network.js'
import {
  type ElectionCommand,
  ElectionCommandError,
  type Link,
  parseElectionCommand,
} from './election-command.js'

/** The state of all servers, with the notifications on their way. */
type ElectionState = NetworkState<ElectionLocal, Notification, object>

/** A step of one server, and the states around it. */
export interface ElectionStep {
  readonly told: PathStep
  readonly action: NetworkAction<{ readonly type: string }>
  readonly before: ElectionState
  readonly after: ElectionState
}

interface ExecutedElection {
  readonly processes: readonly string[]
  readonly blocks: readonly { readonly lines: readonly string[]; readonly steps: readonly ElectionStep[] }[]
}

/** Throws a {@link ScenarioError} for an invalid or impossible command. */
export function playElection(scenario: Scenario, step?: StepElection): ExecutedElection {
  const run = new Run(step)
  const blocks = scenario.blocks.map(({ commands, line }) => {
    const lines = commands.flatMap((text, at) => {
      try {
        return run.perform(parseElectionCommand(text))
      } catch (error) {
        if (error instanceof ElectionCommandError) throw new ScenarioError(line + at, error.message)
        throw error
      }
    })
    return { lines, steps: run.steps.splice(0) }
  })
  return { processes: run.processes, blocks }
}

/** More deliveries than in any scenario: beyond it, servers answer each other endlessly (ELECTION-63). */
const maxDeliveries = 1000

class Run {
  private voters: readonly Sid[] = []
  private observers: readonly Sid[] = []
  private weights: ReadonlyMap<Sid, number> = new Map()
  private groups: readonly (readonly Sid[])[] = []
  private capacity = 1
  /** Each server's last zxid and epoch, which the command `has` sets. */
  private readonly has = new Map<Sid, ServerData>()
  private network: ElectionNetwork | undefined
  private locals: readonly ElectionLocal[] = []
  private world!: ElectionWorld
  readonly steps: ElectionStep[] = []

  constructor(private readonly stepElection: StepElection | undefined) {}

  get processes(): readonly string[] {
    return this.running.servers.map(({ sid }) => `server ${sid}`)
  }

  perform(command: ElectionCommand): string[] {
    switch (command.type) {
      case 'ensemble':
        this.voters = command.sids
        return []
      case 'observers':
        this.observers = command.sids
        return []
      case 'weights':
        this.weights = command.weights
        return []
      case 'groups':
        this.groups = command.groups
        return []
      case 'capacity':
        this.capacity = command.capacity
        return []
      case 'has':
        return this.give(command)
      case 'start':
      case 'crash':
      case 'look':
      case 'establish': {
        const { type, sids } = command
        return sids.flatMap((sid) => this.happen(type, sid))
      }
      case 'settle':
      case 'resend':
        return command.sids.flatMap((sid) =>
          this.take(this.processOf(sid), { type: command.type === 'settle' ? 'SETTLE' : 'RESEND' }),
        )
      case 'lose':
        return command.links.flatMap((link) => this.lose(link))
      case 'deliver':
        return command.links.flatMap((link) => this.deliver(link))
      case 'deliverTo':
        return this.running.servers.flatMap(({ sid }) => {
          const link = { from: sid, to: command.sid }
          return this.waiting(link) > 0 ? this.deliver(link) : []
        })
      case 'deliverAll':
        return this.deliverAll()
    }
  }

  /** The election's model. It is built on first use, so the commands that configure it must come first. */
  private get running(): ElectionNetwork {
    if (this.network !== undefined) return this.network
    const ensemble: Ensemble = { quorums: [this.quorums()], observers: this.observers }
    const sids = [...this.voters, ...this.observers].sort((a, b) => a - b)
    const histories = sids.map((sid) => this.has.get(sid) ?? { zxid: 0, peerEpoch: 0 })
    const { capacity } = this
    this.network = electionNetwork({ ensemble, histories, capacity, repeats: false }, this.stepElection)
    const { locals, world } = this.network.initial()
    this.locals = locals
    this.world = world
    return this.network
  }

  private quorums(): QuorumSystem {
    const member = (sid: Sid) => ({ sid, weight: this.weights.get(sid) ?? 1 })
    if (this.groups.length > 0) return hierarchical(this.groups.map((group) => group.map(member)))
    return this.weights.size > 0 ? weighted(this.voters.map(member)) : majority(this.voters)
  }

  private give({ sid, data }: Extract<ElectionCommand, { type: 'has' }>): string[] {
    const { zxid, epoch, ...rest } = data
    const before = this.has.get(sid) ?? { zxid: 0, peerEpoch: 0 }
    const after = {
      zxid: zxid ?? before.zxid,
      peerEpoch: epoch ?? before.peerEpoch,
      ...rest,
    }
    this.has.set(sid, after)
    if (this.network !== undefined) {
      const histories = this.world.histories.with(this.processOf(sid), after)
      this.world = { ...this.world, histories }
    }
    return []
  }

  /** Runs a step of the environment for a server. Returns the lines of output. */
  private happen(type: 'start' | 'crash' | 'look' | 'establish', sid: Sid): string[] {
    const process = this.processOf(sid)
    const views = this.locals.map((local, at) => this.running.view(at, local))
    const step = this.running.worldSteps(this.world, views).find(({ action }) => {
      const isIt = action.type === type || (type === 'look' && action.type === 'lapse')
      return isIt && action.process === process
    })
    if (step === undefined) return [`${sid}: can't ${type}: ${this.show(process)}`]
    const before = this.state
    this.world = step.world
    for (const server of this.running.servers) {
      const history = this.world.histories[this.processOf(server.sid)]
      if (history !== undefined) this.has.set(server.sid, history)
    }
    return step.events.flatMap((each) => this.take(each.process, each.event, before, step.action))
  }

  private deliver(link: Link): string[] {
    const from = this.processOf(link.from)
    const to = this.processOf(link.to)
    const [notification, ...rest] = this.world.channels[from]![to]!
    if (notification === undefined) return [`${link.to}: nothing from ${link.from}`]
    if (this.locals[to]!.value === 'stopped') return [`${link.to}: stopped`]
    const before = this.state
    this.replace(from, to, rest)
    const { histories } = this.world
    const candidate = this.running.servers.findIndex(({ sid }) => sid === notification.vote.leader)
    return this.take(to, arrival(link.from, notification, histories[to]!, histories[candidate]), before)
  }

  private deliverAll(): string[] {
    const lines: string[] = []
    const sids = this.running.servers.map(({ sid }) => sid)
    const links = sids.flatMap((from) => sids.map((to): Link => ({ from, to })))
    const isOpen = (link: Link) =>
      this.waiting(link) > 0 && this.locals[this.processOf(link.to)]!.value !== 'stopped'
    for (let open = links.filter(isOpen); open.length > 0; open = links.filter(isOpen)) {
      if (lines.length > maxDeliveries)
        throw new ElectionCommandError(
          `notifications are still in transit after ${maxDeliveries} lines of output; name the links to deliver`,
        )
      lines.push(...open.flatMap((link) => (isOpen(link) ? this.deliver(link) : [])))
    }
    return lines
  }

  private lose({ from, to }: Link): string[] {
    this.replace(this.processOf(from), this.processOf(to), [])
    return []
  }

  private waiting({ from, to }: Link): number {
    return this.world.channels[this.processOf(from)]![this.processOf(to)]!.length
  }

  private replace(from: number, to: number, channel: ElectionWorld['channels'][number][number]): void {
    const { channels } = this.world
    this.world = { ...this.world, channels: channels.with(from, channels[from]!.with(to, channel)) }
  }

  /** Applies an event to a server, records the step, and returns its line of output. `cause`: the environment's step, if any. */
  private take(
    process: number,
    event: ElectionEvent,
    before = this.state,
    cause?: ElectionWorldAction,
  ): string[] {
    const { sid } = this.running.servers[process]!
    const step = this.running.step(process, this.locals[process]!, event)
    if (step === null) return [`${sid}: can't ${event.type}: ${this.show(process)}`]
    this.locals = this.locals.with(process, step.local)
    this.world = step.notes.reduce((world, note) => this.running.recordNote(world, process, note), this.world)
    const { broken } = this.world
    if (broken !== null) throw new ElectionCommandError(`${broken.rule}: ${broken.found}`)
    const sends = step.notes.flatMap((note) => (note.type === 'sends' ? note.sends : []))
    const told = sends.map(({ to, notification }) => {
      const isOwn = step.local.vote !== null && isSameVote(notification.vote, step.local.vote)
      return isOwn ? String(to) : `${to} ${formatVote(notification.vote)}`
    })
    this.steps.push({
      told: { ...this.tell(process, event, sends, cause), rules: step.rules },
      action: actionOf(process, event, cause),
      before,
      after: this.state,
    })
    const tells = told.length === 0 ? '' : `; tells ${told.join(' ')}`
    return [`${sid}: ${this.show(process)}${tells} [${step.rules.join(' ')}]`]
  }

  private get state(): ElectionState {
    return { locals: this.locals, channels: [this.world.channels], world: {} }
  }

  private tell(
    process: number,
    event: ElectionEvent,
    sends: readonly { readonly to: Sid; readonly notification: Notification }[],
    cause: ElectionWorldAction | undefined,
  ): Omit<PathStep, 'rules'> {
    const named = (at: number): string => this.processes[at]!
    const messages = sends.map(({ to, notification }): ToldMessage => {
      return { from: process, to: this.processOf(to), text: formatVote(notification.vote), as: 'sent' }
    })
    if (event.type === 'NOTIFICATION')
      messages.unshift({
        from: this.processOf(event.from),
        to: process,
        text: formatVote(event.vote),
        as: 'taken',
      })
    const text =
      cause === undefined
        ? `${named(process)} ${tellNotified(event as SpontaneousEvent, (sid) => named(this.processOf(sid)))}`
        : formatAction(cause, this.processes)
    return { action: event, text, process, messages, changes: [] }
  }

  private show(process: number): string {
    return formatServer(this.locals[process]!)
  }

  private processOf(sid: Sid): number {
    const process = this.running.servers.findIndex((server) => server.sid === sid)
    if (process === -1) throw new ElectionCommandError(`there is no server ${sid}`)
    return process
  }
}

/** The events that have no `cause` in the environment. */
type SpontaneousEvent = On<'NOTIFICATION' | 'RESEND' | 'SETTLE'>

/** Converts a step to the action format of the checker's ensemble models. */
function actionOf(
  process: number,
  event: ElectionEvent,
  cause: ElectionWorldAction | undefined,
): ElectionStep['action'] {
  if (event.type === 'NOTIFICATION') return { kind: 'deliver', lane: 0, from: event.from - 1, to: process }
  if (cause === undefined) return { kind: 'local', process, event }
  return { kind: 'world', action: { do: cause.type, server: process + 1 } }
}
