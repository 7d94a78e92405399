/** Flags and help of `zoospec check`. */
import { alignColumns } from '../../base/text/wrap-lines.js'
import { boundsOf, type ModelOption } from '../../check/model/model-options.js'
import { procedures } from '../../check/systems/lists/procedure-space.js'
import { ownRecipes } from '../../check/systems/recipes/own-recipe.js'
import { systems } from '../../check/systems/systems-table.js'
import { partFlags } from '../part/part-flags.js'
import { formatHelp, type Flag } from '../usage.js'

const own = {
  model: {
    value: 'NAME',
    about:
      'check one model, a file that exports a model of your own, or an operating procedure, FILE.txt (default: every model)',
  },
  variant: {
    value: 'FILE',
    about:
      'check this protocol change at its own bounds and slightly larger ones; a folder checks each variant in it',
  },
  bounds: { value: 'LIST', about: 'bounds for a model of your own: name=value,name=value' },
  walk: { about: 'take random walks instead of exploring every state: may find a violation, proves nothing' },
  guided: { about: 'with --walk: always continue from the rarest state so far, to reach deep histories' },
  seed: { value: 'N', about: 'seed of --walk (default 1, or the next one with --after)' },
  workers: { value: 'N', about: 'worker threads (default: one for each processor)' },
  depth: { value: 'N', about: 'stop at paths of N steps (default: no limit)' },
  states: {
    value: 'N',
    about: 'stop after N distinct states, or N steps of random walks (default: no limit)',
  },
  'no-beyond': { about: 'check a variant only within its bounds: no corners, nor other larger bounds' },
  proof: {
    about: 'exit with 3 unless the machines stay within the proof, in every state and in the corners',
  },
  'raise-bounds': { about: 'continue with growing bounds until a violation is found' },
  rungs: { about: 'alias of --raise-bounds' },
  minutes: { value: 'N', about: 'time limit of --raise-bounds for each model (default 5)' },
  'max-violations': { value: 'N', about: 'stop after N different violations (default 1)' },
  checkpoint: { value: 'DIR', about: 'save checkpoints in DIR' },
  resume: { about: 'continue from the checkpoint in --checkpoint DIR' },
  out: {
    value: 'DIR',
    about:
      'write report.md to DIR, a page for a pull request, and each counterexample: JSON, scenario, SVG, Mermaid, ITF',
  },
  ...partFlags,
  after: {
    value: 'FILE',
    about:
      'with --walk: the merged report of earlier walks. Continue with a new seed, and prefer steps that were rare',
  },
  cluster: {
    value: 'URL',
    about:
      'explore one model with N processes, each started with its --shard I/N; they communicate through this Redis server',
  },
  'max-memory': {
    value: 'MB',
    about: 'stop when this process needs more memory (default: 85 % of the machine)',
  },
  all: { about: 'show every step, also those before the first request or fault' },
  json: { about: 'print JSON, one line for each model' },
} satisfies Record<string, Flag>

/** Every flag of `zoospec check`. */
export function checkFlags(models: readonly ModelOption[]): Readonly<Record<string, Flag>> {
  return { ...boundFlags([...models, procedures, ownRecipes]), ...own }
}

export function boundFlags(models: readonly ModelOption[]): Readonly<Record<string, Flag>> {
  const flags: Record<string, Flag> = {}
  for (const [name, { about, default: initial }] of Object.entries(boundsOf(models))) {
    const text = `${about} (${defaultsOf(name, models)})`
    if (typeof initial === 'number') flags[name] = { value: 'N', about: text }
    else {
      flags[name] = { about: text }
      flags[`no-${name}`] = { about: `turn ${name} off` }
    }
  }
  return flags
}

/** Each model's own default: `default: ensemble 2, broadcast 1`. */
function defaultsOf(bound: string, models: readonly ModelOption[]): string {
  const having = models.filter(({ bounds }) => Object.hasOwn(bounds, bound))
  const own = having.map(({ name, bounds }) => `${name} ${formatDefault(bounds[bound]!.default)}`)
  return `default: ${own.join(', ')}`
}

const formatDefault = (value: number | boolean): string =>
  typeof value === 'number' ? String(value) : value ? 'on' : 'off'

export function checkHelpFor(models: readonly ModelOption[]): string {
  const list = alignColumns(models.map(({ name, about }) => [`  ${name}`, about])).join('\n')
  return formatHelp(
    'check [--model NAME] [--variant FILE] [--BOUND N ...] [--walk]',
    `Explores every state that the spec can reach within the bounds, and checks invariants and goals. Models:
${list}
Exit codes:
  0  everything holds, or random walks found no violation
  1  a violation was found
  2  usage error, or a function of the model or variant failed
  3  nothing is proved: the run was stopped early, the variant never differs from the spec, or with --proof it leaves the proof`,
    checkFlags(models),
  )
}

export const checkHelp = checkHelpFor(systems)
