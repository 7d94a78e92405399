/** The advice of `terminal-report.ts` after the server under test crashed or hung: the cases in flight, and the command for the next run. */
import { features } from '../target/target.js'
import type { Report } from './report.js'

export const casesInFlight = ({ outages = [] }: Report): readonly string[] =>
  outages.flatMap(({ isPermanent, cases }) => (isPermanent ? cases.map(({ name }) => name) : []))

export function adviseNextRun(report: Report): readonly string[] {
  const { args, outages = [], results } = report
  if (args === undefined || !outages.some(({ isPermanent }) => isPermanent)) return []
  const advice = (purpose: string, ...change: Change) => [
    `restart the server; this command ${purpose}, and deletes the suite's leftovers:`,
    `  npx zoospec conform ${withFlag(args, ...change)
      .map(quote)
      .join(' ')}`,
  ]
  if (casesInFlight(report).length > 1) return advice('isolates the case', '--at-once', () => '1')
  // The initial probe of a feature appears among the results only if it has failed.
  const fatal = Object.entries(features).flatMap(([feature, ops]) =>
    results.some((each) => each.case.name === `WIRE-44: ${ops.split(', ')[0]} is answered`) ? feature : [],
  )
  if (fatal.length === 0) return []
  return advice('tests the rest', '--without', (earlier) => [...earlier, ...fatal].join())
}

type Change = [flag: string, value: (earlier: readonly string[]) => string]

/** Replaces all occurrences of a flag by one, whose value is computed from the earlier values. */
function withFlag(args: readonly string[], ...[flag, value]: Change): readonly string[] {
  const words = args.flatMap((each) =>
    each.startsWith(`${flag}=`) ? [flag, each.slice(flag.length + 1)] : each,
  )
  const others = words.filter((each, at) => each !== flag && words[at - 1] !== flag)
  return [...others, flag, value(words.filter((_, at) => words[at - 1] === flag))]
}

const quote = (word: string): string =>
  /^[\w.,:=/@-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`
