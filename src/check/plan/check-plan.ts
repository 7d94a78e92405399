/** Turns the options of a check into its plan: which models run at which bounds, and which stages follow. */
import type { Variant } from '../../../spec/variants/variant.js'
import type { EngineOptions } from '../engine/engine-options.js'
import { smallestFirst } from '../larger-bounds/state-growth.js'
import type { ModelRequest } from '../model/counterexample.js'
import { isFinalPass } from '../model/final-pass.js'
import {
  changedMachines,
  isModelFile,
  type KnownModels,
  type ModelOption,
  runs,
} from '../model/model-options.js'
import { changesBroadcast, isOnApache, onApache } from '../model/protocol.js'
import { hasComparedModel } from '../proof/within-proof.js'
import { numberOptions, OptionError, type OutputFormat, type PlanOptions } from './check-options.js'
import {
  besideReplicas,
  changesNothing,
  modelRequests,
  newServersAlone,
  remainingRequests,
  replicasRequests,
} from './model-requests.js'

export interface CheckPlan {
  /** The models to check, each with its bounds: limits such as the number of servers or crashes. */
  readonly requests: readonly ModelRequest[]
  /** For each request, the machines of its model that the variant changes. */
  readonly changedMachines: readonly (readonly string[])[]
  /** Further models, checked if the variant passes `requests`. They are not tried at larger bounds. */
  readonly remaining: readonly ModelRequest[]
  readonly variant?: Variant
  readonly options: EngineOptions
  /** The time limit of `--raise-bounds`; absent without it. */
  readonly minutes?: number
  /** Whether a variant is also tried at larger bounds. */
  readonly beyond: boolean
  /** The protocols on which a change of the broadcast is checked. With both, the requests are those on zoospec's. */
  readonly protocols: 'both' | 'zoospec' | 'apache'
  /** `--proof`: the check fails unless the machines refine the proved abstract protocol of `spec/proof`. */
  readonly proof: boolean
  /** Present with `--upgrade`. Its runs keep the bounds that `flagged` names. `replicas` are those of the replicated tree. */
  readonly upgrade?: {
    readonly flagged: readonly string[]
    readonly hasWalks: boolean
    readonly replicas: readonly ModelRequest[]
  }
  /** Whether other processes share the work. */
  readonly isShared: boolean
  /** The directory for the counterexamples. */
  readonly out: string | undefined
  /** Whether counterexamples show every step. */
  readonly all: boolean
  readonly format: OutputFormat
}

/** What the planning needs to know of the machine and its files. */
export interface PlanHost {
  readonly processors: number
  /** The files that a path stands for: itself, or the variants in it if it is a directory. */
  listVariants(path: string): readonly string[]
  loadVariant(file: string): Promise<Variant>
}

/** One plan, or one for each variant of a directory. Throws an {@link OptionError}, or an `InputError` about a variant's file. */
export async function planChecks(
  options: PlanOptions,
  known: KnownModels,
  host: PlanHost,
): Promise<readonly CheckPlan[]> {
  const plans: CheckPlan[] = []
  for (const variant of options.variant === undefined ? [undefined] : host.listVariants(options.variant))
    plans.push(await planCheck({ ...options, variant }, known.models, host))
  await refuseIgnoredOptions(options, plans, known)
  return plans
}

async function planCheck(
  options: PlanOptions,
  models: readonly ModelOption[],
  host: PlanHost,
): Promise<CheckPlan> {
  const given = options.variant === undefined ? undefined : await host.loadVariant(options.variant)
  const { upgrade, ...bounds } = given?.bounds ?? {}
  const variant = given && { ...given, bounds }
  const isUpgrade = options.upgrade === true || upgrade === true
  const replicas = isUpgrade ? replicasRequests(options, variant!) : []
  // No other model has anything to check if only the old version or the types of transactions differ from the spec.
  const asked =
    replicas.length > 0 && changesNothing(variant!)
      ? [newServersAlone(replicas[0]!, options)]
      : modelRequests(replicas.length > 0 ? besideReplicas(options, variant!) : options, models, variant)
  const requests = variant === undefined ? smallestFirst(asked) : finalPassLast(asked, models)
  if (options.proof && !hasComparedModel(requests))
    throw new OptionError(
      '--proof compares the models ensemble and reconfiguration with the proof, and this check runs another; add --model ensemble for a change of server, leader or follower',
    )
  const flagged = Object.entries(options.bounds ?? {}).flatMap(([name, value]) =>
    value === false ? [] : name,
  )
  const onFirstProtocol = (request: ModelRequest) =>
    (options.onlyApache && onApache(request, models)) || request
  return {
    requests: requests.map(onFirstProtocol),
    changedMachines: requests.map((request) => findChangedMachines(request, variant, models)),
    remaining: isUpgrade ? [] : remainingRequests(options, models, variant, asked).map(onFirstProtocol),
    ...(variant && { variant }),
    options: planEngine(options, host),
    ...(options.raiseBounds && { minutes: options.minutes ?? numberOptions.minutes.default }),
    beyond: !options.noBeyond && !isUpgrade,
    protocols: options.noApache ? 'zoospec' : options.onlyApache ? 'apache' : 'both',
    proof: options.proof ?? false,
    ...(isUpgrade && { upgrade: { flagged, hasWalks: !options.noBeyond, replicas } }),
    isShared: options.isShared ?? false,
    out: options.out,
    all: options.all ?? false,
    format: options.format ?? 'brief',
  }
}

