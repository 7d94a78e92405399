/** The part of `zoospec diff` that shows the author of a variant where to patch Apache's server. */
import type { Look } from '../../base/text/colors.js'
import { wrapWords } from '../../base/text/wrap-lines.js'
import { markTransitions } from './changed-parts.js'
import type { MachineDiff } from './compare-machines.js'

/** Lists Apache's classes and methods for each changed transition. Empty if none is known. */
export function formatApacheCode(
  machines: readonly MachineDiff[],
  findCode: (rule: string) => readonly string[],
  { paint, width }: Look,
): string {
  const entries = machines
    .filter(({ kind }) => kind === 'changed')
    .flatMap((machine) =>
      markTransitions(machine).flatMap(({ kind, transition: { source, event, rules } }) => {
        const code = kind === 'same' ? [] : [...new Set(rules.flatMap(findCode))]
        if (code.length === 0) return []
        const lines = wrapWords(code.join(', '), width - 6).map((line) => `      ${line}\n`)
        return `  ${machine.id}${source && ` ${source}`}: ${event} (${rules.join(', ')})\n${lines.join('')}`
      }),
    )
  return entries.length === 0
    ? ''
    : `\n${paint.strong("in Apache's source")}\n${[...new Set(entries)].join('')}`
}
