/** Validates a server's trace in the browser, and stores the spec's rules and state for each event, so that the viewer can jump to any. */
import { service } from '../../../spec/service/standard-service.js'
import type { Service } from '../../../spec/service/service-state.js'
import type { Step } from '../../../spec/service/abstract-service.js'
import type { Rejection } from '../../compare/traces/rejection.js'
import { Coverage, type MemberSubsystem } from '../../compare/traces/rule-coverage.js'
import { TraceValidator } from '../../compare/traces/validate-trace.js'
import { TraceFormatError } from '../../server/trace/trace-codec.js'
import type { RecordedEvent } from '../animation/opened/client-trace-animation.js'
import { animated, Highlights } from '../animation/opened/highlights.js'
import { describeMember, isOfMember } from '../animation/opened/member-event.js'

/** The part of the spec's state that is shown. Trees are large, and each write makes a new one, so only their size is kept. */
export interface ClientsState extends Pick<Service, 'zxid' | 'now' | 'sessions' | 'connections'> {
  readonly znodes: number
}

export interface ServerState {
  /** Absent if the trace doesn't record the server's clients. */
  readonly clients?: ClientsState
  /** What a member of an ensemble has recorded of itself, by the names of the fields. */
  readonly member?: Readonly<Record<string, string>>
}

interface PlayedEvent extends RecordedEvent {
  readonly state: ServerState
  /** After the same server's previous event; undefined for its first one. */
  readonly before: ServerState | undefined
}

export interface PlayedTrace {
  readonly events: readonly PlayedEvent[]
  readonly rejection: Rejection | undefined
  /** Why it could not be read completely; null if it was. */
  readonly unread: string | null
}

/** More events need too much memory for a page. */
const maxEvents = 50_000

export function playTrace(text: string): PlayedTrace {
  const taken = new TakenRules()
  const validator = new TraceValidator(service, taken)
  const events: PlayedEvent[] = []
  const highlights = new Highlights()
  const latest = new Map<string, ServerState>()
  try {
    for (const line of text.split('\n')) {
      if (events.length === maxEvents)
        return { events, rejection: undefined, unread: `only the first ${maxEvents} events are shown` }
      const read = validator.read(line)
      if (read === null) continue
      const { event, rejection } = read
      const { zxid, now, sessions, connections, tree } = validator.stateOf(event.server)
      const before = latest.get(event.server)
      const state = isOfMember(event)
        ? { ...before, member: describeMember(event, before?.member) }
        : { ...before, clients: { zxid, now, sessions, connections, znodes: tree.size } }
      const isHighlight = highlights.isNear(event)
      events.push({
        isHighlight,
        event,
        rules: taken.take(),
        state,
        before,
        tree: events.length < animated || isHighlight ? tree : undefined,
      })
      latest.set(event.server, state)
      if (rejection !== undefined) return { events, rejection, unread: null }
    }
  } catch (error) {
    if (!(error instanceof TraceFormatError)) throw error
    return { events, rejection: undefined, unread: error.message }
  }
  return { events, rejection: validator.end(), unread: null }
}

/** Collects the rules of the steps since the last `take`. */
class TakenRules extends Coverage {
  private last = new Set<string>()

  override record(step: Step): void {
    if (step.ok) for (const rule of step.rules) this.last.add(rule)
  }

  override recordTurn(
    _: MemberSubsystem,
    __: string,
    rules: readonly string[],
    led: readonly string[] = [],
  ): void {
    for (const rule of [...rules, ...led]) this.last.add(rule)
  }

  take(): readonly string[] {
    const taken = [...this.last]
    this.last = new Set()
    return taken
  }
}
