/**
 * Executes a schedule on the spec's ensemble model, and records the expected steps ("turns") of the server under test for `schedule-run.ts`. A
 * schedule is a list of nondeterministic choices: deliveries, faults, and steps of other servers. The internal steps of the server under test
 * run at once. Mutants with known bugs (`faulty`) run in lockstep. A numeric `choices` is the length of a prefix.
 *
 * The "world" is the model's environment, which causes faults, election results and client requests. `locals` are the servers'
 * states, and `channels[lane][from][to]` the packets in transit. A leader "gives up" when it steps down.
 */
import type { Event, Server } from '../../../../spec/ensemble/ensemble-server.js'
import type { View, WorldAction } from '../../../../spec/ensemble/ensemble-world.js'
import { isQuorum } from '../../../../spec/broadcast/ensemble-quorums.js'
import { canonical } from '../../../check/values/canonical.js'
import { type InitialEnsemble, ensembleOf, initialOf, type State, testedOf } from './initial-disks.js'
import { canBeRead, exposedBy } from './questions.js'
import type { Action, ScheduleEnding, Question, Schedule, ScheduleTurn } from './turn.js'
import { afterEvent, type KnownMistake, type FaultyServer, maxSteps } from './mistaken-servers.js'
import { compareUnpatched, type UnpatchedServer } from './variant/differences.js'
import { type WrongPacketType, type WrongPacket, wrongPackets } from './wrong-packets.js'

/** The ensemble at the end of a schedule. */
export function replaySchedule({ initial, choices, ending }: Schedule): ScheduledEnsemble {
  const ensemble = new ScheduledEnsemble(initial)
  for (const choice of choices) ensemble.take(choice)
  ensemble.end(ending)
  return ensemble
}

/** The ensemble after some choices. */
interface Checkpoint {
  readonly state: State
  /** The number of turns of the server under test. */
  readonly turns: number
  readonly faulty: readonly FaultyServer[]
  readonly unpatched: readonly UnpatchedServer[]
}

export class ScheduledEnsemble {
  private readonly network
  private readonly model
  /** The index ("process") of the server under test in the model: its sid minus 1. */
  private readonly tested: number
  /** Before the first choice, and after each. */
  private readonly checkpoints: Checkpoint[]
  /** The turns of the server under test so far. */
  readonly turns: ScheduleTurn[] = []
  /** The choices so far. */
  readonly taken: Action[] = []
  /** Whether clients read the tree at the end. */
  isRead = false

  /** @param hasMistakes whether the mutants with known bugs run too */
  constructor(
    readonly initial: InitialEnsemble,
    private readonly hasMistakes = true,
  ) {
    const { network, model, mistakes, omissions } = ensembleOf(initial)
    this.network = network
    this.model = model
    this.tested = testedOf(initial.servers) - 1
    const state = initialOf(initial)
    const server = this.serverIn(state)
    const faulty = hasMistakes ? mistakes.map((mistake) => ({ mistake, server })) : []
    const unpatched = omissions.map((omission) => ({ omission, server }))
    this.checkpoints = [{ state, turns: 0, faulty, unpatched }]
  }

  /** A copy of this ensemble after the given number of choices. */
  upTo(choices: number): ScheduledEnsemble {
    const earlier = new ScheduledEnsemble(this.initial, this.hasMistakes)
    earlier.checkpoints.push(...this.checkpoints.slice(1, choices + 1))
    earlier.turns.push(...this.turns.slice(0, earlier.latest.turns))
    earlier.taken.push(...this.taken.slice(0, choices))
    return earlier
  }

  /** The possible next choices, except those that the suite can't cause. The state may still forbid some. */
  choices(): readonly Action[] {
    const { locals, channels, world } = this.latest.state
    const own = locals.flatMap((local, process) =>
      process === this.tested
        ? []
        : this.network.events(process, local).map((event): Action => ({ kind: 'local', process, event })),
    )
    const arrivals = channels.flatMap((lane, number) =>
      lane.flatMap((receivers, from) =>
        receivers.flatMap((waiting, to): Action[] =>
          waiting.length === 0 || this.network.isBusy!(to, locals[to]!, number)
            ? []
            : [{ kind: 'deliver', from, to, lane: number }],
        ),
      ),
    )
    const steps = this.network.worldSteps(world, this.views).map(({ action }) => action as WorldAction)
    // The suite can't delay a real server's timeout. So once the server under test can give up, that is the only choice.
    const due = steps.find((step) => this.isOwn(step, 'give up'))
    if (due !== undefined) return [{ kind: 'world', action: due }]
    const possible = steps
      .filter((step) => this.canInject(step))
      .map((action): Action => ({ kind: 'world', action }))
    return [...own, ...arrivals, ...possible]
  }

