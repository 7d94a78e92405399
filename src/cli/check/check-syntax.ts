/** The command line of `zoospec check`. */
import { isProcedureFile } from '../../check/io/counterexample-files.js'
import type { ModelOption } from '../../check/model/model-options.js'
import { procedures } from '../../check/systems/lists/procedure-space.js'
import { ownRecipes } from '../../check/systems/recipes/own-recipe.js'
import * as flag from '../arguments/flag.js'
import { defineSyntax, type Values } from '../arguments/syntax.js'
import { partFlags } from '../part/part-flags.js'
import { adviseFlag, boundFlags, formatModelHelp } from './model-flags.js'

const own = {
  variant: flag.under(
    'Common flags',
    flag.checkedFile(
      'FILE',
      'check a protocol change, or each in a directory, at its bounds and at larger ones',
    ),
  ),
  model: flag.inputFile('NAME', 'one model, a file with your own, or a procedure, FILE.txt (default: all)'),
  upgrade: flag.toggle('mix old and new servers, and exit with 1 unless any order of upgrades is safe'),
  out: flag.outputFolder('write report.md, a page for a pull request, and each counterexample to DIR'),
  verbose: flag.toggle('also print statistics, the larger bounds, and what each step has changed'),

  'no-beyond': flag.under('Search less or more', flag.toggle('check a variant only within its own bounds')),
  proof: flag.toggle('exit with 3 unless the machines stay within the proof, also at larger bounds'),
  'raise-bounds': flag.toggle('continue with growing bounds until a violation is found'),
  rungs: flag.toggle('alias of --raise-bounds'),
  minutes: flag.whole('N', 'time limit of --raise-bounds for each model', { default: 5 }),
  bounds: flag.adding(flag.text('LIST', 'bounds for a model of your own: name=value,name=value')),
  depth: flag.whole('N', 'stop at paths of N steps (default: no limit)'),
  states: flag.whole('N', 'stop after N distinct states, or N steps of walks (default: no limit)'),
  'max-violations': flag.whole('N', 'stop after N different violations', { default: 1 }),

  walk: flag.under(
    'Sample a model that is too large',
    flag.toggle('take random walks instead: may find a violation, proves nothing'),
  ),
  guided: flag.toggle('with --walk: continue from the rarest state so far, to reach deep histories'),
  seed: flag.whole('N', 'seed of --walk (default {default}, or the next one with --after)', {
    min: 0,
    default: 1,
  }),
  after: flag.text('FILE', 'with --walk: continue from a merged report, and prefer its rare steps'),

  workers: flag.under(
    'Run for long, or on several machines',
    flag.whole('N', 'worker threads (default: one for each processor)'),
  ),
  'max-memory': flag.whole('MB', 'stop when this process needs more memory (default: 85 % of the machine)', {
    min: 100,
  }),
  checkpoint: flag.outputFolder('save checkpoints in DIR'),
  resume: flag.toggle('continue from the checkpoint in --checkpoint DIR'),
  ...partFlags,
  cluster: flag.text('URL', 'with --shard: N processes explore one model, through this Redis server'),

  all: flag.under(
    'Other output',
    flag.toggle('show every step, also those before the first request or fault'),
  ),
  json: flag.toggle('print JSON, one line for each model'),
}

export type CheckFlags = Values<typeof own>

const raising = ['raise-bounds', 'rungs'] as const
const oneWalk =
  "--guided needs --walk. It takes one walk, so it can't be combined with --shard, --report, --after or --depth"

export function checkSyntax(models: readonly ModelOption[]) {
  return defineSyntax({
    usage: 'check [--model NAME] [--variant FILE] [--BOUND N ...] [--walk]',
    about: `Explores every state that the spec can reach within the bounds, and checks invariants and goals.
Exit codes: 0 no violation; 1 a violation; 2 a usage error, or a function failed; 3 nothing is
proved: the run stopped early, the variant was not exercised, or with --proof it leaves the proof.`,
    flags: { ...boundFlags([...models, procedures, ownRecipes]), ...own },
    adviseOn: (argument) => adviseFlag(argument, models),
    moreHelp: (args) =>
      formatModelHelp(args, models, (file) => (isProcedureFile(file) ? procedures : ownRecipes)),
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
      { flag: 'upgrade', needs: 'variant', message: '--upgrade needs --variant FILE: the new version' },
      { flag: 'upgrade', excludes: ['walk', 'proof', 'checkpoint', 'cluster', 'shard', ...raising] },
      { flag: 'cluster', excludes: ['walk', 'workers', ...raising, 'resume', 'report'] },
      {
        flag: 'cluster',
        needs: 'shard',
        message: '--cluster needs --shard I/N: this process, and how many there are',
      },
    ],
  })
}
