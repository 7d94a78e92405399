/** Trace validation of leader election: replays a server's events on the spec's machine, and compares state, vote, round and messages. */
import { isSameValue } from '../../core/machine/same-value.js'
import { electionMachine } from '../../../spec/election/election-machine.js'
import { isLooking } from '../../../spec/election/process-state.js'
import { type ElectionState, stopped } from '../../../spec/election/step-election.js'
import type { ElectionEvent, On, Send, Server } from '../../../spec/election/election-types.js'
import { serverOf } from '../../../spec/election/vote.js'
import type { TraceEvent } from '../../server/trace/trace-event.js'
import { compiledElection } from './compiled-election.js'
import { ElectionDeadlines } from './deadlines/election-deadlines.js'
import type { EnsembleInput } from '../../server/trace/member-input.js'
import { quorumsIn } from './ensemble-input.js'
import { formatValue } from './format-event.js'
import type { Rejection } from './rejection.js'
import type { Coverage } from './rule-coverage.js'

/** The default rule of a violation. */
const defaultRule = 'ELECTION-15'
const stepElection = compiledElection(electionMachine)

export class ElectionValidator {
  private spec: ElectionState | undefined
  private deadlines: ElectionDeadlines | undefined
  /** RECONFIGURED during a search. A trace has its history and its effects in the START that follows. */
  private restart: On<'RECONFIGURED'> | undefined

  constructor(private readonly coverage?: Coverage) {}

  /** The peer epoch of the vote on which the server has settled. */
  get peerEpoch(): number | undefined {
    const { spec } = this
    return spec === undefined || isLooking(spec) ? undefined : spec.context.vote?.peerEpoch
  }

  /** Checks that no timeout is missing before an event of any subsystem. */
  checkTimers(event: TraceEvent): Rejection | undefined {
    const { spec, deadlines } = this
    // The first event of a process follows a crash.
    if (spec === undefined || event.seq === 1) return undefined
    const omitted = deadlines?.findOmitted(event, spec.value)
    if (omitted === undefined) return undefined
    const { type, rule, at } = omitted
    return reject(event, rule, `${type} was due ${Math.round(event.time - at)} ms ago`, [`${type} in time`])
  }

  accept(event: TraceEvent<'election'>): Rejection | undefined {
    const { input } = event
    if (input.type === 'ENSEMBLE') {
      this.spec = stopped(serverIn(input))
      this.deadlines = new ElectionDeadlines(input.intervals, this.coverage)
      this.restart = undefined
      return undefined
    }
    const { spec } = this
    if (spec === undefined) return reject(event, defaultRule, 'the trace has no ENSEMBLE event')
    if (input.type === 'RECONFIGURED') {
      const change = { type: 'RECONFIGURED', ensemble: serverIn(input).ensemble } as const
      if (isLooking(spec)) this.restart = change
      else this.spec = stepElection(spec, change)!
      return undefined
    }
    const { restart } = this
    this.restart = undefined
    if (restart !== undefined && input.type !== 'START')
      return reject(event, 'ELECTION-77', `${input.type} comes before a round with the new members`, [
        'START',
      ])
    const taken = upgradeEvent({ ...(plain(input) as object), ...restart } as ElectionEvent, spec)
    const step = stepElection(spec, taken)
    if (step === null)
      return reject(
        event,
        defaultRule,
        `${input.type} is not allowed in state ${spec.value}`,
        allowedIn(spec.value),
      )
    this.coverage?.recordTurn(
      'election',
      restart ? 'RECONFIGURED' : input.type,
      step.rules.slice(0, 1),
      step.rules.slice(1),
    )
    this.spec = { value: step.value, context: step.context }
    this.deadlines?.turn(event, taken, step)
    const rule = step.rules.at(-1) ?? defaultRule
    const found = { state: event.after, ...event.vars }
    const { vote, round } = step.context
    const due = { state: step.value, vote, round, sent: step.sends.map(sendOf) }
    for (const part of ['state', 'vote', 'round', 'sent'] as const) {
      const [is, expected] = [plain(found[part as keyof typeof found]), due[part]]
      if (isSameValue(is, expected)) continue
      return reject(event, rule, `${part} ${formatValue(is)} after ${input.type} in ${spec.value}`, [
        `${part} ${formatValue(expected)}`,
      ])
    }
    return undefined
  }
}

function serverIn({ member, next, previous, ...active }: EnsembleInput): Server {
  const lists = next === undefined ? [active] : [active, next]
  return serverOf(member, {
    quorums: lists.map(quorumsIn),
    observers: lists.flatMap(({ observers }) => observers),
    ...(previous && { previous: previous.map(quorumsIn) }),
  })
}

/** A trace of 0.5.0 marks a formerly standalone server instead of the candidates that it refuses: all with another zxid. */
function upgradeEvent(event: ElectionEvent, { context: { own } }: ElectionState): ElectionEvent {
  const isRefused =
    event.type === 'NOTIFICATION' && String(own.origin) === 'standalone' && event.vote.zxid !== own.zxid
  return isRefused ? { ...event, candidate: 'lacksCommitted' } : event
}

/** Converts the trace's bigints to the numbers that the spec uses. */
function plain(value: unknown): unknown {
  if (typeof value === 'bigint') return Number(value)
  if (Array.isArray(value)) return value.map(plain)
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, plain(inner)]))
}

const sendOf = ({ to, notification: { state, vote, round } }: Send) => ({ to, state, vote, round })

function allowedIn(value: string): readonly string[] {
  const path = value.split('.')
  let node = electionMachine.root
  const events = new Set<string>()
  for (const key of ['', ...path]) {
    if (key !== '') node = node.states[key] as typeof node
    for (const type of node.transitions.keys()) events.add(String(type))
  }
  return [...events]
}

function reject(event: TraceEvent, rule: string, why: string, allowed: readonly string[] = []): Rejection {
  return { event, rule, why: `election of server ${event.instance}: ${why}`, allowed }
}