  /** Applies a choice; false if the state forbids it. */
  take(action: Action): boolean {
    const name = canonical(action)
    return this.choices().some((each) => canonical(each) === name) && this.go(action)
  }

  /** Like {@link take}, for an action that is known to be among {@link choices}. */
  go(action: Action): boolean {
    const { state: before, faulty, unpatched } = this.latest
    const event = this.eventOf(action)
    const first = this.nextOf(before, action)
    if (first === undefined) return false
    this.taken.push(action)
    const turns = event === undefined ? [] : [this.turnOf(before, action, event, first)]
    let state = first
    for (let own = this.ownEvent(state); own !== undefined; own = this.ownEvent(state)) {
      if (turns.length > maxSteps) throw new Error(`the server never stops taking ${own.type}`)
      const next: Action = { kind: 'local', process: this.tested, event: own }
      const after = this.model.next(state, next)
      turns.push(this.turnOf(state, next, own, after))
      state = after
    }
    const result =
      event === undefined ? { alike: faulty, divergences: [] } : afterEvent(faulty, this.tested, turns)
    const { servers, differences } = compareUnpatched(unpatched, this.tested, turns)
    this.turns.push(...turns.map((turn) => ({ ...turn, divergences: result.divergences, differences })))
    this.checkpoints.push({ state, turns: this.turns.length, faulty: result.alike, unpatched: servers })
    return true
  }

  /** Undoes the latest choice. */
  back(): void {
    this.checkpoints.pop()
    this.taken.pop()
    this.turns.length = this.latest.turns
  }

  /** Whether the server under test may give up at any moment, so that no packet can be expected. */
  get isUncertain(): boolean {
    if (!mayGiveUp(this.serverAt(this.taken.length))) return false
    return !this.network
      .worldSteps(this.latest.state.world, this.views)
      .some(({ action }) => this.isOwn(action as WorldAction, 'give up'))
  }

  /** Packets that the rules refuse after so many choices. */
  refused(choices: number): readonly WrongPacket[] {
    const server = this.serverAt(choices)
    return wrongPackets(server).filter(({ event }) => this.network.step(this.tested, server, event) === null)
  }

  /** The known bugs whose mutants have another state after this prefix, but have behaved correctly so far. */
  hiddenMistakes(choices: number): readonly KnownMistake[] {
    const server = this.serverAt(choices)
    const { faulty } = this.checkpoints[choices]!
    return faulty.filter((each) => each.server !== server).map(({ mistake }) => mistake)
  }

  /** Mistakes that a question would expose after so many choices. */
  mistakesShownBy(
    question: Question,
    choices: number,
    isWanted: (mistake: KnownMistake) => boolean = () => true,
  ): readonly KnownMistake[] {
    const faulty = this.checkpoints[choices]!.faulty.filter(({ mistake }) => isWanted(mistake))
    const server = this.serverAt(choices)
    return exposedBy(question, this.network, this.tested, server, faulty).map(({ mistake }) => mistake)
  }

  stateAfter(choices: number): State {
    return this.checkpoints[choices]!.state
  }

  /** Whether the last choice of this prefix made the server under test take a step. */
  hasTurnAfter(choices: number): boolean {
    return choices > 0 && this.checkpoints[choices]!.turns > this.checkpoints[choices - 1]!.turns
  }

  /** Appends the schedule's ending. If the state doesn't allow it, a crash and restart take its place. */
  end(turn: ScheduleEnding): void {
    const server = this.serverAt(this.taken.length)
    if (turn === 'read' && canBeRead(server)) {
      this.isRead = true
      return
    }
    if (turn === 'loss' && (server.life === 'following' || server.life === 'leading'))
      return this.loseOthers()
    if (turn !== 'loss' && turn !== 'read' && turn !== 'crash' && this.endWithWrongPacket(turn)) return
    for (const act of ['crash', 'start'] as const)
      this.take({ kind: 'world', action: { do: act, server: this.tested + 1 } })
  }

