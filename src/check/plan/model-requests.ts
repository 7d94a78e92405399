/**
 * Chooses models and bounds from `--model`, `--variant`, `--bounds` and the flag of each bound.
 *
 * A bound limits a model's size, such as `servers: 3`. A variant changes machines of the spec. It is checked first in the models
 * made for those machines, then in any "final pass" model, and last at small bounds in others that run them. A model "borrows" a
 * machine that it runs but doesn't list in `machines`. `ownChecks` are a variant's own invariants and goals.
 */
import type { Variant } from '../../../spec/variants/variant.js'
import type { ModelRequest } from '../model/counterexample.js'
import { withFinalPass, withinFinalPass } from '../model/final-pass.js'
import { didYouMean } from '../model/input-error.js'
import {
  isModelFile,
  alsoRunning,
  defaultsOf,
  canCheck,
  checksStatesOf,
  ownChecks,
  boundsOf,
  changedMachines,
  type ModelOption,
  modelsFor,
  hasQuorums,
  runsAllOf,
  runsChanged,
  runs,
} from '../model/model-options.js'
import { planReplicas } from '../upgrade/replicated-parts.js'
import { neverTests } from '../variants/changed-events.js'
import { knownTo, unflaggedBounds } from '../variants/unflagged-bounds.js'
import { OptionError, type PlanOptions } from './check-options.js'

type Bound = number | boolean | string
type Bounds = Readonly<Record<string, Bound>>

/** Throws an {@link OptionError}. @param variant what `--variant` names */
export function modelRequests(
  options: PlanOptions,
  models: readonly ModelOption[],
  variant: Variant | undefined,
): readonly ModelRequest[] {
  const chosen = chosenModels(options.model, variant, models)
  const given = options.bounds ?? {}
  if (typeof chosen === 'string') return [{ model: chosen, bounds: freeBounds(options.boundsList, given) }]
  if (options.boundsList !== undefined)
    throw new OptionError(
      "--bounds is only for models of your own; the spec's models have a flag for each bound, such as --servers 3",
    )
  const all =
    variant === undefined || options.model !== undefined ? chosen : withFinalPass(chosen, variant, models)
  const requests = requestsFor(all, models, given, variant, options).map((request) =>
    withinFinalPass(request, chosen, models),
  )
  const isNamed = options.model !== undefined || variant?.bounds['model'] !== undefined
  return variant === undefined || isNamed || isLongRun(options)
    ? requests
    : [...requests, ...smallRequests(variant, options, requests, models)]
}

/** A long run leaves out the extra runs at small bounds. */
const isLongRun = ({ walk, isCluster, checkpoint, depth, states }: PlanOptions): boolean =>
  walk === true || isCluster === true || (checkpoint ?? depth ?? states) !== undefined

/** The last runs of a check: one in each remaining model that contains a changed machine, at bounds that take seconds. */
export function remainingRequests(
  options: PlanOptions,
  models: readonly ModelOption[],
  variant: Variant | undefined,
  requests: readonly ModelRequest[],
): readonly ModelRequest[] {
  // A variant's own quorums fit one number of servers, which small bounds would change.
  if (variant === undefined || variant.quorums || options.model !== undefined || isLongRun(options)) return []
  const changed = Object.keys(variant.machines)
  const chosen = requests.map(({ model }) => model)
  const isBeyond = (model: ModelOption): boolean =>
    hasQuorums(model) ||
    Object.keys(variant.bounds).some((name) => name !== 'model' && !(name in model.bounds))
  const fits = (model: ModelOption): boolean =>
    !neverTests(model, variant) &&
    // Half of a variant can be wrong alone, so a model must run all of it. A borrowing model is exempt: no other checks its
    // rules.
    (runsAllOf(model, variant) || changed.some((id) => runs(model, id) && !model.machines.includes(id))) &&
    ownChecks(variant).every((own) => own.model === model.name || !canCheck(model, own)) &&
    !(options.noBeyond && isBeyond(model))
  return alsoRunning({ machines: variant.machines }, chosen, models)
    .filter(fits)
    .map((model) => smallRequest(model, variant, options))
}

/** A run at a model's small bounds. If the variant turns symmetry reduction off, that applies here too. */
function smallRequest(option: ModelOption, variant: Variant, options: PlanOptions): ModelRequest {
  const isAsymmetric = options.bounds?.['symmetry'] === false || variant.bounds['symmetry'] === false
  const { small = option.onlyByName && { servers: 2 } } = option
  const bounds = knownTo(option, { ...small, ...(isAsymmetric && { symmetry: false }) })
  return { model: option.name, bounds: { ...defaultsOf(option), ...bounds }, variant: options.variant! }
}

