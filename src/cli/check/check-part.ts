/** `zoospec check --shard I/N`: takes a part of the random walks, or checks a part of the models or variants. */
import { join, relative } from 'node:path'
import type { PartFinding } from '../../base/shards/part-report.js'
import { formatShard, ownOf } from '../../base/shards/shard.js'
import { addWalked, type WalkedSteps } from '../../base/shards/walked-steps.js'
import { formatTransition } from '../../check/coverage/format-transition.js'
import { worstOf } from '../../check/engine/verdict.js'
import type { CheckedModel } from '../../check/io/check-models.js'
import { digestOfFiles, digestsOf } from '../../check/io/source-digest.js'
import { keyOf } from '../../check/model/findings.js'
import type { UpgradeAdvice } from '../../check/upgrade/upgrade-advice.js'
import type { Part } from '../part/part-flags.js'
import { PartRecord, sharedRun } from '../part/part-record.js'
import type { Output } from '../terminal/output.js'
import type { CheckPlan } from './check-plan.js'
import type { CheckFlags } from './check-syntax.js'

export interface CheckedPlan {
  readonly checked: readonly CheckedModel[]
  readonly code: number
  readonly advice?: UpgradeAdvice
  /** What the verdict means for Apache's protocol. */
  readonly protocol?: string | undefined
}

/** @param run checks a plan, and prints its results @returns the exit code */
export async function checkPart(
  plans: readonly CheckPlan[],
  part: Part,
  flags: CheckFlags,
  output: Output,
  run: (plan: CheckPlan) => Promise<CheckedPlan>,
): Promise<number> {
  const { shard, folder } = part
  const isWalk = flags.walk
  const slices = isWalk ? plans : ownOf(shard, plans.flatMap(slicesOf))
  const named = isWalk ? 'shares of random walks' : flags.variant !== undefined ? 'variants' : 'models'
  const files = Object.assign({}, ...plans.flatMap(({ requests }) => requests.map(digestsOf))) as Record<
    string,
    string
  >
  const { seed, earlier } = plans[0]!.options
  if (flags.after !== undefined) Object.assign(files, digestOfFiles([flags.after]))
  const shared = sharedRun('check', flags.given, files, isWalk ? { seed: String(seed) } : {})
  const record = new PartRecord(part, shared, slices.length, named)
  // Only shard 1 starts with the step counts of `--after`. Otherwise `zoospec merge` would add them once for each shard.
  const walked = new Map(Object.entries((shard.number === 1 && earlier) || {}))
  const onWalked = (model: string, steps: WalkedSteps) =>
    void walked.set(model, addWalked([walked.get(model) ?? {}, steps]))
  const reached = new Set<string>()
  const reachable = new Set<string>()
  record.covers(() => ({
    reached: [...reached],
    reachable: [...reachable],
    ...(isWalk ? { walked: Object.fromEntries(walked) } : {}),
  }))
  const codes: number[] = []
  for (const [at, slice] of slices.entries()) {
    const out =
      slice.out ?? join(folder, `part-${shard.number}`, ...(slices.length > 1 ? [String(at + 1)] : []))
    const { checked, code } = await run({
      ...slice,
      out,
      options: isWalk ? { ...slice.options, shard, onWalked } : slice.options,
    })
    codes.push(code)
    for (const { transitions } of checked.map(({ result }) => result.covered))
      for (const transition of transitions) {
        reachable.add(formatTransition(transition))
        if (transition.taken > 0) reached.add(formatTransition(transition))
      }
    const isWhole =
      checked.length >= slice.requests.length &&
      checked.every(({ result }) => result.verdict !== 'unfinished')
    const findings = checked.flatMap((each) => findingsOf(each, folder))
    if (isWhole) record.ran(findings)
    else record.found(findings)
  }
  const file = record.end()
  if (flags.json) return worstOf(codes)
  const idle = slices.length === 0 ? `: it has none of the ${plans.flatMap(slicesOf).length} ${named}` : ''
  output.write(`part ${formatShard(shard)}${idle}: wrote ${file}\n`)
  return worstOf(codes)
}

/** Splits a plan into units of work: one for each model. A variant stays whole, since its verdict needs all its models. */
function slicesOf(plan: CheckPlan): readonly CheckPlan[] {
  if (plan.variant !== undefined) return [plan]
  return plan.requests.map((request) => ({ ...plan, requests: [request] }))
}

function findingsOf({ request, result, kept }: CheckedModel, folder: string): PartFinding[] {
  const subject = request.variant ?? request.model
  const untested = { key: `${subject} ${result.verdict}`, text: `${subject}: ${result.verdict}` }
  if (result.verdict === 'not exercised') return [untested]
  return result.violations.map(({ violation }, at) => ({
    key: `${subject} ${keyOf(violation)}`,
    text: `${subject}: ${violation.rule}: ${violation.name}`,
    ...(kept[at] === undefined
      ? {}
      : { again: `npx zoospec replay {dir}/${relative(folder, kept[at]).replaceAll('\\', '/')}` }),
  }))
}