/** The plan that repeats this one on Apache's protocol; undefined if it needs none, or if none of its models has that protocol. */
export function planOnApache(plan: CheckPlan, models: readonly ModelOption[]): CheckPlan | undefined {
  const { variant } = plan
  if (plan.protocols !== 'both' || plan.isShared || !variant || !changesBroadcast(variant)) return undefined
  const move = (all: readonly ModelRequest[]) => all.flatMap((request) => onApache(request, models) ?? [])
  const [requests, remaining = []] = [move(plan.requests), move(plan.remaining)].filter(
    ({ length }) => length > 0,
  )
  return (
    requests && {
      ...plan,
      protocols: 'apache',
      requests,
      changedMachines: requests.map((request) => findChangedMachines(request, variant, models)),
      remaining,
      // A checkpoint belongs to the run on zoospec's protocol.
      options: { ...plan.options, checkpoint: undefined, resume: false },
    }
  )
}

function planEngine(options: PlanOptions, { processors }: PlanHost): EngineOptions {
  const { earlier, checkpoint, depth, states, maxMemory } = options
  return {
    walk: options.walk ?? false,
    ...(options.guided && { guided: true }),
    seed: options.seed ?? earlier?.nextSeed ?? numberOptions.seed.default,
    ...(earlier && { earlier: earlier.walked }),
    workers: options.workers ?? processors,
    ...(checkpoint !== undefined && { checkpoint }),
    resume: options.resume ?? false,
    maxViolations: options.maxViolations ?? numberOptions.maxViolations.default,
    ...(depth !== undefined && { depth }),
    ...(states !== undefined && { states }),
    ...(maxMemory !== undefined && { memoryLimit: maxMemory * 1e6 }),
  }
}

function finalPassLast(
  requests: readonly ModelRequest[],
  models: readonly ModelOption[],
): readonly ModelRequest[] {
  const turnOf = ({ model }: ModelRequest) => Number(isFinalPass(model, models))
  return requests.toSorted((a, b) => turnOf(a) - turnOf(b))
}

function findChangedMachines(
  { model }: ModelRequest,
  variant: Variant | undefined,
  models: readonly ModelOption[],
): readonly string[] {
  const option = models.find(({ name }) => name === model)
  return variant && option ? changedMachines(variant).filter((id) => runs(option, id)) : []
}

/** Refuses options that can have no effect on these plans. `conflicts` has the rules that need no plan. */
async function refuseIgnoredOptions(
  options: PlanOptions,
  plans: readonly CheckPlan[],
  known: KnownModels,
): Promise<void> {
  const { model = '', guided, workers = 1, raiseBounds, proof, bounds = {} } = options
  const refuse = (flag: string, reason: string): never => {
    throw new OptionError(`--${flag} has no effect ${reason}`)
  }
  if (guided && workers !== 1) refuse('workers', 'with --guided, which runs on one thread')
  if (raiseBounds && isModelFile(model) && (await known.optionsOfFile(model)) === undefined)
    refuse(
      'raise-bounds',
      'on a model of your own, because only its file knows the bounds; raise them with --bounds',
    )
  if (proof && plans.every(({ upgrade }) => upgrade !== undefined))
    refuse('proof', "because the variant's bounds ask for the check of an upgrade")
  const reachesApache = ({ variant, requests, remaining }: CheckPlan) =>
    variant !== undefined && changesBroadcast(variant) && [...requests, ...remaining].some(isOnApache)
  if (options.onlyApache && !plans.some(reachesApache))
    refuse('only-apache', "here: only a change of the broadcast can be checked on Apache's protocol")
  const hasOperator = ({ bounds }: ModelRequest) => bounds['edits'] || bounds['overrides'] || bounds['static']
  if (bounds['symmetry'] === true && plans.every(({ requests }) => requests.every(hasOperator)))
    refuse('symmetry', "with --edits, --overrides or --static, because the operator's lists name servers")
}