/** The same variant in models that run its machines too, within their small bounds. */
function smallRequests(
  variant: Variant,
  options: PlanOptions,
  requests: readonly ModelRequest[],
  models: readonly ModelOption[],
): readonly ModelRequest[] {
  // Its own invariants and goals are meant for the states of its own models.
  if (ownChecks(variant).length > 0) return []
  const chosen = requests.map(({ model }) => model)
  // A model that only borrows the changed machines is among the remaining ones.
  const changed = changedMachines(variant)
  const owning = models.filter(({ machines }) => machines.some((id) => changed.includes(id)))
  return alsoRunning(variant, chosen, owning).flatMap((option) =>
    option.small === undefined || neverTests(option, variant) ? [] : [smallRequest(option, variant, options)],
  )
}

export const changesNothing = (variant: Variant): boolean =>
  changedMachines(variant).length + ownChecks(variant).length === 0

/** The runs of `--upgrade` on a replicated tree. A variant's own `requests` suit another model, so they count only if it has none. */
export function replicasRequests(
  { bounds, variant: file }: PlanOptions,
  variant: Variant,
): readonly ModelRequest[] {
  const requests = bounds?.['requests'] ?? (changesNothing(variant) ? variant.bounds['requests'] : undefined)
  return planReplicas(variant, file!, requests === undefined ? undefined : Number(requests))
}

/** The flags for a variant's own models. `recovery` has no bound `requests`, so that flag concerns only `replicas`. */
export function besideReplicas(options: PlanOptions, variant: Variant): PlanOptions {
  if (changedMachines(variant).some((id) => id !== 'recovery')) return options
  const others = Object.entries(options.bounds ?? {}).filter(([name]) => name !== 'requests')
  return { ...options, bounds: Object.fromEntries(others) }
}

/** The run within the bounds, for a variant that only `replicas` checks. Throws an {@link OptionError} for another model's flag. */
export function newServersAlone(
  request: ModelRequest,
  { bounds = {}, model, boundsList }: PlanOptions,
): ModelRequest {
  const named = [
    ...Object.keys(bounds),
    ...(model === undefined ? [] : ['model']),
    ...(boundsList === undefined ? [] : ['bounds']),
  ]
  const odd = named.find((name) => name !== 'requests')
  if (odd !== undefined)
    throw new OptionError(
      `only the model ${request.model} checks this variant, and it takes only --requests; remove --${odd}`,
    )
  return { ...request, bounds: { ...request.bounds, upgrade: 'new' } }
}

/** The models to check, or the path of a model file. */
function chosenModels(
  named: string | undefined,
  variant: Variant | undefined,
  models: readonly ModelOption[],
): readonly ModelOption[] | string {
  if (variant !== undefined && changesNothing(variant))
    throw new OptionError(
      `the variant ${variant.id} changes no machine and has no quorums, invariants or goals: there is nothing to check${(variant.transactions ?? variant.unknown) ? ' without --upgrade' : ''}`,
    )
  // A variant may name its model in `bounds.model`.
  const name = named ?? (typeof variant?.bounds['model'] === 'string' ? variant.bounds['model'] : undefined)
  if (name !== undefined) {
    if (isModelFile(name)) {
      if (variant !== undefined)
        throw new OptionError(
          '--variant changes machines of the spec, which a model of your own does not run',
        )
      return name
    }
    const found = models.find((model) => model.name === name)
    if (found !== undefined) return [runningAll(found, variant, models)]
    const names = models.map((model) => model.name)
    throw new OptionError(
      `there is no model ${name}; there are ${names.join(', ')}${didYouMean(name, names)}`,
    )
  }
  if (variant === undefined) return models
  const changed = changedMachines(variant)
  const testing = models.filter((model) => !neverTests(model, variant))
  // Step invariants alone need no other model.
  const hasOnlySteps = ownChecks(variant).length === variant.stepInvariants?.length
  const unchanged = hasOnlySteps ? withFinalPass([], variant, models) : models
  const shown = changed.length === 0 ? unchanged : modelsFor(testing, changed, Object.keys(variant.bounds))
  const missing = changed.filter((machine) => !shown.some(({ machines }) => machines.includes(machine)))
  if (missing.length > 0)
    throw new OptionError(
      `no model runs the machine ${missing.join(', ')}, which the variant ${variant.id} changes` +
        (missing.includes('learner-handler') ? '; change the actions of the machine leader instead' : ''),
    )
  const checking = withFinalPass(shown, variant, models)
  const unasked = ownChecks(variant).find((own) => !checking.some((model) => canCheck(model, own)))
  if (unasked !== undefined)
    throw new OptionError(
      `the variant ${variant.id} has ${unasked.rule} for the model ${unasked.model}, but would be checked by ` +
        `${shown.map((model) => model.name).join(', ')}; choose a model with --model, or with model in the variant's bounds`,
    )
  return shown
}

