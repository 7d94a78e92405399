/** Finds the flags of `zoospec check` that can have no effect. They get a warning, because scripts that pass them must keep working. */
import type { Engine } from '../../check/io/engine.js'
import { isModelFile } from '../../check/io/counterexample-files.js'
import type { CheckPlan } from './check-plan.js'
import type { CheckFlags } from './check-syntax.js'

/** Flags that have no effect if the condition holds, and the end of the sentence "--flag has no effect …". */
type Ignored = readonly [flags: readonly string[], isIgnored: boolean, reason: string]

/** Returns one sentence for each such flag. */
export async function findIgnoredFlags(
  on: Engine,
  flags: CheckFlags,
  plans: readonly CheckPlan[],
): Promise<readonly string[]> {
  const { given, walk, model = '' } = flags
  const isUpgrade = plans.every(({ upgrade }) => upgrade !== undefined)
  const hasOwnBounds = isModelFile(model) && (await on.optionsOfFile(model)) === undefined
  const hasOperator = plans.every(({ requests }) =>
    requests.every(({ bounds }) => bounds['edits'] || bounds['overrides'] || bounds['static']),
  )
  const ignored: readonly Ignored[] = [
    [
      ['checkpoint', 'resume'],
      walk,
      'with --walk, because walks save no checkpoint; use a new --seed instead',
    ],
    [['max-memory'], walk, 'with --walk; limit the walks with --states instead'],
    [['workers'], flags.guided && flags.workers !== 1, 'with --guided, which runs on one thread'],
    [['no-beyond'], walk && !isUpgrade, 'with --walk, which stays within the bounds anyway'],
    [
      ['no-beyond'],
      !walk && flags.variant === undefined && !flags.proof,
      'without --variant or --proof, because only those try larger bounds',
    ],
    [['verbose'], flags.json, 'with --json, which always contains the details'],
    [['all'], flags.json && flags.out === undefined, 'with --json, which always contains every step'],
    [
      ['raise-bounds', 'rungs', 'minutes'],
      hasOwnBounds,
      'on a model of your own, because only its file knows the bounds; raise them with --bounds',
    ],
    [['proof'], isUpgrade, "because the variant's bounds ask for the check of an upgrade"],
    [
      ['symmetry'],
      hasOperator,
      "with --edits, --overrides or --static, because the operator's lists name servers",
    ],
    [['lagging'], isUpgrade, 'on old and new servers, which start before the first election'],
    ...[...given.keys()].map((name): Ignored => [[name], given.has(`no-${name}`), `with --no-${name}`]),
  ]
  return ignored.flatMap(([names, isIgnored, reason]) =>
    names.filter((name) => isIgnored && given.has(name)).map((name) => `--${name} has no effect ${reason}`),
  )
}
