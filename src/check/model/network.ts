/**
 * The model checker's interface for message-passing systems: processes, FIFO channels between each pair, and a "world". The world
 * is the environment: it injects requests and faults, and holds history variables. A step is a pure function of a process's state
 * and an event, so `spaces/network-space.ts` can memoize it. All values are plain data, as in `model.ts`.
 */
import type { Part } from './in-parts.js'
import type { Coverage } from '../coverage/coverage.js'
import type { Exemption, Invariant, ActionPhase, StepDescription } from './model.js'
import type { ShownPart, ShownState } from './shown.js'

/**
 * The outcome of an event in a process. Its parts apply in this order: the new state, the last packets of connections
 * that it closes, the closes, other packets (so a process can close a connection and send on the next one), and the
 * notes for the world.
 */
export interface Step<Local, Message, Note> {
  readonly local: Local
  readonly sends: readonly {
    readonly to: number
    readonly lane: number
    readonly message: Message
    /** The last packet of a connection that this step closes (lane 0): it arrives before the end, or is lost with it. */
    readonly isLast?: boolean
  }[]
  /** Connections (lane 0) that the process closes. Messages on their way are lost, and the peer is notified. */
  readonly closes: readonly number[]
  /** Facts for the world's history variables, such as a commit. `recordNote` records them. */
  readonly notes: readonly Note[]
  readonly rules: readonly string[]
}

/** What one search counts by itself, to explore many bounds at once (`engine/sweep.ts`). */
export const expenses = ['election', 'write', 'crash'] as const
export type Expense = (typeof expenses)[number]

/**
 * A step of the world. It applies in this order: the world, the channels (crashes, then cuts), the processes, each with
 * an event. If one of these events is not allowed, the step is not.
 */
export interface WorldStep<Event, World> {
  /** Plain data that identifies the step in its state, for traces. */
  readonly action: unknown
  readonly world: World
  readonly events: readonly { readonly process: number; readonly event: Event }[]
  /** Processes that crash: all their channels are emptied, and connected peers are notified (lane 0). */
  readonly crashed: readonly number[]
  /** Pairs whose channels are emptied both ways. Connected processes are notified (lane 0). */
  readonly cut: readonly (readonly [number, number])[]
  readonly isFault: boolean
  /** Whether the step is a repair, or other help from outside. A path to the goal may not need it if the goal `endures`. */
  readonly isRepair?: boolean
  /** Present if the model leaves it to the search to count this step. */
  readonly expense?: Expense
  readonly text: string
  readonly rules: readonly string[]
}

