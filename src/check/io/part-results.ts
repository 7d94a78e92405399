/** What one part of a check with `--shard` reports to `zoospec merge`: the digests of its files, its findings and its coverage. */
import { relative } from 'node:path'
import type { PartFinding } from '../../base/shards/part-report.js'
import { formatTransition } from '../coverage/format-transition.js'
import { keyOf } from '../model/findings.js'
import type { CheckPlan } from '../plan/check-plan.js'
import type { CheckReport, ModelResult } from '../run/evidence.js'
import { digestOfFiles, digestsOf } from './source-digest.js'

/** All parts must have read the same files. @param after the report of earlier walks */
export function digestInputs(plans: readonly CheckPlan[], after: string | undefined): Record<string, string> {
  const sources = plans.flatMap(({ requests }) => requests.map(digestsOf))
  return Object.assign({}, ...sources, after === undefined ? {} : digestOfFiles([after]))
}

/** @param folder that of the part's report, to which the paths of scenarios are relative */
export function summarizeSlice({ requests }: CheckPlan, { models }: CheckReport, folder: string) {
  return {
    isWhole:
      models.length >= requests.length && models.every(({ result }) => result.verdict !== 'unfinished'),
    findings: models.flatMap((model) => listFindings(model, folder)),
    transitions: models
      .flatMap(({ result }) => result.covered.transitions)
      .map((transition) => ({ name: formatTransition(transition), isTaken: transition.taken > 0 })),
  }
}

function listFindings({ request, result, kept }: ModelResult, folder: string): PartFinding[] {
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
