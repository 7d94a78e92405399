/** `zoospec conform`: reports which rules a server violates. */
import { usualPatience } from '../../conform/suite/ask-within.js'
import { compareRuns, describeResult } from '../../conform/suite/compare-targets.js'
import { UnusableTarget } from '../../conform/suite/suite-root.js'
import { runRandomPrograms } from '../../conform/suite/random-programs.js'
import { runSuite, type SuiteRun } from '../../conform/suite/run-suite.js'
import type { Result } from '../../conform/suite/result.js'
import { type Address, nameOf } from '../../conform/suite/target/target.js'
import { Interrupted, visitTarget } from '../../conform/suite/visit-target.js'
import { connectWhenReady } from '../../conform/suite/suite-sessions.js'
import { LaunchedTarget } from '../../conform/io/launched-target.js'
import { untilInterrupted } from '../terminal/interrupt.js'
import { type Output, progress, terminal } from '../terminal/output.js'
import { withProgressLines } from '../terminal/progress-lines.js'
import { levelOf, waiverOf, type Waivers } from '../../conform/suite/verdict.js'
import { conformArguments, type ConformArguments } from './conform-arguments.js'
import { conformHelp } from './conform-help.js'
import { printReport, tryReportFiles } from './write-report.js'

export function conform(args: readonly string[]): Promise<number> {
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
  const given = conformArguments(args)
  tryReportFiles(given.flags, conformHelp)
  const parsed = signal === undefined ? given : { ...given, options: { ...given.options, signal } }
  try {
    if (parsed.launch !== undefined) return await launch(parsed, parsed.launch, output)
    return parsed.other === undefined
      ? await report(parsed, output)
      : await compare(parsed, parsed.other, output)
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

/** Starts a server or an ensemble by the user's command, tests it, and stops it. */
async function launch(parsed: ConformArguments, command: string, output: Output): Promise<number> {
  const target = await LaunchedTarget.launch(command, parsed.servers, parsed.lines).catch((error: Error) => {
    throw new UnusableTarget(error.message)
  })
  const { addresses } = target
  const { patience = usualPatience, signal } = parsed.options
  try {
    for (const [at, address] of addresses.entries()) {
      const hasEnded = () => target.hasEnded(at + 1)
      const meeting = () => connectWhenReady(address, { hasEnded, patience, signal })
      const starting = () => `waiting until server ${at + 1} of ${addresses.length} creates sessions`
      const client = await withProgressLines(output, starting, meeting).catch((error: Error) => {
        const why = hasEnded() ? 'the command ended' : `${error.message}\nIt printed`
        throw new UnusableTarget(`${why}: ${target.outputOf(at + 1) || 'nothing'}`)
      })
      await client.close()
    }
    const options = { ...parsed.options, control: target }
    return await report({ ...parsed, addresses, options }, output)
  } finally {
    await target.remove()
  }
}

async function report(parsed: ConformArguments, output: Output): Promise<number> {
  const { addresses, waivers, flags } = parsed
  const began = performance.now()
  const { target, results, isPartial } = await playAll(parsed, output)
  progress(output, '')
  if (isPartial) output.aside.write('interrupted: the report covers the cases played so far\n')
  const seconds = (performance.now() - began) / 1000
  const common = { subject: nameOf(addresses), target: { ...addresses[0], addresses, ...target }, isPartial }
  return printReport({ ...common, results, waivers, seconds }, flags, output)
}

interface Outcome {
  readonly target: Readonly<Record<string, unknown>>
  readonly results: readonly Result[]
  /** It was interrupted. */
  readonly isPartial: boolean
}

async function playAll(parsed: ConformArguments, output: Output): Promise<Outcome> {
  const { addresses, waivers, random, options } = parsed
  let known: Omit<Outcome, 'isPartial'> = { target: {}, results: [] }
  try {
    const { target, faults, results } = await playCases(addresses, parsed, output)
    const { minSessionTimeout, maxSessionTimeout } = target.settings
    const found = { minSessionTimeout, maxSessionTimeout, missing: [...target.missing] }
    known = { target: found, results: [...faults, ...results] }
    if (random.milliseconds === 0) return { ...known, isPartial: false }
    const ended = (programs: number) => progress(output, `${programs} random programs played`)
    const programs = await visitTarget(addresses, options, (visit) =>
      runRandomPrograms(visit, { ...random, waivers, ended }),
    )
    return { ...known, results: [...known.results, programs], isPartial: false }
  } catch (error) {
    if (!(error instanceof Interrupted)) throw error
    return { ...known, results: [...known.results, ...error.results], isPartial: true }
  }
}

/** Prints the differences between two servers. The exit code is 1 if there are any. */
async function compare(parsed: ConformArguments, other: readonly Address[], output: Output): Promise<number> {
  const runs = [
    await playCases(parsed.addresses, parsed, output),
    await playCases(other, parsed, output),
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

function playCases(
  addresses: readonly Address[],
  { cases, options, waivers, flags }: ConformArguments,
  output: Output,
): Promise<SuiteRun> {
  let done = 0
  const printFailure = flags.has('json') ? () => {} : failurePrinter(output, waivers)
  const count = () => `${done} of ${cases.length} cases played`
  const ended = (result: Result) => {
    printFailure(result)
    if (cases.includes(result.case)) done++
    progress(output, count())
  }
  return withProgressLines(output, count, () => runSuite(addresses, cases, { ...options, ended }))
}

/** Prints failed cases to the standard error output as they occur, one line for each cause. */
function failurePrinter(output: Output, waivers: Waivers): (result: Result) => void {
  const printed = new Set<string>()
  return (result) => {
    const { case: of, deviation } = result
    if (deviation === undefined || waiverOf(result, waivers) !== undefined) return
    const cause = deviation.cause ?? of.name
    if (printed.has(cause)) return
    printed.add(cause)
    progress(output, '')
    output.aside.write(`${levelOf(deviation.rule).toUpperCase()} ${of.name}: ${deviation.why}\n`)
  }
}
