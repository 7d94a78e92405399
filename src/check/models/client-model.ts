/** The model of `zoospec check --model client`: one client with a few requests, and any number of lost connections and sessions. */
import { clientInvariants } from '../../../spec/client/client-invariants.js'
import { clientMachine, type ClientContext } from '../../../spec/client/client-machine.js'
import {
  type ClientStep,
  type ClientWorld,
  firstWorld,
  react,
  serve,
  stepsOf,
  unanswered,
} from '../../../spec/client/client-world.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { isSameValue } from '../../core/machine/same-value.js'
import { Coverage } from '../coverage/coverage.js'
import { coveredMachine } from '../coverage/covered-steps.js'
import { type BoundOptions, type BoundValues, withDefaults } from '../model/model-options.js'
import type { Model } from '../model/model.js'
import { isWithin } from '../../../spec/notation/is-within.js'

export const clientBounds = {
  requests: { default: 3, about: 'requests of the application' },
  'self-expiry': {
    default: true,
    about: 'the client gives up its session after a timeout of silence; in traces only with this flag',
    onlyIfGiven: true,
  },
} satisfies BoundOptions

/** The steps that the liveness goal may rely on. Most others count as faults, and the goal must be reachable without them. */
const progress: readonly ClientStep['kind'][] = ['attempt', 'serve', 'answer', 'report']

export function client(
  bounds: Partial<BoundValues<typeof clientBounds>> = {},
  variant?: Variant,
): Model<ClientWorld, ClientStep> {
  const { requests, 'self-expiry': expiresItself } = withDefaults(clientBounds, bounds)
  const coverage = new Coverage()
  const machine = coveredMachine(clientMachine, variant, coverage)

  /** Applies a step to the "world" (application, network and service), and passes the resulting event to the client's machine. */
  function stepped(before: ClientWorld, step: ClientStep) {
    const { world, event } = serve(before, step)
    const taken = event && machine.step(world.value, world.context, event)
    if (event === null || taken === null) return { world, rules: [] }
    const { value, context, transition } = taken
    const reaction = { value, context, actions: transition.actions }
    return {
      world: react(world, event, reaction, (next) => machine.can(value, context, next)),
      rules: transition.rules,
    }
  }

  function isExplored(world: ClientWorld, step: ClientStep): boolean {
    if (step.kind === 'ask') return world.asked < requests
    if (step.kind === 'time out') return expiresItself
    if (step.kind !== 'cancel' || world.context.waiting.some(({ number }) => number === step.number))
      return true
    // A late cancellation without an effect would only add loops to traces.
    return !isSameValue(stepped(world, step).world, world)
  }

  return {
    name: 'client',
    coverage,
    processes: [],
    initial: () => [{ ...firstWorld, ...machine.initial() }],
    actions: (world) =>
      stepsOf(world, (event) => machine.can(world.value, world.context, event)).filter((step) =>
        isExplored(world, step),
      ),
    next: (world, step) => stepped(world, step).world,
    invariants: clientInvariants,
    mayEnd: ({ value }) => value === 'closed',
    goal: {
      rule: 'CLIENT-66',
      name: 'every request gets an answer',
      holds: ({ value, context }) =>
        value === 'closed' ||
        (isWithin(value, 'connected') && context.waiting.length + context.sent.length === 0),
      isFault: (step, world) =>
        step.kind === 'greet'
          ? step.session !== 'asked'
          : !progress.includes(step.kind) && !(step.kind === 'lose' && isCut(world)),
    },
    tell: (world, step) => ({ text: textOf(world, step), rules: stepped(world, step).rules }),
    show: ({ value, context, writes, living }) => ({
      client: value,
      session: context.session === 0 ? 'none' : context.session === living ? 'exists' : 'has ended',
      waiting: context.waiting.map(nameOf),
      sent: context.sent.map(nameOf),
      outcomes: Object.entries(context.outcomes).map(([number, outcome]) => `${number} ${outcome}`),
      'taken effect': writes.map(String),
    }),
  }
}

/**
 * Whether the server must close the connection, so that its loss is no fault: its session isn't the service's `living` one. That
 * session has ended, or belongs to a read-only server, which closes it on finding a quorum.
 */
const isCut = ({ connection, living }: ClientWorld): boolean =>
  connection !== null && connection.session !== 0 && connection.session !== living

const nameOf = ({ number, isWrite }: ClientContext['sent'][number]): string =>
  `${isWrite ? 'write' : 'read'} ${number}`

function textOf(world: ClientWorld, step: ClientStep): string {
  const { asked, context, connection, late, abandoned, living, writes } = world
  switch (step.kind) {
    case 'ask':
      return `the application asks for ${nameOf({ number: asked + 1, isWrite: step.isWrite })}`
    case 'cancel':
      return `the application cancels request ${step.number}`
    case 'attempt':
      return 'the client connects'
    case 'greet': {
      const behind = writes.length - step.zxid
      const where = behind === 0 ? 'a server' : `a server that is ${behind} behind`
      if (step.zxid < context.zxid) return `${where} closes the connection, since the client has seen more`
      if (step.session === 'read-only') return `${where} without a quorum welcomes the client for reads`
      if (context.session === 0 || context.session === living) return `${where} welcomes the client`
      return step.session === 'asked'
        ? `${where} refuses the ended session`
        : `${where} opens another session in place of the ended one`
    }
    case 'serve': {
      const next = unanswered(world)[connection!.answers.length]
      return next === undefined ? 'the server ends the session' : `the server takes ${nameOf(next)}`
    }
    case 'serve late':
      return `write ${late[0]} takes effect, whose connection is lost`
    case 'serve abandoned':
      return `write ${abandoned[0]} takes effect, whose session the client has given up`
    case 'answer':
      return connection!.answers.length > 0
        ? `the answer to ${nameOf(unanswered(world)[0]!)} arrives`
        : 'the answer to closeSession arrives'
    case 'lose':
      return 'the connection is lost'
    case 'time out':
      return `the client has heard nothing for the whole timeout, and ${context.session === 0 ? 'has no' : 'gives up its'} session`
    case 'resume':
      return 'the client runs again after a pause'
    case 'expire':
      return "the session ends, and the client doesn't know it yet"
    case 'report':
      return 'the application has been told that the session has ended'
    case 'refuse identity':
      return "the server refuses the client's identity"
    case 'close':
      return 'the application closes the client'
  }
}
