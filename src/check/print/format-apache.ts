/** Says what the check on Apache's protocol has found, in the words of the verdict. */
import { apacheBehaviour } from '../../../spec/variants/apache.js'
import { amount } from '../../base/text/format-numbers.js'
import { joinWords } from '../../base/text/join-words.js'
import type { ApacheResult, ApacheRun, Evidence } from '../run/evidence.js'

const notModelled =
  "Apache's known bugs, its snapshot after an election, and its differences in starts, observers, elections and stored configurations (docs/deviations.md#our-repairs)"

const describeRepair = (rule: string): string => `${apacheBehaviour[rule]} (${rule})`

const describeEffort = ({ result }: ApacheRun): string =>
  `${result.exhausted ? 'all' : 'the first'} ${amount(result.distinct)} states`

/** What the verdict of a check means for Apache's protocol. */
export function formatProtocol({ apache, upgrade }: Evidence): string | undefined {
  const alone = apache && formatApache(apache)
  return alone && upgrade
    ? `mixed versions ran only on zoospec's protocol. The check of new servers alone ${alone}`
    : alone
}

export function formatApache(apache: ApacheResult): string {
  switch (apache.kind) {
    case 'passes': {
      const { inSpec } = apache.runs.find(({ result }) => result.inSpec)?.result ?? {}
      const cut = apache.runs.find(({ result }) => result.verdict === 'unfinished')
      const limit = cut
        ? `, there in only ${describeEffort(cut)} of ${cut.request.model} (--no-beyond explores all)`
        : ''
      return inSpec
        ? `covers only zoospec's protocol, because unchanged Apache violates ${inSpec[0]!.violation.rule} within these bounds`
        : `covers zoospec's protocol and Apache's${limit}. Not modelled: ${notModelled}`
    }
    case 'needs repairs':
      return apache.repairs.length === 0
        ? "unsafe on Apache's protocol, and by the same steps on zoospec's"
        : `safe on zoospec within the explored bounds, but not on Apache, which ${joinWords(apache.repairs.map(describeRepair))}`
    case 'caused by repair':
      return `zoospec's repair causes this violation, because Apache ${describeRepair(apache.repair)}. Without that repair, ${describeEffort(apache)} have no violation`
    case 'not checked':
      return `covers only zoospec's protocol, and Apache's was not checked: ${apache.reason}`
  }
}