  /** The server under test loses its leader, or its followers. */
  private loseOthers(): void {
    const tested = this.tested + 1
    const { leader } = this.views[this.tested]!
    for (const [at, view] of this.views.entries())
      if (at !== this.tested && (leader === at + 1 || view.leader === tested))
        this.take({ kind: 'world', action: { do: 'crash', server: at + 1 } })
    while (this.serverAt(this.taken.length).life !== 'looking') {
      const next = this.choices().find(
        (choice) =>
          (choice.kind === 'deliver' && choice.to === this.tested) ||
          (choice.kind === 'world' && this.isOwn(choice.action as WorldAction, 'give up')),
      )
      if (next === undefined || !this.go(next)) return
    }
  }

  /** Ends with a packet that the rules refuse: the server under test has to close the connection. */
  private endWithWrongPacket(type: WrongPacketType): boolean {
    const { state } = this.latest
    const before = this.serverIn(state)
    const wrong = this.refused(this.taken.length).find(({ event }) => event.type === type)
    if (wrong === undefined) return false
    const { event, rule } = wrong
    const { from } = event
    const { local } = this.network.step(this.tested, before, this.network.closed(from - 1))!
    this.turns.push({
      describe: () => `server ${from} sends a wrong packet`,
      event,
      world: undefined,
      before,
      after: local,
      sends: [],
      closes: [from],
      rules: [rule],
      choices: this.taken.length,
      divergences: [],
      differences: [],
      isRefused: true,
      servers: state.locals,
      views: this.views,
    })
    return true
  }

  private get latest(): Checkpoint {
    return this.checkpoints.at(-1)!
  }

  private serverAt(choices: number): Server {
    return this.serverIn(this.stateAfter(choices))
  }

  private serverIn({ locals }: State): Server {
    return locals[this.tested]!
  }

  private get views(): readonly View[] {
    return this.viewsOf(this.latest.state)
  }

  private viewsOf({ locals }: State): readonly View[] {
    return locals.map((local, process) => this.network.view(process, local))
  }

  private ownEvent(state: State): Event | undefined {
    return this.network.events(this.tested, this.serverIn(state))[0]
  }

  private turnOf(state: State, action: Action, event: Event, after: State): ScheduleTurn {
    const before = this.serverIn(state)
    const { sends, closes, rules } = this.network.step(this.tested, before, event)!
    return {
      describe: () => this.model.tell(state, action, after).text,
      event,
      world: action.kind === 'world' ? (action.action as WorldAction) : undefined,
      before,
      after: this.serverIn(after),
      sends: sends.map(({ to, message }) => ({ to: to + 1, packet: message })),
      closes: closes.map((process) => process + 1),
      rules,
      choices: this.taken.length,
      divergences: [],
      differences: [],
      servers: state.locals,
      views: this.viewsOf(state),
    }
  }

  /** The event that an action causes at the server under test; undefined if it concerns only other servers. */
  private eventOf(action: Action): Event | undefined {
    const { state } = this.latest
    if (action.kind === 'local') return action.process === this.tested ? action.event : undefined
    if (action.kind === 'deliver') {
      const { from, to, lane } = action
      if (to !== this.tested) return undefined
      const [head = null] = state.channels[lane]![from]![to]!
      // A null in a channel marks the end of the connection.
      return head === null ? this.network.closed(from) : this.network.arrival(from, lane, head)
    }
    if (action.kind === 'lose') return undefined
    const name = canonical(action.action)
    const found = this.network
      .worldSteps(state.world, this.views)
      .find((step) => canonical(step.action) === name)
    return found?.events.find(({ process }) => process === this.tested)?.event
  }

  /** Undefined if the state forbids the action. */
  private nextOf(state: State, action: Action): State | undefined {
    try {
      return this.model.next(state, action)
    } catch (error) {
      if (error instanceof RangeError) return undefined
      throw error
    }
  }

  private isOwn(action: WorldAction, what: WorldAction['do']): boolean {
    return action.do === what && 'server' in action && action.server === this.tested + 1
  }

  private canInject(action: WorldAction): boolean {
    const isOfNetwork = ['cut', 'heal', 'silence', 'hear'].includes(action.do)
    return !isOfNetwork && !this.isOwn(action, 'snapshot') && !this.isOwn(action, 'disk error')
  }
}

/** Whether a serving leader lacks a quorum of up-to-date learners, and so may step down at any time (BROADCAST-62). */
export function mayGiveUp(server: Server): boolean {
  if (server.life !== 'leading' || server.state !== 'broadcast') return false
  const { sid, ensemble, learners } = server.peer
  const upToDate = learners.filter(({ stage }) => stage === 'uptodate').map((learner) => learner.sid)
  return !isQuorum(ensemble, [sid, ...upToDate])
}
