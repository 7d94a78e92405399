/** Implements the tree's `evaluate` with a user's variant of the machine `tree`: its guards decide, and its actions may rewrite the request. */
import { findRefusal } from '../../../../spec/tree/check-order.js'
import type { Case } from '../../../../spec/tree/checks.js'
import { multiBy } from '../../../../spec/tree/multi.js'
import { multiReadBy } from '../../../../spec/tree/reads.js'
import { treeMachine } from '../../../../spec/tree/tree-machine.js'
import { evaluateBy } from '../../../../spec/tree/tree-model.js'
import type { Evaluate, Evaluation } from '../../../../spec/tree/tree-types.js'
import type { Operation } from '../../../../spec/variants/step-invariants.js'
import type { Variant } from '../../../../spec/variants/variant.js'
import { ErrorCode } from '../../../../spec/vocabulary/index.js'
import { MachineFailure } from '../../coverage/pure-steps.js'
import { formatRequest, formatRequestOn } from '../tree/format-tree.js'
import { type Evaluators, treeDifferences } from '../tree/tree-differences.js'
import { accessByMachines } from './varied-machines.js'
import { changes, type Observers, report, variedMachine } from './varied-steps.js'

/** The machine doesn't decide a request, or grants one that can't take effect, such as the deletion of a missing znode. */
export class ImpossibleStep extends MachineFailure {
  readonly rule: string
  constructor(asked: Case, rule: string, found: string, cause?: unknown) {
    super(`machine tree, ${formatRequest(asked.request as Operation)}: ${found}`, { cause })
    this.rule = rule
  }
}

/** How the parts of a multi have ended, by the rule of its result. */
const endsOfParts: Readonly<Record<string, NonNullable<Case['parts']>>> = {
  'TREE-80': 'done',
  'TREE-81': 'failed',
  'TREE-83': 'unreadable',
}

/** `evaluate` by the machines `tree`, `permission` and `acl`. Throws an {@link ImpossibleStep}. */
export function evaluateByMachines(
  variant: Variant | undefined,
  observers: Observers = {},
  { withAcl, isPermitted } = accessByMachines(variant, observers),
): Evaluate {
  const machine = variedMachine(treeMachine, variant, observers)

  function evaluate(given: Case): Evaluation {
    // The guards of a multi ask how its parts end.
    const parts = given.request.op === 'multi' ? apply(given) : undefined
    const asked = parts ? { ...given, parts: endsOfParts[parts.rule]! } : given
    const step = machine.start(undefined, { type: 'REQUEST', asked })
    if (!step?.context.outcome)
      throw new ImpossibleStep(
        asked,
        step?.transition.rules.at(-1) ?? 'SERVICE-12',
        'it is neither granted nor refused',
      )
    const { err, rule } = step.context.outcome
    if (err !== ErrorCode.Ok) return { tree: given.tree, err, changes: [], rule }
    if (parts && rule in endsOfParts && rule !== parts.rule)
      throw new ImpossibleStep(
        asked,
        parts.rule,
        `it is granted by ${rule}, but its parts end by ${parts.rule}`,
      )
    const granted = step.context.asked ?? asked
    return { ...(parts && granted === asked ? parts : apply(granted, rule)), rule }
  }

  function apply(asked: Case, rule = ''): Evaluation {
    const { tree, request, settings } = asked
    if (request.op === 'multi')
      return multiBy(
        (now, part) => evaluate({ ...asked, tree: now, request: part, counted: tree }),
        request,
        tree,
        settings,
      )
    if (request.op === 'multiRead')
      return multiReadBy((part) => evaluate({ ...asked, request: part }), request.ops, tree)
    return applyUnchecked(asked, rule)
  }

  // Both sides have the variant's access control, which reports its own differences.
  const sides: Evaluators = {
    variant: (tree, request, by, at, settings) => evaluate({ tree, request, by, at, settings, isPermitted }),
    spec: (...args) => evaluateBy((kind, asked) => findRefusal(kind, { ...asked, isPermitted }), ...args),
  }
  return (tree, request, by, at, settings) => {
    const args: Parameters<Evaluate> = [tree, request, by, at, withAcl(settings)]
    const found = sides.variant(...args)
    if (changes(variant, treeMachine))
      report(observers, () =>
        treeDifferences(sides, args, found, () => formatRequestOn(tree, request as Operation, by, settings)),
      )
    return found
  }
}

function applyUnchecked(asked: Case, rule: string): Evaluation {
  const { tree, request, by, at, settings } = asked
  const impossible = (cause?: unknown) =>
    new ImpossibleStep(asked, rule, `it is granted, but can't have the effect of ${rule}`, cause)
  // TREE-88: a client's request has no path.
  if (request.op === 'deleteContainer') throw impossible()
  try {
    return evaluateBy(() => undefined, tree, request, by, at, settings)
  } catch (error) {
    // The effects rely on the checks, and fail on a missing znode or parent.
    throw error instanceof TypeError ? impossible(error) : error
  }
}
