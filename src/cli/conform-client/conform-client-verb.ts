/** `zoospec conform client`: reports which rules a client library violates. */
import { fileURLToPath } from 'node:url'
import { AdapterFault } from '../../conform/client/io/adapter.js'
import { allClientCases } from '../../conform/client/cases/index.js'
import { runClientPrograms } from '../../conform/client/random/run-programs.js'
import { runClientSuite } from '../../conform/client/run-client-suite.js'
import { wholeNumber } from '../arguments/whole-number.js'
import { baselineOf } from '../conform/baseline-argument.js'
import { waiversOf } from '../conform/waivers-argument.js'
import { printReport, tryReportFiles } from '../conform/write-report.js'
import { type Output, progress, terminal } from '../terminal/output.js'
import { withProgressLines } from '../terminal/progress-lines.js'
import { parseArguments, requireShell, UsageError } from '../usage.js'
import { conformClientFlags, conformClientHelp } from './conform-client-help.js'

const adapters = fileURLToPath(new URL('../../../../adapters', import.meta.url))

export function conformClient(args: readonly string[]): Promise<number> {
  // Without a listener Ctrl-C would skip the cleanup at exit. The clients end with this process.
  process.once('SIGINT', () => process.exit(130))
  return conformClientWith(args, terminal())
}

export async function conformClientWith(args: readonly string[], output: Output): Promise<number> {
  const { flags } = parseArguments(args, conformClientFlags, 0, conformClientHelp)
  tryReportFiles(flags, conformClientHelp)
  const given = flags.get('launch')
  if (typeof given !== 'string' || !given.includes('{servers}'))
    throw new UsageError(
      "conform client needs --launch 'COMMAND {servers}', which starts your client's adapter",
      conformClientHelp,
    )
  const command = given.replaceAll('{adapters}', adapters)
  const only = flags.get('only')
  const cases = allClientCases.filter(({ name }) => typeof only !== 'string' || name.includes(only))
  if (cases.length === 0) throw new UsageError(`no case has "${String(only)}" in its name`, conformClientHelp)
  const whole = (name: string, usual: number, most = 999) =>
    wholeNumber(flags, name, conformClientHelp, { usual, most })
  const random = {
    seed: whole('seed', Math.floor(Math.random() * 1e6), 1e9),
    milliseconds: 60_000 * whole('minutes', 0),
  }
  if (flags.has('seed') && random.milliseconds === 0)
    throw new UsageError('--seed is for random programs: add --minutes M', conformClientHelp)
  const waivers = waiversOf(flags, conformClientHelp)
  const baseline = baselineOf(flags, ['client'], conformClientHelp)
  requireShell('conform client')
  let done = 0
  let programs = 0
  const count = (): string =>
    programs === 0
      ? `${done} of ${cases.length} cases played`
      : `${programs} random programs of seed ${random.seed} played`
  const ended = (): void => {
    done++
    progress(output, count())
  }
  const options = { command, patience: 1000 * whole('patience', 15), atOnce: whole('at-once', 4), ended }
  const warn = (text: string): void => void output.aside.write(`${text}\n`)
  const began = performance.now()
  try {
    const results = await withProgressLines(output, count, async () => {
      const ofCases = await runClientSuite(cases, { ...options, warn })
      if (random.milliseconds === 0) return ofCases
      const played = (all: number): void => {
        programs = all
        progress(output, count())
      }
      return [...ofCases, await runClientPrograms(options, { ...random, waivers, ended: played }, ofCases)]
    })
    progress(output, '')
    const seconds = (performance.now() - began) / 1000
    return printReport(
      { subject: given, target: { command: given }, suite: 'client', results, waivers, baseline, seconds },
      flags,
      output,
    )
  } catch (error) {
    if (!(error instanceof AdapterFault)) throw error
    output.aside.write(`${error.message}\n`)
    return 2
  }
}
