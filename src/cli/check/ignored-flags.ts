/** Refuses the flags of `zoospec check` that can have no effect on the planned checks. `check-syntax.ts` has the simpler conflicts. */
import type { Engine } from '../../check/io/engine.js'
import { isModelFile } from '../../check/io/counterexample-files.js'
import { UsageError } from '../usage.js'
import type { CheckPlan } from './check-plan.js'
import type { CheckFlags } from './check-syntax.js'

/** Flags that have no effect if the condition holds, and the end of the sentence "--flag has no effect …". */
type Ignored = readonly [flags: readonly string[], isIgnored: boolean, reason: string]

export async function refuseIgnoredFlags(
  on: Engine,
  flags: CheckFlags,
  plans: readonly CheckPlan[],
): Promise<void> {
  const { given, model = '' } = flags
  const isUpgrade = plans.every(({ upgrade }) => upgrade !== undefined)
  const hasOwnBounds = isModelFile(model) && (await on.optionsOfFile(model)) === undefined
  const hasOperator = plans.every(({ requests }) =>
    requests.every(({ bounds }) => bounds['edits'] || bounds['overrides'] || bounds['static']),
  )
  const ignored: readonly Ignored[] = [
    [['workers'], flags.guided && flags.workers !== 1, 'with --guided, which runs on one thread'],
    [
      ['raise-bounds', 'minutes'],
      hasOwnBounds,
      'on a model of your own, because only its file knows the bounds; raise them with --bounds',
    ],
    [['proof'], isUpgrade, "because the variant's bounds ask for the check of an upgrade"],
    [
      ['symmetry'],
      hasOperator,
      "with --edits, --overrides or --static, because the operator's lists name servers",
    ],
    ...[...given.keys()].map((name): Ignored => [[name], given.has(`no-${name}`), `with --no-${name}`]),
  ]
  for (const [names, isIgnored, reason] of ignored) {
    const name = names.find((each) => given.has(each))
    if (isIgnored && name !== undefined) throw new UsageError(`--${name} has no effect ${reason}`)
  }
}
