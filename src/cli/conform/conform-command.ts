/** `zoospec conform`: reports which rules a server violates. */
import { Console } from 'node:console'
import type { Baseline } from '../../conform/suite/baseline/index.js'
import { summarizeVariant } from '../../conform/suite/report/formats.js'
import type { Result, Suite } from '../../conform/suite/result.js'
import {
  compareRuns,
  describeResult,
  Interrupted,
  type Listeners,
  openFirstSession,
  planSpares,
  RunningCases,
  runOnTarget,
  runSuite,
  type SuiteRun,
  withLaunched,
} from '../../conform/suite/run/index.js'
import {
  type Address,
  nameOf,
  passesConfig,
  type SpareTarget,
  UnusableTarget,
} from '../../conform/suite/target/index.js'
import { listKnownCases } from '../../conform/suite/select-cases.js'
import { withProgressLines } from '../terminal/progress-lines.js'
import { untilInterrupted } from '../terminal/interrupt.js'
import { type Output, progress, terminal } from '../terminal/output.js'
import { baselineOf } from './baseline-argument.js'
import { failurePrinter, withCaseProgress } from './case-progress.js'
import { type ConformArguments, parseWithoutCases, withCases } from './conform-arguments.js'
import { describeUnselected } from './only-argument.js'
import { printReport } from './write-report.js'

export { syntax } from './conform-arguments.js'

export function main(args: readonly string[]): Promise<number> {
  // What a variant logs must not land in the JSON.
  if (args.includes('--json')) globalThis.console = new Console(process.stderr)
  return untilInterrupted(async (signal) => {
    const code = await conformWith(args, terminal(), signal)
    // Connections to a silent server may stay open and keep the process alive.
    setTimeout(() => process.exit(code), 500).unref()
    return code
  })
}

export async function conformWith(
  args: readonly string[],
  output: Output,
  signal?: AbortSignal,
): Promise<number> {
  const given = await withVariant(parseWithoutCases(args))
  const parsed = {
    ...given,
    options: { ...given.options, running: new RunningCases(), ...(signal && { signal }) },
  }
  const { flags } = parsed
  const { launch } = flags
  try {
    // The other suites take long to load.
    if (flags.all) return await (await import('./conform-all.js')).conformAll(parsed, launch!, output)
    if (flags.compare !== undefined) return await compare(withCases(parsed), flags.compare, output)
    const loadBaseline = ({ cases }: ConformArguments) =>
      baselineOf(
        flags,
        { [suiteOf(parsed)]: cases },
        () => listKnownCases(flags),
        parsed.options.variantSpec?.variant.id,
      )
    // A mistake in the file is reported before any server is contacted. The cases are not known yet.
    loadBaseline(parsed)
    const test = (target: ConformArguments) => report(target, loadBaseline(target), output)
    return await (launch === undefined
      ? withServer(parsed, test)
      : withLaunched(withCases(parsed), launch, (line, work) => withProgressLines(output, line, work), test))
  } catch (error) {
    if (error instanceof Interrupted) {
      progress(output, '')
      output.aside.write('interrupted before the first case\n')
      return 2
    }
    if (!(error instanceof UnusableTarget)) throw error
    output.aside.write(`${error.message}\n`)
    return 2
  }
}

async function withVariant(parsed: ConformArguments): Promise<ConformArguments> {
  const file = parsed.flags.variant
  if (file === undefined) return parsed
  // The checker takes long to load.
  const { loadVariant } = await import('../../check/io/variant-file.js')
  const { VariantSpec } = await import('../../conform/suite/oracle/variant-spec.js')
  return { ...parsed, options: { ...parsed.options, variantSpec: new VariantSpec(await loadVariant(file)) } }
}

/** Connects before it generates the cases, unless a flag names some: a mistake there is reported without a server. */
async function withServer(
  parsed: ConformArguments,
  test: (target: ConformArguments) => Promise<number>,
): Promise<number> {
  const { addresses, flags, options } = parsed
  if (flags.case !== undefined || flags.only.length + flags.except.length > 0) return test(withCases(parsed))
  const firstSession = await openFirstSession(addresses[0]!, options)
  try {
    return await test(withCases({ ...parsed, options: { ...options, firstSession } }))
  } finally {
    await firstSession.close()
  }
}

