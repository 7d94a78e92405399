/** Says which protocols the verdict of a check is about, and which of zoospec's repairs make them differ. */
import type { OptionalRepair } from '../../../spec/broadcast/repairs.js'
import { apacheBehaviour } from '../../../spec/variants/apache.js'
import { joinWords } from '../../base/text/join-words.js'
import { changedMachines } from '../model/model-options.js'
import { changesBroadcast, isOnApache } from '../model/protocol.js'
import type { CheckPlan } from '../plan/check-plan.js'
import { isPass } from '../run/decide-verdict.js'
import { type CheckReport, onAllProtocols } from '../run/evidence.js'

const notModelled =
  "Apache's known bugs, its snapshot after an election, and its differences in starts, observers, elections and stored configurations (docs/deviations.md#our-repairs)"

const describeRepairs = (rules: readonly OptionalRepair[]): string =>
  joinWords(rules.map((rule) => `${apacheBehaviour[rule]} (${rule})`))

/** Undefined if the protocol makes no difference to the verdict. */
export function formatProtocol(plan: CheckPlan, report: CheckReport): string | undefined {
  const { variant } = plan
  if (variant === undefined) return undefined
  const decisive = report.upgrade?.runs.slice(-1) ?? onAllProtocols(report)
  const repairs = decisive.find(({ result }) => result.verdict === 'violated')?.preventedBy
  if (repairs?.length === 0) return "unsafe on Apache's protocol, and by the same steps on zoospec's"
  if (repairs)
    return report.decidedBy === 'apache'
      ? `safe on zoospec within the explored bounds, but not on Apache, which ${describeRepairs(repairs)}`
      : `unsafe on Apache, which ${describeRepairs(repairs)}`
  if (!isPass(report)) return undefined
  const sentences = [
    ...(changesBroadcast(variant) ? [formatScope(plan, report), ...listDifferences(report)] : []),
    ...(changedMachines(variant).includes('election')
      ? ["The change of the election was checked only on zoospec's election, and not on Apache's"]
      : []),
  ]
  return sentences.length === 0 ? undefined : sentences.join('. ')
}

function formatScope({ protocols, isShared }: CheckPlan, report: CheckReport): string {
  const runs = onAllProtocols(report).filter(({ request }) => isOnApache(request))
  if (runs.length === 0) {
    const skipped = isShared
      ? 'a run with --shard skips it'
      : 'no model of this check can run without the repairs'
    return `covers only zoospec's protocol, and Apache's was not checked: ${protocols === 'zoospec' ? '--no-apache skips it' : skipped}`
  }
  const [inSpec] = runs.flatMap(({ result }) => result.inSpec ?? [])
  if (inSpec)
    return `covers only zoospec's protocol, because unchanged Apache violates ${inSpec.violation.rule} within these bounds`
  const covered = protocols === 'both' ? "zoospec's protocol and Apache's" : "only Apache's protocol"
  return `covers ${covered}. Not modelled: ${notModelled}`
}

/** What a pass has shown only on Apache's protocol. */
function listDifferences({ models, apache }: CheckReport): readonly string[] {
  const findMixed = (runs: typeof models = []) =>
    runs.find(({ additions }) => additions.upgrade?.verdict === 'violated')?.additions.upgrade
  const mixed = findMixed(models) ? undefined : findMixed(apache?.models)
  return [
    ...(apache?.hiddenBy?.length
      ? [`The change has an effect only on Apache, which ${describeRepairs(apache.hiddenBy)}`]
      : []),
    ...(mixed ? [`On Apache's protocol, ${mixed.sentence}`] : []),
  ]
}
