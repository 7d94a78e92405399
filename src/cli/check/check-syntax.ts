/** The command line of `zoospec check`. */
import { fileModels } from '../../check/io/engine.js'
import { isProcedureFile, type ModelOption } from '../../check/model/model-options.js'
import { conflicts, numberOptions } from '../../check/plan/check-options.js'
import * as flag from '../arguments/flag.js'
import { defineSyntax, type Values } from '../arguments/syntax.js'
import { partFlags } from '../part/part-flags.js'
import { adviseFlag, boundFlags, formatModelHelp } from './model-flags.js'

const own = {
  variant: flag.under(
    'Common flags',
    flag.checkedFile(
      'FILE',
      'check the protocol change in FILE, first within the bounds that FILE specifies, then at larger ones. Pass a directory to check every variant in it',
    ),
  ),
  model: flag.inputFile(
    'NAME',
    "check only this model (default: all that apply). NAME can also be a file with your own model, or a .txt file with an operator's steps for changing the members",
  ),
  upgrade: flag.toggle(
    'check a rolling upgrade to the variant, and exit with 1 unless every order of upgrades and rollbacks is safe',
  ),
  out: flag.outputFolder(
    'write each counterexample to DIR, along with report.md, a summary for a pull request',
  ),
  verbose: flag.toggle(
    'also print statistics, the larger bounds that were tried, and what each step has changed',
  ),

  'no-beyond': flag.under(
    'Search less or more',
    flag.toggle('check a variant only within its own bounds, and skip the larger ones'),
  ),
  'no-apache': flag.toggle(
    "check a change of the broadcast only on zoospec's protocol, and skip the run on Apache's",
  ),
  'only-apache': flag.toggle(
    "check a change of the broadcast only on Apache's protocol, and skip the run on zoospec's",
  ),
  proof: flag.toggle(
    'exit with 3 unless the protocol that zoospec prove has proved safe allows every explored step, also at larger bounds',
  ),
  'raise-bounds': flag.toggle('keep raising the bounds until a violation is found, or --minutes have passed'),
  minutes: flag.whole(
    'N',
    'with --raise-bounds: spend at most N minutes on each model',
    numberOptions.minutes,
  ),
  bounds: flag.adding(flag.text('LIST', 'set the bounds of a model of your own, as name=value,name=value')),
  depth: flag.whole('N', 'stop at paths of N steps (default: no limit)'),
  states: flag.whole('N', 'stop after N distinct states, or N steps of walks (default: no limit)'),
  'max-violations': flag.whole('N', 'stop after N different violations', numberOptions.maxViolations),

  walk: flag.under(
    'Sample a model that is too large',
    flag.toggle(
      'take random walks instead of exploring every state. They may find a violation, but prove nothing',
    ),
  ),
  guided: flag.toggle('with --walk: continue from the rarest state so far, to reach deep histories'),
  seed: flag.whole(
    'N',
    'with --walk: use this random seed (default {default}, or the next unused one with --after)',
    numberOptions.seed,
  ),
  after: flag.text(
    'FILE',
    'with --walk: read the output of zoospec merge for earlier walks, and prefer the steps that they rarely took',
  ),

  workers: flag.under(
    'Run for long, or on several machines',
    flag.whole('N', 'use N worker threads (default: one for each processor)'),
  ),
  'max-memory': flag.whole(
    'MB',
    'stop when this process needs more memory (default: 85 % of the machine)',
    numberOptions.maxMemory,
  ),
  checkpoint: flag.outputFolder('save the progress in DIR, so that --resume can continue the run'),
  resume: flag.toggle('continue from the checkpoint in --checkpoint DIR'),
  ...partFlags,
  cluster: flag.text(
    'URL',
    'with --shard I/N: let the N processes explore one model together, exchanging states through this Redis server',
  ),

  all: flag.under(
    'Other output',
    flag.toggle('show every step of a counterexample, including those before the first request or fault'),
  ),
  json: flag.toggle('print JSON, one line for each model'),
}

export type CheckFlags = Values<typeof own>

const { procedures, ownRecipes } = fileModels

export function checkSyntax(models: readonly ModelOption[]) {
  return defineSyntax({
    usage: 'check [--model NAME] [--variant FILE] [--BOUND N ...] [--walk]',
    about: `Explores every state that the spec can reach within bounds, which are limits such as --servers 3.
It checks that invariants always hold, and that goals, such as electing a leader, stay reachable.
A model is a part of the spec, such as the election. A variant is a file that changes the spec.
Exit codes: 0: no violation; 1: a violation; 2: a usage error, or an error in the model or variant;
3: inconclusive, because the run stopped early, the variant's change never took effect, or the
comparison that --proof asks for didn't pass.`,
    flags: { ...boundFlags([...models, procedures, ownRecipes]), ...own },
    adviseOn: (argument) => adviseFlag(argument, models),
    moreHelp: (args) =>
      formatModelHelp(args, models, (file) => (isProcedureFile(file) ? procedures : ownRecipes)),
    constraints: conflicts,
  })
}
