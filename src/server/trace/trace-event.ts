/**
 * The trace format: one event a line (NDJSON), what a server did in the spec's words.
 * The server writes it (`--trace FILE`), and the validator in `src/compare` reads it.
 */
import type { ProxiedMessage, ServiceInput } from './client-input.js'
import type { ElectionInput, LeaderInput, LearnerInput } from './member-input.js'

/** The subsystems that write events. `service` events are what clients can see; the others are internal. */
export const traceSubsystems = [
  'service',
  'session',
  'watcher',
  'acl',
  'tree',
  'connection',
  'storage',
  // Only members of an ensemble have these.
  'election',
  'learner',
  'leader',
  // The messages between clients and a server, as a proxy sees them.
  'wire',
] as const

type TraceSubsystem = (typeof traceSubsystems)[number]

/**
 * One line of a trace, whose input is unchecked. In JSON, 64-bit numbers are strings of `0x` and hexadecimal digits (two's complement),
 * bytes are `{"base64": "..."}`; everything else is plain.
 */
export interface TraceLine {
  /** Counts up from 1 within a server's trace. */
  readonly seq: number
  /** Milliseconds since 1970, by the server's clock. */
  readonly time: number
  readonly server: string
  readonly subsystem: TraceSubsystem
  /** Which machine of the subsystem: a session's id, a connection's number, a path. */
  readonly instance: string
  /** The event: its `type` is the event's name in the spec's machine. */
  readonly input: { readonly type: string } & Readonly<Record<string, unknown>>
  /** State before and after, for subsystems whose machine has states. */
  readonly before?: string
  readonly after?: string
  /** The variables that the spec talks about. */
  readonly vars?: Readonly<Record<string, unknown>>
  /** The rule that the server believes it followed. */
  readonly rule?: string
}

/** A subsystem, with one of its inputs. */
export type SubsystemInput =
  | { readonly subsystem: 'service'; readonly input: ServiceInput }
  | { readonly subsystem: 'wire'; readonly input: ProxiedMessage }
  | { readonly subsystem: 'election'; readonly input: ElectionInput }
  | { readonly subsystem: 'learner'; readonly input: LearnerInput }
  | { readonly subsystem: 'leader'; readonly input: LeaderInput }
  // An implementation chooses its own names for these inputs.
  | {
      readonly subsystem: 'session' | 'watcher' | 'acl' | 'tree' | 'connection' | 'storage'
      readonly input: { readonly type: string }
    }

/** A well-formed event, of any subsystem by default. */
export type TraceEvent<Subsystem extends TraceSubsystem = TraceSubsystem> = Omit<
  TraceLine,
  'subsystem' | 'input'
> &
  Extract<SubsystemInput, { readonly subsystem: Subsystem }>

/** Called for each event. Absent without a trace, so that it costs nothing. */
export type Tracer = (
  event: Omit<TraceLine, 'seq' | 'server' | 'subsystem' | 'input'> & SubsystemInput,
) => void
