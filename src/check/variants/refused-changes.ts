/** Rejects a user's change of a machine if the checker's models can't run it, and names the alternative. `variant-file.ts` calls it. */
import type { AnyStateMachine, AnyStateNode } from 'xstate'
import { otherFields } from '../../../spec/notation/added-fields.js'
import { addedToService } from '../../../spec/service/added-to-service.js'
import type { Service } from '../../../spec/service/service-state.js'
import { compilePure, firstContext } from '../../core/machine/compile-pure.js'
import { withOneState } from '../../core/machine/compile-steady.js'
import { isSameValue } from '../../core/machine/same-value.js'
import { CompileError, leavesOf } from '../../core/machine/structure.js'
import { refuseActorFeatures } from '../../core/machine/vocabulary.js'
import { makesRequests, misplacedRequest } from '../models/recipes/misplaced-requests.js'
import { findIgnoredKeys, formatIgnoredKey } from './ignored-keys.js'

/** The states of a server (ENSEMBLE-20 to 31). The models elect, connect, crash and start servers by them. */
const states = ['down', 'looking', 'following', 'leading']

/** Why the models can't run a changed machine, or null. @param made the changed machine @param machine the spec's original */
export function refusalOf(made: AnyStateMachine, machine = made): string | null {
  return (
    misplacedPart(made, machine) ??
    unsupportedPart(made, machine) ??
    misspelledKey(made) ??
    changedStart(made, machine)
  )
}

/** xstate silently ignores a misspelled key, so the checker would verify a change that the user didn't mean. */
function misspelledKey({ root }: AnyStateMachine): string | null {
  const key = findIgnoredKeys(root).find(({ meant }) => meant !== undefined)
  return key === undefined ? null : `machine ${formatIgnoredKey(key)}`
}

/** xstate itself steps a machine that has parallel states in the spec; all others are compiled. */
function unsupportedPart(made: AnyStateMachine, machine: AnyStateMachine): string | null {
  try {
    const compiled = firstStates(machine.root).some(({ type }) => type === 'parallel')
      ? withOneState(made)
      : made
    if (compiled === null) leavesOf(made.root, refuseActorFeatures)
    else compilePure(compiled)
    return null
  } catch (error) {
    if (error instanceof CompileError) return `machine ${error.message}`
    throw error
  }
}

/** The models build these machines' initial states themselves. Each value is the advice for a user who changes that state. */
const startedByModels: Readonly<Record<string, string>> = {
  server: 'change the transitions on START and ELECTED, or the context of follower or leader',
  restoration: 'change the transitions on LEADS',
  service: 'change its transitions',
  watcher: 'change its transitions',
  watches: 'change its transitions',
}

function changedStart(made: AnyStateMachine, machine: AnyStateMachine): string | null {
  const advice = startedByModels[made.id]
  if (advice === undefined) return null
  const [now, before] = [firstStates(made.root), firstStates(machine.root)]
  // An entry action is refused only if it would never run. A server's first state, `down`, is entered again by a crash.
  const entered = made.id === 'server' ? [made.root] : now
  // These machines enter their first states again when a watch fires.
  const isOfWatches = made.id === 'watcher' || made.id === 'watches'
  const once = isOfWatches ? entered.filter(({ type }) => type !== 'atomic') : entered
  const changes = {
    context: !isOfWatches && !isSameValue(contextOf(made), contextOf(machine)),
    initial: before.some(({ id }) => !now.some((node) => node.id === id)),
    entry: once.some(({ entry }) => entry.length > 0),
  }
  const [key] = Object.entries(changes).find(([, isChanged]) => isChanged) ?? []
  return key === undefined
    ? null
    : `machine ${made.id}: its model makes the first state, so \`${key}\` would have no effect there; ${advice} instead`
}

/** The models of the service take the first values of a variant's variables from the machine, and make all others. */
function contextOf(machine: AnyStateMachine): unknown {
  if (machine.id !== 'service') return machine.config.context
  const service = firstContext(machine, undefined) as Service
  return otherFields(service, Object.keys(addedToService(service)))
}

/** The states that a machine enters at its start. */
function firstStates(node: AnyStateNode): readonly AnyStateNode[] {
  const inner = Object.values<AnyStateNode>(node.states)
  const { initial } = node.config
  const first = typeof initial === 'object' ? initial.target : initial
  return [node, ...inner.filter(({ key }) => node.type === 'parallel' || key === first).flatMap(firstStates)]
}

function misplacedPart(made: AnyStateMachine, machine: AnyStateMachine): string | null {
  const { id, root } = made
  if (makesRequests(machine.root)) {
    const misplaced = misplacedRequest(root)
    return misplaced === null ? null : `machine ${id}: ${misplaced}`
  }
  if (makesRequests(root))
    return `machine ${id}: a state has a request, meta: asks(…), which only recipes make; use an action instead`
  if (id !== 'server') return null
  const names = Object.keys(root.states)
  const added = names.find((name) => !states.includes(name))
  if (added !== undefined)
    return (
      `machine server: the state ${added} can't be added; the states are ${states.join(', ')}. ` +
      'Add it to the machine follower or leader instead'
    )
  const inner = names.find((name) => Object.keys(root.states[name]!.states).length > 0)
  return inner === undefined
    ? null
    : `machine server: the state ${inner} can't have inner states. Add them to the machine follower or leader instead`
}
