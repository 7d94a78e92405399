/**
 * A state-space reduction for models of membership changes: after each step, servers run their "prompt" steps to completion, so
 * these aren't interleaved. The class does it on encoded states, and `withPromptSteps` on plain ones. Tests compare the two.
 */
import type { Packet } from '../../../../spec/broadcast/broadcast-types.js'
import type { Event, Server } from '../../../../spec/ensemble/ensemble-server.js'
import { isServing } from '../../../../spec/ensemble/ensemble-invariants.js'
import { isTimer } from '../../../../spec/ensemble/timers.js'
import type { AnyModel, SuccessorCallback } from '../../model/space.js'
import { empty, mark } from '../../spaces/channels.js'
import { slotOf } from '../../spaces/network-decode.js'
import { NetworkSpace } from '../../spaces/network-space.js'
import { refusal } from '../../spaces/network-tables.js'
import type { AnyNetwork } from '../../spaces/network-values.js'
import { Column, PairTable } from '../../values/int-tables.js'
import type { Model, ToldMessage } from '../../model/model.js'
import type { NetworkAction, NetworkState } from '../../model/network.js'
import { networkModel } from '../../spaces/network-model.js'

export class ProcedureNetworkSpace extends NetworkSpace {
  override readonly reductions: readonly string[] = [
    ...(this.symmetry === null ? [] : ['symmetry']),
    'prompt steps',
  ]
  private readonly ownPromptSteps = new Column()
  private readonly promptTokens = new PairTable()

  protected override describing(network: AnyNetwork): AnyModel {
    return withPromptSteps(network)
  }

  protected override send(emit: SuccessorCallback): void {
    while (this.actsPromptly() || this.deliversPromptly());
    super.send(emit)
  }

  private actsPromptly(): boolean {
    for (let process = 0; process < this.n; process++) {
      const step = this.ownPromptStep(this.next[process]! * this.n + process)
      if (step === refusal) continue
      this.take(process, step)
      return true
    }
    return false
  }

  /** A process's first prompt step that needs no message, or {@link refusal}. `key` is `state id * n + process`. */
  private ownPromptStep(key: number): number {
    const known = this.ownPromptSteps.get(key)
    if (known !== -1) return known
    const { ownSteps, events, locals } = this.tables
    const server = locals.value(Math.floor(key / this.n)) as Server
    // The memo entry is a count, then `event, step, kind` for each step.
    const first = this.tables.ownStepsOf(key)
    const last = first + 1 + ownSteps.words[first]! * 3
    let at = first + 1
    while (at < last && !isPromptEvent(server, events.value(ownSteps.words[at]!) as Event)) at += 3
    const step = at < last ? ownSteps.words[at + 1]! : refusal
    this.ownPromptSteps.set(key, step)
    return step
  }

  private deliversPromptly(): boolean {
    for (let from = 0; from < this.n; from++)
      for (let to = 0; to < this.n; to++) if (this.delivers(from, to)) return true
    return false
  }

  private delivers(from: number, to: number): boolean {
    const { tables, n } = this
    const slot = slotOf(n, 0, from, to)
    const content = this.next[slot]!
    if (content === empty) return false
    const key = this.next[to]! * n + to
    const head = tables.channels.head(content)
    if (tables.isBusy(key, 0) || !this.isPrompt(this.next[to]!, head)) return false
    const step = tables.arrival(key, from, 0, head)
    // No transition handles the message. It stays queued, and is reported when the state is expanded.
    if (step === refusal) return false
    this.put(slot, tables.channels.tail(content))
    this.take(to, step)
    return true
  }

  /** Whether a server in state `local` handles a token at once. A token is a message's id plus 1, or `mark` for a close. */
  private isPrompt(local: number, token: number): boolean {
    const known = this.promptTokens.get(local, token)
    if (known !== -1) return known === 1
    const { locals, messages } = this.tables
    const packet = token === mark ? null : (messages.value(token - 1) as Packet)
    const isPrompt = isPromptPacket(locals.value(local) as Server, packet)
    this.promptTokens.add(local, token, isPrompt ? 1 : 0)
    return isPrompt
  }
}

// Only the steps that a slow server can delay are interleaved. These are a follower that takes a proposal or finds its
// leader gone, a leader that writes to its log, a timer, and every step of the world. All else, such as a whole synchronization, is prompt.

type State = NetworkState<Server, Packet, unknown>
type Action = NetworkAction<Event>

/** Whether a server takes an event by itself at once. */
const isPromptEvent = (server: Server, event: Event): boolean =>
  !isTimer(event) && (event.type !== 'LOG' || server.life !== 'leading')

/** Whether a server takes a packet at once; null is the end of a connection. */
function isPromptPacket(server: Server, packet: Packet | null): boolean {
  if (!isServing(server)) return true
  return packet === null ? server.life === 'leading' : packet.type !== 'PROPOSAL'
}

/** The same reduction as an unencoded model, which describes steps. */
export function withPromptSteps(network: AnyNetwork): Model<State, Action> {
  // One step here tries many of the machines' steps, so its transitions can't be observed.
  const plain = { ...networkModel(network), coverage: undefined } as unknown as Model<State, Action>

  function isPrompt({ locals, channels }: State, action: Action): boolean {
    if (action.kind === 'local') return isPromptEvent(locals[action.process]!, action.event)
    if (action.kind !== 'deliver') return false
    const { from, to, lane } = action
    return isPromptPacket(locals[to]!, channels[lane]![from]![to]![0]!)
  }

  const nextPrompt = (state: State): Action | undefined =>
    plain.actions(state).find((action) => isPrompt(state, action))

  /** Runs an action and all prompt steps after it. Returns these steps and the final state. */
  function stepsFrom(state: State, action: Action) {
    const steps = []
    let at = state
    for (let next: Action | undefined = action; next !== undefined; next = nextPrompt(at)) {
      const before = at
      at = plain.next(before, next)
      steps.push({ before, action: next, after: at })
    }
    return { steps, end: at }
  }

  return {
    ...plain,
    next: (state, action) => stepsFrom(state, action).end,
    tell(state, action) {
      const descriptions = stepsFrom(state, action).steps.map((step) =>
        plain.tell(step.before, step.action, step.after),
      )
      return {
        ...descriptions[0]!,
        messages: withoutPrompt(descriptions.flatMap(({ messages = [] }) => messages)),
      }
    },
  }
}

/** Omits the messages that are both sent and received within the combined step. */
function withoutPrompt(messages: readonly ToldMessage[]): readonly ToldMessage[] {
  const left: ToldMessage[] = []
  for (const message of messages) {
    const { from, to, as } = message
    const sent = left.findIndex((each) => each.as === 'sent' && each.from === from && each.to === to)
    if (as === 'taken' && sent !== -1) left.splice(sent, 1)
    else left.push(message)
  }
  return left
}
