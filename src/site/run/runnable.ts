/** The configuration that makes a state diagram interactive: initial states ("situations"), candidate events ("offers"), goals and texts. */
import { type AnyEventObject, type AnyMachineSnapshot, type AnyStateMachine, initialTransition } from 'xstate'
import type { ChartTransition } from '../../diagram/chart.js'

/** The state of each machine, and of the world around them: a clock, or packets under way. */
export interface RunState<World = unknown> {
  readonly snapshots: readonly AnyMachineSnapshot[]
  readonly world: World
}

export interface Situation<World = unknown> {
  readonly text: string
  start(): RunState<World>
  /** The run takes the first possible move until this holds, and begins there. */
  isReady?(state: RunState<World>): boolean
}

/** Overrides the texts of a step, where its arrow's general label and rules don't fit the event's values. */
export interface Explanation {
  /** The rule or clause that decides; by default the first one of the event's arrow. */
  readonly rule?: string | undefined
  /** Replaces the arrow's phrase, which is false of this step. A click on the arrow doesn't offer the step then. */
  readonly outcome?: string | undefined
  /** Sentences about its effects. */
  readonly notes?: readonly string[]
}

/** An event that the reader may send. The machine decides whether it is accepted. */
export interface Offer<World = unknown, Event = AnyEventObject> extends Explanation {
  readonly event: Event
  /** Another event of the same step, which the machine gets first. */
  readonly earlier?: Event
  /** By default the phrase of its transition. An event without any words is not offered. */
  readonly text?: string
  /** The key of its button in `RunnableDiagram.choices`; by default its text. */
  readonly choice?: string
  /** Whether only a click on its first arrow offers it. The labels of the arrows that follow wouldn't suggest this event. */
  readonly isDetour?: boolean
  /** The index of the machine that gets it; by default the first. */
  readonly to?: number
  /** The world afterwards, if it changes. */
  readonly world?: World
  /** A sentence with the reason why it can't happen now. */
  readonly obstacle?: string | false
  /** Allows the event even if the machine takes no transition, and names the rule to show then. */
  readonly worldRule?: string
  /** Allows the step after the machine has ended: a new machine gets the event, or a click on these arrows offers it. */
  readonly afterEnd?: 'restart' | readonly Arrow[]
  /** Whether it delivers the oldest packet in transit to the machine. */
  readonly isPacket?: boolean
}

/** A transition, with its mark on the full diagram. */
export interface Arrow extends ChartTransition {
  readonly id: string
  readonly clauses: readonly string[]
}

/** An offer that is enabled, with its computed result. */
export interface Move<World = unknown> extends Explanation {
  /** Its name in an address: `RENEW-2`. */
  readonly name: string
  readonly text: string
  readonly offer: Offer<World>
  /** The transitions taken: the event's own, then the eventless ones that follow. */
  readonly taken: readonly Arrow[]
  readonly before: RunState<World>
  readonly after: RunState<World>
}

export interface Goal<World = unknown> {
  readonly text: string
  /** A situation from which it can be reached; by default the first. */
  readonly situation?: string
  isReachedBy(move: Move<World>): boolean
  /** Spares the search the states from which no path leads to the goal. */
  isOutOfReach?(state: RunState): boolean
}

export interface RunnableDiagram<World = unknown> {
  readonly machines: readonly AnyStateMachine[]
  /** The page of its rules. */
  readonly subsystem: string
  /** Something to try first. */
  readonly hint: string
  /** By their names in addresses. The first is the default. */
  readonly situations: Readonly<Record<string, Situation<World>>>
  readonly goals: readonly Goal<World>[]
  /** The fixed buttons: the normal path first, then important failures. Each sends its first enabled offer. */
  readonly choices: readonly string[]
  /** For each guard, a statement that is true when the guard holds. */
  readonly conditions: Readonly<Record<string, string>>
  /** The candidate events. URLs identify an offer by its position among those of its type, so add new ones last. */
  offers(state: RunState<World>): readonly Offer<World>[]
  variables?(state: RunState<World>): Readonly<Record<string, string>>
  /** A sentence about an action, if the client notices it. */
  effect?(action: string, event: AnyEventObject): string | undefined
  /** The part of a move's explanation that depends on its result. */
  explain?(move: Move<World>): Explanation
  /** Moves what the machines have sent into the world. */
  route?(state: RunState<World>): RunState<World>
  /** The packets on their way to each machine, oldest first. */
  packets?(state: RunState<World>): readonly (readonly string[])[]
}

export const firstSnapshot = (machine: AnyStateMachine, input?: unknown): AnyMachineSnapshot =>
  initialTransition(machine, input)[0] as AnyMachineSnapshot

/** The situation of one machine at its start. */
export const situation = <World>(
  text: string,
  machine: AnyStateMachine,
  input: unknown,
  world: World,
): Situation<World> => ({
  text,
  start: () => ({ snapshots: [firstSnapshot(machine, input)], world }),
})

/** The goal of taking a transition with these properties. */
export const goal = (
  text: string,
  wanted: Partial<Pick<Arrow, 'source' | 'target' | 'event' | 'guard'>>,
): Goal => ({
  text,
  isReachedBy: ({ taken }) =>
    taken.some((arrow) =>
      Object.entries(wanted).every(([key, value]) => arrow[key as keyof Arrow] === value),
    ),
})
