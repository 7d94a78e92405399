/** `zoospec check --shard I/N`: takes a part of the random walks, or checks a part of the models or variants. */
import { join } from 'node:path'
import { formatShard, ownOf } from '../../base/shards/shard.js'
import { addWalked, type WalkedSteps } from '../../base/shards/walked-steps.js'
import { worstOf } from '../../check/engine/verdict.js'
import { digestInputs, summarizeSlice } from '../../check/io/part-results.js'
import type { CheckPlan } from '../../check/plan/check-plan.js'
import type { CheckReport } from '../../check/run/evidence.js'
import type { Part } from '../part/part-flags.js'
import { PartRecord, sharedRun } from '../part/part-record.js'
import type { Output } from '../terminal/output.js'
import type { CheckFlags } from './check-syntax.js'

/** @param run checks a plan, and prints its results @returns the exit code */
export async function checkPart(
  plans: readonly CheckPlan[],
  part: Part,
  flags: CheckFlags,
  output: Output,
  run: (plan: CheckPlan) => Promise<CheckReport>,
): Promise<number> {
  const { shard, folder } = part
  const isWalk = flags.walk
  const slices = isWalk ? plans : ownOf(shard, plans.flatMap(slicesOf))
  const named = isWalk ? 'shares of random walks' : flags.variant !== undefined ? 'variants' : 'models'
  const files = digestInputs(plans, flags.after)
  const { seed, earlier } = plans[0]!.options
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
    const report = await run({
      ...slice,
      out,
      options: isWalk ? { ...slice.options, shard, onWalked } : slice.options,
    })
    codes.push(report.exitCode)
    const { transitions, isWhole, findings } = summarizeSlice(slice, report, folder)
    for (const { name, isTaken } of transitions) {
      reachable.add(name)
      if (isTaken) reached.add(name)
    }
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
