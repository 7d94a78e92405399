/** The command line of `zoospec check`. */
import { alignColumns } from '../../base/text/wrap-lines.js'
import { boundsOf, type ModelOption } from '../../check/model/model-options.js'
import { procedures } from '../../check/systems/lists/procedure-space.js'
import { ownRecipes } from '../../check/systems/recipes/own-recipe.js'
import * as flag from '../arguments/flag.js'
import { defineSyntax, type Values, type FlagTable } from '../arguments/syntax.js'
import { partFlags } from '../part/part-flags.js'

const own = {
  model: flag.inputFile(
    'NAME',
    'check one model, a file that exports a model of your own, or an operating procedure, FILE.txt (default: every model)',
  ),
  variant: flag.inputFile(
    'FILE',
    'check this protocol change at its own bounds and slightly larger ones; a folder checks each variant in it',
  ),
  bounds: flag.text('LIST', 'bounds for a model of your own: name=value,name=value'),
  walk: flag.toggle(
    'take random walks instead of exploring every state: may find a violation, proves nothing',
  ),
  guided: flag.toggle('with --walk: always continue from the rarest state so far, to reach deep histories'),
  seed: flag.whole('N', 'seed of --walk (default {default}, or the next one with --after)', {
    min: 0,
    default: 1,
  }),
  workers: flag.whole('N', 'worker threads (default: one for each processor)'),
  depth: flag.whole('N', 'stop at paths of N steps (default: no limit)'),
  states: flag.whole('N', 'stop after N distinct states, or N steps of random walks (default: no limit)'),
  'no-beyond': flag.toggle('check a variant only within its bounds: no corners, nor other larger bounds'),
  proof: flag.toggle(
    'exit with 3 unless the machines stay within the proof, in every state and in the corners',
  ),
  'raise-bounds': flag.toggle('continue with growing bounds until a violation is found'),
  rungs: flag.toggle('alias of --raise-bounds'),
  minutes: flag.whole('N', 'time limit of --raise-bounds for each model', { default: 5 }),
  'max-violations': flag.whole('N', 'stop after N different violations', { default: 1 }),
  checkpoint: flag.outputFolder('save checkpoints in DIR'),
  resume: flag.toggle('continue from the checkpoint in --checkpoint DIR'),
  out: flag.outputFolder(
    'write report.md to DIR, a page for a pull request, and each counterexample: JSON, scenario, SVG, Mermaid, ITF',
  ),
  ...partFlags,
  after: flag.text(
    'FILE',
    'with --walk: the merged report of earlier walks. Continue with a new seed, and prefer steps that were rare',
  ),
  cluster: flag.text(
    'URL',
    'explore one model with N processes, each started with its --shard I/N; they communicate through this Redis server',
  ),
  'max-memory': flag.whole('MB', 'stop when this process needs more memory (default: 85 % of the machine)', {
    min: 100,
  }),
  all: flag.toggle('show every step, also those before the first request or fault'),
  json: flag.toggle('print JSON, one line for each model'),
}

export type CheckFlags = Values<typeof own>

const raising = ['raise-bounds', 'rungs'] as const
const oneWalk =
  "--guided needs --walk. It takes one walk, so it can't be combined with --shard, --report, --after or --depth"

export function checkSyntax(models: readonly ModelOption[]) {
  const list = alignColumns(models.map(({ name, about }) => [`  ${name}`, about])).join('\n')
  return defineSyntax({
    usage: 'check [--model NAME] [--variant FILE] [--BOUND N ...] [--walk]',
    about: `Explores every state that the spec can reach within the bounds, and checks invariants and goals. Models:
${list}
Exit codes:
  0  everything holds, or random walks found no violation
  1  a violation was found
  2  usage error, or a function of the model or variant failed
  3  nothing is proved: the run was stopped early, the variant never differs from the spec, or with --proof it leaves the proof`,
    flags: { ...boundFlags([...models, procedures, ownRecipes]), ...own },
    constraints: [
      {
        flag: 'after',
        needs: 'walk',
        message: '--after needs --walk: only random walks continue from others',
      },
      { flag: 'resume', needs: 'checkpoint', message: '--resume needs --checkpoint DIR' },
      { flag: 'seed', needs: 'walk', message: '--seed needs --walk: nothing else is random' },
      { flag: 'guided', needs: 'walk', message: oneWalk },
      { flag: 'guided', excludes: ['shard', 'report', 'after', 'depth'], message: oneWalk },
      { flag: 'minutes', needs: raising },
      {
        flag: raising,
        excludes: ['walk', 'depth', 'states', 'checkpoint'],
        message: "--raise-bounds explores all states at each bound; it can't be combined with {other}",
      },
      { flag: raising, excludes: ['no-beyond'], message: "--raise-bounds and {other} can't be combined" },
      {
        flag: 'proof',
        excludes: ['walk', 'depth', 'states', 'checkpoint', 'cluster', 'shard'],
        message: "--proof explores every state in one run; it can't be combined with {other}",
      },
      { flag: 'cluster', excludes: ['walk', 'workers', ...raising, 'resume', 'report'] },
      {
        flag: 'cluster',
        needs: 'shard',
        message: '--cluster needs --shard I/N: this process, and how many there are',
      },
    ],
  })
}

export function boundFlags(models: readonly ModelOption[]): FlagTable {
  const flags: Record<string, flag.Flag> = {}
  for (const [name, { about, default: initial, min = 0, max }] of Object.entries(boundsOf(models))) {
    const text = `${about} (${defaultsOf(name, models)})`
    if (typeof initial === 'number') flags[name] = flag.whole('N', text, { min, max })
    else {
      flags[name] = flag.toggle(text)
      flags[`no-${name}`] = flag.toggle(`turn ${name} off`)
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
