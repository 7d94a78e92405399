/**
 * `npm run bench`: compares Apache ZooKeeper and zoospec under the same loads. Prints a table of medians with ratios and
 * targets. Without Apache it measures zoospec alone.
 */
import { parseArgs } from 'node:util'
import { newestRelease } from '../install/apache-releases.js'
import { hasApache } from './contenders.js'
import { benchDisks } from './disks/bench-disks.js'
import { diskTable } from './disks/disk-table.js'
import { benchEnsembles } from './ensemble-rounds.js'
import { benchGrowth } from './growth/bench-growth.js'
import { growthTable } from './growth/growth-table.js'
import { benchLarge } from './large-rounds.js'
import { ensembleLoads, loads } from './loads.js'
import { benchOverload } from './overload/bench-overload.js'
import { hasHeld, overloadReport } from './overload/overload-report.js'
import { type Row, rows, table } from './report.js'
import { type BenchOptions, runRounds } from './rounds.js'
import { benchTls } from './tls-rounds.js'

const help = `npm run bench -- [ensemble | disks | large | tls | growth | overload] [options]
  ensemble          three servers of each in place of one: loads, a killed leader, a follower far behind, memory
  disks             writes with syncs of 0.5, 2 and 10 ms, on one server and three; needs Linux and gcc
  large             a million znodes: start, memory, the longest read during a snapshot
  tls               the port for TLS beside the plain one
  growth            each request, word, command and periodic job at N and 10 N; ends with 1 if one grows by more than 15.
                    Its options are --only, for rows whose name contains TEXT, and --json
  overload          three servers take all abusive clients for --seconds (600); ends with 1 if they don't hold, or need much memory
  --quick           one round, short loads, cold servers, a tenth of the sessions and znodes
  --rounds N        rounds of each contender (5; disks: 3)
  --seconds N       how long each load is measured (3; disks: 1)
  --max-warm-up N   each server first warms up until its rate stops rising, for at most N seconds (180)
  --warm-up N       further seconds that a load runs before each round (0.1)
  --processes N     generator processes that share a load (2 with one request outstanding, else 1)
  --only TEXT       only loads whose name contains TEXT; memory and start are measures of their own. Of ensembles: only
                    rows whose name contains TEXT; what is measured after the loads still runs them first. May be repeated
  --zoospec-only    without Apache
  --json            the rows and every round's values, as JSON on standard output
`

const subjects = ['ensemble', 'disks', 'large', 'tls', 'growth', 'overload']

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    quick: { type: 'boolean', default: false },
    rounds: { type: 'string' },
    seconds: { type: 'string' },
    'warm-up': { type: 'string' },
    'max-warm-up': { type: 'string' },
    processes: { type: 'string' },
    only: { type: 'string', multiple: true },
    'zoospec-only': { type: 'boolean', default: false },
    json: { type: 'boolean', default: false },
    help: { type: 'boolean', default: false },
  },
})

function number(given: string | undefined, name: string, otherwise: number): number {
  if (given === undefined) return otherwise
  const value = Number(given)
  if (!(value > 0)) throw new RangeError(`--${name} is "${given}"; expected a number above 0`)
  return value
}

async function main(): Promise<void> {
  if (values.help) {
    process.stdout.write(help)
    return
  }
  const say = (line: string) => process.stderr.write(`${line}\n`)
  const isAlone = values['zoospec-only'] || !hasApache
  const [what, ...more] = positionals
  if (!hasApache && what !== 'growth' && what !== 'overload')
    say(`Apache ZooKeeper ${newestRelease} is not installed (.ci/install java): zoospec is measured alone`)
  const { only, quick } = values
  const isAsked = (name: string) => only === undefined || only.some((text) => name.includes(text))
  const usual = what === 'disks' ? { rounds: 3, seconds: 1 } : { rounds: 5, seconds: 3 }
  const plan: BenchOptions = {
    contenders: isAlone ? ['zoospec'] : ['apache', 'zoospec'],
    loads: loads.filter(({ name }) => isAsked(name)),
    rounds: number(values.rounds, 'rounds', quick ? 1 : usual.rounds),
    leadInMs: number(values['warm-up'], 'warm-up', 0.1) * 1000,
    maxWarmUpMs: number(values['max-warm-up'], 'max-warm-up', quick ? 1 : 180) * 1000,
    measureMs: number(values.seconds, 'seconds', quick ? 1 : usual.seconds) * 1000,
    processes: values.processes === undefined ? null : number(values.processes, 'processes', 1),
    scale: quick ? 0.1 : 1,
    measures: { memory: isAsked('memory'), startup: isAsked('start') },
    progress: say,
  }
  if (more.length > 0 || (what !== undefined && !subjects.includes(what)))
    throw new RangeError(
      `"${positionals.join(' ')}" is not a benchmark; expected ${subjects.map((name) => `"${name}"`).join(', ')} or nothing`,
    )
  return measure(what, plan, isAsked)
}

function print<Result>(result: Result, format: (result: Result) => string): void {
  process.stdout.write(values.json ? `${JSON.stringify(result, null, 2)}\n` : `\n${format(result)}`)
}

const withoutCeiling = (lines: readonly Row[]): string => table(lines, { ceiling: new Map() })

async function measure(
  what: string | undefined,
  plan: BenchOptions,
  isAsked: (name: string) => boolean,
): Promise<void> {
  if (what === 'disks') return print(await benchDisks(plan, isAsked), diskTable)
  if (what === 'overload') {
    const measureMs = number(values.seconds, 'seconds', values.quick ? 20 : 600) * 1000
    const outcome = await benchOverload({ ...plan, measureMs }, isAsked)
    print(outcome, overloadReport)
    if (!hasHeld(outcome)) process.exitCode = 1
    return
  }
  if (what === 'growth') {
    const lines = await benchGrowth(isAsked, plan.progress)
    print(lines, growthTable)
    if (lines.some(({ isMarked }) => isMarked)) process.exitCode = 1
    return
  }
  if (what === 'tls') {
    process.stdout.write(await benchTls(plan))
    return
  }
  if (what === 'ensemble' || what === 'large') {
    const lines = await (what === 'large'
      ? benchLarge(plan)
      : benchEnsembles({ ...plan, loads: ensembleLoads }, isAsked))
    return print(lines, withoutCeiling)
  }
  const results = await runRounds(plan)
  const lines = rows(plan, results)
  const plainly = (_key: string, value: unknown) =>
    value instanceof Map ? (Object.fromEntries(value) as unknown) : value
  const json = JSON.stringify({ rows: lines, rounds: results }, plainly, 2)
  process.stdout.write(values.json ? `${json}\n` : `\n${table(lines, results)}`)
}

try {
  await main()
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`)
  process.exitCode = 1
}