/** The model itself. Throws an {@link OptionError} if it doesn't run everything that the variant changes. */
function runningAll(
  model: ModelOption,
  variant: Variant | undefined,
  models: readonly ModelOption[],
): ModelOption {
  if (variant === undefined) return model
  const refuse = (reason: string): never => {
    const others = models.filter((other) => runsAllOf(other, variant)).map(({ name }) => name)
    const hint = others.length === 0 ? 'no model runs all of its machines' : `use ${others.join(' or ')}`
    throw new OptionError(`${reason}; ${hint}`)
  }
  if (variant.quorums !== undefined && !hasQuorums(model))
    throw new OptionError(`the model ${model.name} has no quorums, which the variant ${variant.id} changes`)
  if (variant.requests !== undefined && !runs(model, 'tree'))
    refuse(`the clients of the model ${model.name} can't send the new requests of ${variant.id}`)
  const missing = Object.keys(variant.machines).filter((machine) => !runs(model, machine))
  if (missing.length > 0)
    refuse(
      `the model ${model.name} does not run the machine ${missing.join(', ')}, which the variant ${variant.id} changes`,
    )
  return model
}

function requestsFor(
  chosen: readonly ModelOption[],
  models: readonly ModelOption[],
  given: Bounds,
  variant: Variant | undefined,
  { model: named, variant: variantFile }: PlanOptions,
): ModelRequest[] {
  const known = boundsOf(chosen)
  for (const name of Object.keys(given)) {
    if (Object.hasOwn(known, name)) continue
    const models = chosen.map((model) => model.name).join(', ')
    throw new OptionError(`${models} has no bound ${name}; there are ${Object.keys(known).join(', ')}`)
  }
  const shown = Object.entries(variant?.bounds ?? {}).filter(([name]) => name !== 'model')
  // Reject misspelled bounds in the variant. With `--model`, they may belong to any model, not only to the chosen one.
  const changed = Object.keys(variant?.machines ?? {})
  const meant = boundsOf(
    named === undefined ? [...chosen, ...models.filter((model) => runsChanged(model, changed))] : models,
  )
  for (const [name] of shown)
    if (!Object.hasOwn(meant, name)) {
      const names = Object.keys(meant)
      throw new OptionError(
        `the variant ${variant?.id} names the bound ${name}; there are ${names.join(', ')}${didYouMean(name, names)}`,
      )
    }
  return chosen.flatMap((option) => {
    const request = {
      model: option.name,
      bounds: { ...unflaggedBounds(option, variant), ...knownTo(option, given) },
      ...(variantFile === undefined ? {} : { variant: variantFile }),
    }
    return withGoalRequests(request, option, variant)
  })
}

/** The request, and one for each of the variant's own goals, because a run checks one goal. */
export function withGoalRequests(
  request: ModelRequest,
  option: ModelOption,
  variant: Variant | undefined,
): ModelRequest[] {
  const goals = (variant?.goals ?? []).filter((goal) => checksStatesOf(option, goal.model))
  return [request, ...goals.map(({ rule }) => ({ ...request, bounds: { ...request.bounds, goal: rule } }))]
}

/** Bounds of a model from a file, which may have any name. */
function freeBounds(list: string | undefined, given: Bounds): Bounds {
  const pairs = (list ?? '').split(',').filter((pair) => pair !== '')
  const free = pairs.map((pair): [string, Bound] => {
    const [, name, value] = /^([\w-]+)=(.+)$/.exec(pair) ?? []
    if (name === undefined || value === undefined)
      throw new OptionError(`--bounds takes name=value,name=value; found "${pair}"`)
    if (value === 'true' || value === 'false') return [name, value === 'true']
    return [name, Number.isFinite(Number(value)) ? Number(value) : value]
  })
  return { ...given, ...Object.fromEntries(free) }
}