/** A system of at most 30 processes. `View` is what the world sees of a process. */
export interface Network<Local, Event, Message, World, Note, View> {
  readonly name: string
  /** `server 1`, ... */
  readonly processes: readonly string[]
  /** Counts the transitions that the steps take. */
  readonly coverage?: Coverage
  /**
   * The number of channels for each ordered pair. Lane 0 is connections: FIFO, with a notification of their end. Other
   * lanes are FIFO without one.
   */
  readonly lanes: number
  /** A lane without connections: its messages wait while the two processes are cut off, and survive crashes and cuts. */
  readonly mail?: Mail<Message>
  initial(): { readonly locals: readonly Local[]; readonly world: World }
  /** The events that a process can take by itself, as plain data in a fixed order. */
  events(process: number, local: Local): readonly Event[]
  /** Whether one of these events can recur for ever. `spaces/timer-limit.ts` bounds the messages that it causes. */
  isTimer?(event: Event): boolean
  /** The event of a message's arrival. */
  arrival(from: number, lane: number, message: Message): Event
  /** The event of the end of a connection. */
  closed(from: number): Event
  /** Whether a process leaves the messages of a lane in their channel, since it waits for its disk. */
  isBusy?(process: number, local: Local, lane: number): boolean
  /** The rule that is violated if no transition handles a message. */
  readonly refusalRule?: string
  /** The rule that allows losing the last packets of a connection. */
  readonly lossRule?: string
  /** Null if the event is not allowed. An arrival or the end of a connection must be. */
  step(process: number, local: Local, event: Event): Step<Local, Message, Note> | null
  /** The peers to which a process is connected (lane 0). */
  connections(process: number, local: Local): readonly number[]
  view(process: number, local: Local): View
  /**
   * Whether a message can be sent between two processes. `world` is the one before the step; for an event of a world
   * step, the one that it made.
   */
  reaches(world: World, from: number, to: number): boolean
  /** Whether a connection between two processes ends without a notification for the other side. */
  isSilent?(world: World, from: number, to: number): boolean
  /** The steps of the world: client requests, elections that are one step, crashes, restarts, cut links. */
  readonly worldSteps: WorldSteps<Event, World, View>
  /** Describes a model that leaves its expenses to the search. */
  readonly expenses?: {
    /** The elections that the model has on top of its bound. */
    readonly extraElections: number
    /** The world as the goal sees it once no election or write is left. */
    spent<Known extends object>(world: Known): Known
  }
  /** The world after a note. */
  recordNote(world: World, process: number, note: Note): World
  readonly invariants: NetworkInvariants<Local, World, View>
  /** Rules that the variant replaces: their invariants are skipped. */
  readonly replaced?: readonly string[]
  /** Bounded liveness: from every reachable state, a path without faults leads to a state in which the goal holds. */
  readonly goal?: {
    readonly rule: string
    readonly name: string
    holds(world: World, views: readonly View[]): boolean
    /** Whether the goal must be reachable without repairs from here. */
    endures?(world: World, views: readonly View[]): boolean
    /** A goal about whole states, which replaces `holds`, and the states from which it must be reachable. */
    readonly ofAll?: {
      holds(state: { readonly locals: readonly Local[]; readonly world: World }): boolean
      from(state: { readonly locals: readonly Local[]; readonly world: World }): boolean
    }
    /** What is missing, in words, for a state that can't reach the goal. */
    lacks?(world: World, views: readonly View[]): string
    /** Why the bounds may prevent the goal; null if they don't. */
    excuse?(world: World, views: readonly View[]): Exemption | null
    /** See `Goal.isFailover`. */
    isFailover?(world: World, views: readonly View[]): boolean
    /** Whether the goal holds and all requests that the bounds allow were served. Some state must be like that. */
    isDone?(world: World, views: readonly View[]): boolean
  }
  /** Whether a state may have no next step. Otherwise it is a deadlock. */
  mayEnd?(world: World, views: readonly View[]): boolean
  /** For symmetry: renames the processes. `to[p]` is the new index of p. Only for interchangeable processes. */
  readonly symmetry?: {
    permutations(): readonly (readonly number[])[]
    local(local: Local, to: readonly number[]): Local
    message(message: Message, to: readonly number[]): Message
    world(world: World, to: readonly number[]): World
  }
  tell(process: number, before: Local, event: Event, step: Step<Local, Message, Note>): StepDescription
  tellMessage(message: Message): string
  show(process: number, local: Local): ShownPart
  /** The variables of the world, by name. */
  showWorld(world: World): ShownState
  /** The names of all events that processes take by themselves and of all steps of the world (see {@link Vocabulary}). */
  readonly stages?: Readonly<Record<string, ActionPhase>>
  /** The result of the first steps, in a few words. */
  describeOpening?(locals: readonly Local[], world: World): string
}

/**
 * Parts of the steps that read only some of the state are computed less often. A plain function is one part that reads
 * everything.
 */
export interface WorldSteps<Event, World, View> {
  (world: World, views: readonly View[]): readonly WorldStep<Event, World>[]
  readonly parts?: readonly Part<World, View, WorldStep<Event, World>>[]
}

/** A lane with its own rule for dropping messages. */
export interface Mail<Message> {
  readonly lane: number
  /** The content of a channel after one more message, oldest first. */
  queue(waiting: readonly Message[], newest: Message): readonly Message[]
}

/** Invariants by what they read, so that each is checked once for each combination of values. */
export interface NetworkInvariants<Local, World, View> {
  /** They read only the world. */
  readonly world: readonly Invariant<World>[]
  /** They read one process. */
  readonly each: readonly Invariant<{ readonly process: number; readonly local: Local }>[]
  /** They read a pair of processes, a < b. */
  readonly pair: readonly Invariant<{
    readonly a: number
    readonly b: number
    readonly first: Local
    readonly second: Local
  }>[]
  /** They read one process and the world. */
  readonly known: readonly Invariant<{
    readonly process: number
    readonly local: Local
    readonly world: World
  }>[]
  /** They read the world, and what it sees of all processes. */
  readonly views: readonly Invariant<{ readonly views: readonly View[]; readonly world: World }>[]
  /** They read all processes and the world. They are checked in each state, so keep them few. */
  readonly all: readonly Invariant<{ readonly locals: readonly Local[]; readonly world: World }>[]
}

/** A whole state of a network, for traces, scenarios and replay. */
export interface NetworkState<Local, Message, World> {
  readonly locals: readonly Local[]
  readonly world: World
  /** `channels[lane][from][to]`, oldest first; null is the end of the connection. */
  readonly channels: readonly (readonly (readonly (readonly (Message | null)[])[])[])[]
}

/** An action of a network: plain data. */
export type NetworkAction<Event> =
  | { readonly kind: 'deliver'; readonly from: number; readonly to: number; readonly lane: number }
  /** The messages before the end of a connection are lost. */
  | { readonly kind: 'lose'; readonly from: number; readonly to: number }
  | { readonly kind: 'local'; readonly process: number; readonly event: Event }
  | { readonly kind: 'world'; readonly action: unknown }
