/** Counts the transitions and rules of the spec's machines that a run exercises. */
import type { AnyStateMachine, AnyStateNode } from 'xstate'
import { followerMachine } from '../../../spec/broadcast/follower-machine.js'
import { leaderMachine } from '../../../spec/broadcast/leader-machine.js'
import { electionMachine } from '../../../spec/election/election-machine.js'
import { rulesOf } from '../../core/machine/structure.js'
import type { ServiceMachine } from '../../../spec/service/service-machine.js'
import type { Step } from '../../../spec/service/abstract-service.js'

/** The machines of an ensemble member. Their transitions are distinguished by event and rule. */
const machines = { election: electionMachine, learner: followerMachine, leader: leaderMachine }
export type MemberSubsystem = keyof typeof machines

/** Counts transitions and rules. */
export class Coverage {
  /** How often each transition was taken: the service's as `event:action:rule`, a member's as `subsystem event:rule`. */
  readonly transitions = new Map<string, number>()
  /** How often each rule decided. */
  readonly rules = new Map<string, number>()
  /** How often the server did something for a reason that its trace can't confirm. */
  readonly unchecked = new Map<string, number>()

  recordUnchecked(what: string): void {
    count(this.unchecked, what)
  }

  record(step: Step): void {
    if (!step.ok) return
    count(this.transitions, step.transition)
    for (const rule of step.rules) count(this.rules, rule)
  }

  /** A step of a member's machine. `led`: the rules of the `always` transitions that it led to. */
  recordTurn(
    subsystem: MemberSubsystem,
    event: string,
    rules: readonly string[],
    led: readonly string[] = [],
  ): void {
    count(this.transitions, `${subsystem} ${event}:${rules[0] ?? ''}`)
    for (const rule of led) count(this.transitions, `${subsystem} always:${rule}`)
    for (const rule of [...rules, ...led]) count(this.rules, rule)
  }

  /** Adds another run's counts. */
  add(other: Coverage): void {
    for (const [name, times] of other.transitions) count(this.transitions, name, times)
    for (const [rule, times] of other.rules) count(this.rules, rule, times)
    for (const [what, times] of other.unchecked) count(this.unchecked, what, times)
  }

  /** A summary in a few lines, with everything that was not reached. */
  summary(machine: ServiceMachine): string {
    const members = Object.keys(machines).filter((name) =>
      [...this.transitions.keys()].some((taken) => taken.startsWith(`${name} `)),
    )
    const every = [...transitionsOf(machine), ...members.flatMap((name) => turnsOf(name as MemberSubsystem))]
    const missed = every.filter((name) => !this.transitions.has(name))
    const steps = [...this.transitions.values()].reduce((sum, times) => sum + times, 0)
    const lines = [
      `${every.length - missed.length} of ${every.length} transitions, ${this.rules.size} rules, ${steps} steps`,
      ...missed.map((name) => `  not reached: ${name}`),
    ]
    return lines.join('\n')
  }
}

/** Every transition of a member's machine, as a turn names it. */
export function turnsOf(subsystem: MemberSubsystem): readonly string[] {
  const names = new Set<string>()
  const visit = (node: AnyStateNode): void => {
    const taken = [...node.transitions.entries(), ['always', node.always ?? []] as const]
    for (const [event, transitions] of taken)
      for (const { meta } of transitions) {
        const [rule = ''] = rulesOf(meta)
        names.add(`${subsystem} ${String(event)}:${rule}`)
      }
    for (const child of Object.values(node.states)) visit(child)
  }
  visit((machines[subsystem] as AnyStateMachine).root)
  return [...names]
}

/** Every transition of the machine, as a step names it. */
export function transitionsOf(machine: ServiceMachine): readonly string[] {
  const names: string[] = []
  for (const region of Object.values(machine.root.states)) {
    for (const state of Object.values(region.states)) {
      for (const [event, taken] of state.transitions) {
        for (const { actions, meta } of taken) {
          const action = actions[0] as string | { type?: string } | undefined
          const name = typeof action === 'string' ? action : (action?.type ?? '')
          names.push(`${event}:${name}:${(meta as { rule: string } | undefined)?.rule ?? ''}`)
        }
      }
    }
  }
  return names
}

function count(counts: Map<string, number>, name: string, times = 1): void {
  counts.set(name, (counts.get(name) ?? 0) + times)
}
