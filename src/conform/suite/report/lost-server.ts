/** The advice of `terminal-report.ts` after the server under test crashed or hung: the cases in flight, and the command for the next run. */
import { commandWord } from '../../../base/text/shell-word.js'
import { exitCodeOf, type Report } from './report.js'
import { isCrash } from '../oracle/deviation.js'

export const casesInFlight = ({ outages = [] }: Report): readonly string[] =>
  outages.flatMap(({ isPermanent, cases }) => (isPermanent ? cases.map(({ name }) => name) : []))

export function adviseNextRun(report: Report): readonly string[] {
  const { args, outages = [], results } = report
  // A baseline moves its fatal cases to the end, where they hide no other.
  if (report.fixed !== undefined && !results.some(({ skip }) => skip?.kind === 'prevented' && !skip.feature))
    return []
  if (args === undefined || !outages.some(({ isPermanent }) => isPermanent)) return []
  const advice = (purpose: string, words: readonly string[]) => [
    `restart the server; this command ${purpose}, and deletes the suite's leftovers:`,
    `  ${formatCommand(words)}`,
  ]
  if (args.includes('--update') && exitCodeOf(report) === 0)
    return advice('runs the fatal case last, records the rest', args)
  const [fatalCase, ...others] = casesInFlight(report)
  if (others.length > 0)
    return advice(
      'isolates the case',
      withFlag(args, '--at-once', () => '1'),
    )
  if (fatalCase !== undefined) return advice('tests the rest', [...args, '--except', fatalCase])
  // The initial probe of a feature appears among the results only if it has failed.
  const fatal = results.flatMap((each) =>
    each.deviation && isCrash(each.deviation) ? (each.case.feature ?? []) : [],
  )
  if (fatal.length === 0) return []
  return advice(
    'tests the rest',
    withFlag(args, '--without', (earlier) => [...earlier, ...fatal].join()),
  )
}

/** Replaces all occurrences of a flag by one, whose value is computed from the earlier values. */
function withFlag(
  args: readonly string[],
  flag: string,
  value: (earlier: readonly string[]) => string,
): readonly string[] {
  const words = args.flatMap((each) =>
    each.startsWith(`${flag}=`) ? [flag, each.slice(flag.length + 1)] : each,
  )
  const others = words.filter((each, at) => each !== flag && words[at - 1] !== flag)
  return [...others, flag, value(words.filter((_, at) => words[at - 1] === flag))]
}

export const formatCommand = (args: readonly string[]): string =>
  `npx zoospec conform ${args.map((word) => commandWord(word, process.platform)).join(' ')}`
