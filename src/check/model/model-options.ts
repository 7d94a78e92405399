/** Metadata of the models of `zoospec check`: their bounds (size limits, set by flags), and the selection of models for a changed machine. */
import { didYouMean } from './input-error.js'

/** A bound of a model: how much of something happens, or whether it may. */
export interface BoundOption {
  readonly default: number | boolean
  readonly about: string
  /** The least that makes sense, and the most that can be explored. */
  readonly min?: number
  readonly max?: number
  /** Whether the bound is a reduction, which excludes no behaviour. */
  readonly reduces?: true
  /** Whether 0 sets no limit. */
  readonly zeroIsAny?: true
  /** Whether requests, and so outputs and saved files, have the bound only if it is given. */
  readonly onlyIfGiven?: true
  /** Whether the switch demands what the spec doesn't promise, or drops one of its assumptions. No search turns it on. */
  readonly demands?: true
  /** Whether a search raises it only by itself. With all others, the ensemble would be too large to walk. */
  readonly isRaisedAlone?: true
  /** Whether the bound counts faults. These are tried first, since most mistakes need one. */
  readonly fault?: true
  /** Whether the bound only initializes a counter of the environment, so that no step's result depends on it. */
  readonly isBudget?: true
  /** Events of the machines that the bound brings about: `DISK_ERROR`, or `follower CLIENT` for one machine only. */
  readonly brings?: readonly string[]
}

export type BoundOptions = Readonly<Record<string, BoundOption>>

/** A value for each bound: a number, or true or false. */
export type BoundValues<Options extends BoundOptions = BoundOptions> = {
  readonly [Name in keyof Options]: WidenedValue<Options[Name]['default']>
}
type WidenedValue<Value> = Value extends boolean ? boolean : number

/** The reduction of models whose clients are interchangeable. */
export const clientSymmetry = {
  default: true,
  reduces: true,
  about: 'count states that differ only in the names of clients as one',
} satisfies BoundOption

export const furtherSamples = {
  default: true,
  onlyIfGiven: true,
  about: 'clients send more kinds of requests; in traces only with this flag',
} satisfies BoundOption

export interface ModelOption {
  readonly name: string
  readonly about: string
  /** Ids of the machines that it is made for. It checks a variant of one of them first. */
  readonly machines: readonly string[]
  /** Whether it runs a machine, perhaps only as a part of its world. */
  readonly contains?: (machine: string) => boolean
  /** Marks the integration model, which runs after the smaller ones. It inherits these bounds, capped at these values. */
  readonly finalPass?: Readonly<Record<string, number>>
  readonly bounds: BoundOptions
  /** Whether a variant's bounds are for this model only if it is named: smaller models run the same machines. */
  readonly onlyByName?: true
  /** What the model takes for granted, for readers of a verdict. */
  readonly assumes?: string
  /** Bounds that take seconds. A variant for other models is checked here too, within them. */
  readonly small?: Readonly<Record<string, number | boolean>>
  /** Events of its machines that never occur in it. */
  readonly never?: readonly string[]
  /** Whether it can mix old and new servers, with the bound `upgrade`. */
  readonly mixes?: true
  /** Whether its servers can run without zoospec's repairs of the protocol, with the bound `without`. */
  readonly undoesRepairs?: true
  /** Whether `epochs` bounds its elections. The bound `spare` then adds one that serves only to reach the goal. */
  readonly countsElections?: boolean
  /** Whether majorities always decide, so that a variant's quorums are refused. */
  readonly onlyMajorities?: true
  /** The models whose invariants this model can check (default: only its own). */
  readonly checksAlso?: readonly string[]
  /** Further models whose invariants it checks, but not their goals. */
  readonly checksInvariantsOf?: readonly string[]
}

/** Whether a variant's change of a machine takes effect in a model. */
export const runs = ({ machines, contains }: ModelOption, machine: string): boolean =>
  machines.includes(machine) || contains?.(machine) === true

/** Whether `--model` accepts a model for a variant. */
export const runsAllOf = (model: ModelOption, { machines, quorums, requests }: VariantParts): boolean =>
  Object.keys(machines).every((machine) => runs(model, machine)) &&
  (quorums === undefined || (hasQuorums(model) && !model.onlyMajorities)) &&
  (requests === undefined || runs(model, 'tree'))

export const hasQuorums = ({ machines }: ModelOption): boolean =>
  machines.includes('leader') || machines.includes('election')

/** Whether a model checks variants of these machines by default. */
export function runsChanged({ machines, onlyByName }: ModelOption, changed: readonly string[]): boolean {
  return onlyByName !== true && machines.some((machine) => changed.includes(machine))
}

/**
 * The models that check a change of some machines: those that run one of them and have all of these bounds. If no such
 * model runs a machine, others that do are added.
 */
export function modelsFor(
  models: readonly ModelOption[],
  changed: readonly string[],
  bounds: readonly string[],
): readonly ModelOption[] {
  const running = models.filter((model) => runsChanged(model, changed))
  const fitting = running.filter((model) => bounds.every((name) => Object.hasOwn(model.bounds, name)))
  const left = changed.filter((machine) => !fitting.some(({ machines }) => machines.includes(machine)))
  const alone = left.filter((machine) => !running.some(({ machines }) => machines.includes(machine)))
  return [
    ...running.filter((model) => fitting.includes(model) || runsChanged(model, left)),
    ...models.filter(({ machines }) => machines.some((machine) => alone.includes(machine))),
  ]
}