const suiteOf = ({ addresses, servers }: ConformArguments): Suite =>
  Math.max(addresses.length, servers) > 1 ? 'ensemble' : 'server'

async function report(
  parsed: ConformArguments,
  baseline: Baseline | undefined,
  output: Output,
): Promise<number> {
  const { addresses, waivers, flags, options } = parsed
  const began = performance.now()
  const { target, behaviours, results, outages, repeats, unconfirmed, isPartial } = await withProgress(
    parsed,
    baseline,
    output,
    (listeners) => runOnTarget(parsed, { ...listeners, suite: suiteOf(parsed), baseline }, sparesFor(parsed)),
  )
  progress(output, '')
  if (isPartial) output.aside.write('interrupted: the report covers the cases played so far\n')
  const seconds = (performance.now() - began) / 1000
  const common = { subject: nameOf(addresses), target: { ...addresses[0], addresses, ...target }, isPartial }
  const suite = suiteOf(parsed)
  const variant = options.variantSpec && summarizeVariant(options.variantSpec.variant, results)
  return printReport(
    {
      ...common,
      args: parsed.args,
      unselected: describeUnselected(
        parsed.unselected,
        { ...flags, class: undefined }, // it leaves out only suites of --all
      ),
      leftOut: parsed.leftOut,
      without: flags.without,
      isOfEssential: parsed.isOfEssential,
      suite,
      outages: outages.map((each) => ({ ...each, suite })),
      repeats,
      unconfirmed,
      variant,
      behaviours: { [suite]: behaviours },
      results,
      waivers,
      baseline,
      seconds,
    },
    flags,
    output,
  )
}

/** The cases of an ensemble mostly wait for elections and timeouts, so two more ensembles share them, as with `--all`. */
function sparesFor(parsed: ConformArguments): readonly SpareTarget[] {
  const { launch, class: name } = parsed.flags
  if (name === undefined || launch === undefined || parsed.servers === 1 || !passesConfig(launch)) return []
  return planSpares(parsed, launch, 2)
}

/** Prints the differences between two servers. The exit code is 1 if there are any. */
async function compare(parsed: ConformArguments, other: readonly Address[], output: Output): Promise<number> {
  const runs = [
    await runCases(parsed.addresses, parsed, output),
    await runCases(other, parsed, output),
  ] as const
  progress(output, '')
  const differences = compareRuns(...runs)
  const names = runs.map(({ target }) => nameOf(target.addresses))
  for (const { name, results } of differences) {
    output.write(`${output.look.paint.strong(name)}\n`)
    for (const [at, result] of results.entries()) output.write(`  ${names[at]!}  ${describeResult(result)}\n`)
  }
  output.write(`${differences.length} of ${parsed.cases.length} cases differ\n`)
  return differences.length === 0 ? 0 : 1
}

function runCases(
  addresses: readonly Address[],
  parsed: ConformArguments,
  output: Output,
): Promise<SuiteRun> {
  const { cases, options } = parsed
  return withProgress({ ...parsed, addresses }, undefined, output, ({ ended }) =>
    runSuite(addresses, cases, { ...options, ended }),
  )
}

/** Prints the progress and the failures while the cases are run. */
function withProgress<T>(
  parsed: ConformArguments,
  baseline: Baseline | undefined,
  output: Output,
  run: (listeners: Listeners) => Promise<T>,
): Promise<T> {
  const { cases, flags } = parsed
  const printFailure = failurePrinter(output, flags, { ...parsed, suite: suiteOf(parsed), baseline })
  let [done, programs] = [0, 0]
  const count = () =>
    programs === 0
      ? `${done} of ${cases.length * flags.repeat} cases played`
      : `${programs} random programs played`
  const ended = (result: Result) => {
    printFailure(result)
    if (cases.includes(result.case)) done++
    progress(output, count())
  }
  const programEnded = (all: number) => {
    programs = all
    progress(output, count())
  }
  return withCaseProgress(output, count, parsed.options.running, () => run({ ended, programEnded }))
}
