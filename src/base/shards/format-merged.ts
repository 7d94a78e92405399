/** Formats the output of `zoospec merge`: the findings, coverage and verdict of a run that was sharded over several machines. */
import { amount, duration } from '../text/format-numbers.js'
import type { Look } from '../text/colors.js'
import { formatShard } from './shard.js'
import type { MergedReport } from './merge-parts.js'

/** More names than this are counted only. */
const maxNames = 20

export function formatMerged(report: MergedReport, { paint }: Look): string {
  const {
    verdict,
    parts,
    missing,
    unfinished,
    findings,
    ran,
    pieces: slices,
    reached,
    unreached,
    seconds,
  } = report
  const reporting = parts - missing.length
  const lines = [
    ...findings.flatMap(({ text, again, parts }) => [
      `${paint.bad(text)}  ${paint.faint(`found by ${partsOf(parts)}`)}`,
      ...(again === undefined ? [] : [`  again: ${again}`]),
    ]),
    ...(missing.length === 0 ? [] : [paint.bad(`without a report: ${partsOf(missing)}`)]),
    ...unfinished.map(({ state, ran, planned, part }) =>
      paint.bad(
        `part ${formatShard(part)} ${state === 'begun' ? 'ended with an error or still runs' : 'was stopped'}: ${ran} of ${planned} ${slices} ran`,
      ),
    ),
    coverageOf(reached, unreached),
    `${sentences[verdict]}: ${amount(ran)} ${slices} in ${reporting} of ${parts} parts, ${duration(seconds)} in all`,
  ]
  return `${lines.filter((line) => line !== '').join('\n')}\n`
}

const sentences: Readonly<Record<MergedReport['verdict'], string>> = {
  found: 'something is wrong',
  'found nothing': 'found nothing',
  incomplete: 'incomplete; nothing was found by what ran',
}

function partsOf(numbers: readonly number[]): string {
  const shown = numbers.slice(0, maxNames).join(', ')
  const more = numbers.length > maxNames ? ` and ${numbers.length - maxNames} more` : ''
  return `${numbers.length === 1 ? 'part' : 'parts'} ${shown}${more}`
}

function coverageOf(reached: readonly string[], unreached: readonly string[] | undefined): string {
  if (unreached === undefined)
    return reached.length === 0 ? '' : `covered: ${amount(reached.length)} different steps`
  const all = reached.length + unreached.length
  const shown = unreached.slice(0, maxNames).map((name) => `\n  ${name}`)
  const more = unreached.length > maxNames ? `\n  and ${unreached.length - maxNames} more` : ''
  const never = unreached.length === 0 ? '' : `; never:${shown.join('')}${more}`
  return `covered: ${reached.length} of ${all} transitions${never}`
}