/** The other models that run one of the machines which a variant changes. */
export function alsoRunning(
  variant: VariantParts,
  chosen: readonly string[],
  models: readonly ModelOption[],
): readonly ModelOption[] {
  const changed = changedMachines(variant)
  return models.filter(
    (model) =>
      !chosen.includes(model.name) &&
      changed.some((machine) => runs(model, machine)) &&
      (variant.quorums === undefined || model.onlyMajorities !== true),
  )
}

/** The parts of a variant that decide which models check it. */
interface VariantParts {
  readonly machines: Readonly<Record<string, unknown>>
  readonly invariants?: readonly OwnCheck[]
  readonly stepInvariants?: readonly OwnCheck[]
  readonly goals?: readonly OwnCheck[]
  readonly quorums?: object
  readonly requests?: object
}

interface OwnCheck {
  readonly model: string
  readonly rule: string
}

/** The variant's own invariants and goals. */
export const ownChecks = ({
  invariants = [],
  stepInvariants = [],
  goals = [],
}: VariantParts): readonly OwnCheck[] => [...invariants, ...stepInvariants, ...goals]

export const canCheck = (model: ModelOption, own: OwnCheck): boolean =>
  checksStatesOf(model, own.model) ||
  ('broken' in own && model.checksInvariantsOf?.includes(own.model) === true)

/** The machines that a variant changes. Other quorums count as a change of `leader`, new requests as one of `tree` and `service`. */
export function changedMachines({ machines, quorums, requests = {} }: VariantParts): readonly string[] {
  const implied = [
    ...(quorums === undefined ? [] : ['leader']),
    ...(Object.keys(requests).length === 0 ? [] : ['tree', 'service']),
  ]
  return [...new Set([...Object.keys(machines), ...implied])]
}

/** The parts of a variant that a model doesn't check. */
export interface UncheckedParts {
  /** Machines that it changes. */
  readonly machines: readonly string[]
  /** Rules of its own invariants. */
  readonly rules: readonly string[]
  /** The first model that checks all of it; null if there is none. */
  readonly whole: string | null
}

/** The parts of a variant that a model doesn't check; null if it checks all. */
export function elsewhere(
  variant: VariantParts,
  model: ModelOption,
  models: readonly ModelOption[],
): UncheckedParts | null {
  const leftBy = (each: ModelOption) => ({
    machines: Object.keys(variant.machines).filter((id) => !runs(each, id)),
    rules: ownChecks(variant)
      .filter((own) => !canCheck(each, own))
      .map(({ rule }) => rule),
  })
  const isWhole = (each: ModelOption): boolean => {
    const left = leftBy(each)
    return left.machines.length + left.rules.length === 0
  }
  return isWhole(model)
    ? null
    : {
        ...leftBy(model),
        whole: models.find((each) => isWhole(each) && runsAllOf(each, variant))?.name ?? null,
      }
}

/** Whether a model can check invariants about the states of another. */
export const checksStatesOf = ({ name, checksAlso = [name] }: ModelOption, states: string): boolean =>
  checksAlso.includes(states)

/** The given bounds, and the default of each other one. */
export function withDefaults<Options extends BoundOptions>(
  options: Options,
  given: Partial<BoundValues<Options>> = {},
): BoundValues<Options> {
  const defaults = Object.entries(options).map(([name, bound]) => [name, bound.default])
  return { ...Object.fromEntries(defaults), ...given }
}

export const defaultsOf = ({ bounds }: Pick<ModelOption, 'bounds'>): BoundValues =>
  withDefaults(Object.fromEntries(Object.entries(bounds).filter(([, { onlyIfGiven }]) => !onlyIfGiven)))

/** The bounds of some models, by name. The first model with a bound decides. */
export function boundsOf(models: readonly ModelOption[]): BoundOptions {
  const all: Record<string, BoundOption> = {}
  for (const { bounds } of models)
    for (const [name, bound] of Object.entries(bounds)) if (!Object.hasOwn(all, name)) all[name] = bound
  return all
}

/** Validates a user's bounds, and adds the defaults. @param what the model in errors: `a recipe` @param refuse throws */
export function givenBounds<Options extends BoundOptions>(
  options: Options,
  given: Readonly<Record<string, unknown>>,
  what: string,
  refuse: (mistake: string) => never,
): BoundValues<Options> {
  for (const [bound, value] of Object.entries(given)) {
    const option = Object.hasOwn(options, bound) ? options[bound] : undefined
    if (option === undefined)
      return refuse(`${what} has no bound ${bound}${didYouMean(bound, Object.keys(options))}`)
    const { default: usual, min = 0 } = option
    const isRight =
      typeof usual === 'boolean'
        ? typeof value === 'boolean'
        : Number.isSafeInteger(value) && Number(value) >= min
    if (!isRight)
      refuse(
        `the bound ${bound} is ${typeof usual === 'boolean' ? 'true or false' : `a number from ${min}`}, not ${String(value)}`,
      )
  }
  return withDefaults(options, given as Partial<BoundValues<Options>>)
}

/** Whether a model is named by a file, rather than by its name. */
export function isModelFile(model: string): boolean {
  return /\.[mc]?[jt]s$/.test(model) || isProcedureFile(model)
}

/** Whether the file is an operator's procedure, in plain text. */
export function isProcedureFile(model: string): boolean {
  return /\.txt$/i.test(model)
}

/** The built-in models, and the way to the options of a user's own. */
export interface KnownModels {
  readonly models: readonly ModelOption[]
  /** The bounds of a model that is named by a file; undefined if only the file knows them. */
  optionsOfFile(model: string): Promise<ModelOption | undefined>
}
