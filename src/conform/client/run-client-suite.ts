/** The test runner of `zoospec conform client`: runs cases concurrently, each with its own client and servers. */
import { runScriptedCases, type RunOptions } from '../suite/scripted-cases.js'
import { type Result, skipped } from '../suite/result.js'
import type { ClientCase } from './client-case.js'
import type { ClientStageOptions } from './client-stage.js'
import { AdapterFault, expectedLines } from './io/adapter.js'
import { type ClientCaseOutcome, runClientCase, suiteStalled } from './run-client-case.js'

export interface ClientSuiteOptions extends ClientStageOptions, RunOptions {
  /** Called once if the adapter prints lines that the suite ignores. */
  readonly warn?: (text: string) => void
  /** The rules of cases that are known to fail, and that this run leaves out. */
  readonly knownRules?: readonly string[]
}

/** Results in the order of the cases. Throws {@link AdapterFault} if the adapter doesn't answer its first call. */
export async function runClientSuite(
  cases: readonly ClientCase[],
  options: ClientSuiteOptions,
): Promise<readonly Result[]> {
  await rehearse(options)
  const outcome = new Map<ClientCase, ClientCaseOutcome>()
  await runScriptedCases(cases, options, async (each) => {
    outcome.set(each, await runClientCase(each, options))
    return outcome.get(each)!.result
  })
  const all = cases.map((each) => outcome.get(each)!)
  const stray = all.find(({ strayLine }) => strayLine !== undefined)?.strayLine
  if (stray !== undefined) options.warn?.(`ignored: ${stray}\n${expectedLines}`)
  const keepsWatches = all.some(({ verdict }) => verdict?.sendsSetWatches)
  // Two passes: the first finds the rules that their own cases report, and the second suppresses those in other cases.
  const found = reportedRules(all.map((each) => withFindings(each, () => true, keepsWatches)))
  const reported = new Set([...found, ...(options.knownRules ?? [])])
  return all.map((each) => withFindings(each, (rule) => reported.has(rule), keepsWatches))
}

/** The rules that a case about them has found violated. */
export const reportedRules = (results: readonly Result[]): ReadonlySet<string> =>
  new Set(
    results.flatMap(({ case: { rules }, deviation }) => rules.filter((rule) => rule === deviation?.rule)),
  )

/**
 * The result of a case with the oracle's findings. A mistake that shows on every connection would fail most cases and hide other mistakes
 * there. So a finding outside the case's own rules counts only if no case about its rule reports it.
 * @param keepsWatches whether the client has sent `setWatches` in any case
 */
export function withFindings(
  { result, verdict }: ClientCaseOutcome,
  isReported: (rule: string) => boolean = () => false,
  keepsWatches = false,
): Result {
  if (verdict === undefined) return result
  // A random program (it has no rules) hits a reported bug only by timing, so it is skipped instead of failed.
  if (result.case.rules.length === 0 && result.deviation && isReported(result.deviation.rule))
    return skipped(result.case, {
      kind: 'setup',
      text: `a violation of ${result.deviation.rule} has ended it, which a case reports`,
    })
  const { findings, dropped } = verdict
  const all = dropped && keepsWatches ? [...findings, dropped] : findings
  const own = all.find(({ rule }) => result.case.rules.includes(rule))
  const deviation = own ?? result.deviation ?? all.find(({ rule }) => !isReported(rule))
  const chosen =
    dropped && !keepsWatches ? [{ rule: 'CLIENT-82', text: 'watches end with the connection' }] : []
  const choices = [...(result.choices ?? []), ...chosen]
  return { ...result, choices, ...(deviation && { outcome: 'failed', deviation }) }
}

/** A smoke test without faults. A failure is blamed on the adapter, unless the oracle finds a bug in the client. */
async function rehearse(options: ClientStageOptions): Promise<void> {
  const run: ClientCase['run'] = async (stage) => stage.start(await stage.proxy())
  const rehearsal = { name: 'the adapter answers a call', rules: [], file: '', run }
  const { result, verdict, strayLine } = await runClientCase(rehearsal, options)
  const isValidated = result.outcome === 'failed' && verdict === undefined
  if (result.outcome === 'passed' || isValidated || result.skip === suiteStalled) return
  if (strayLine !== undefined) throw new AdapterFault(`${strayLine}\n${expectedLines}`)
  const lines = result.transcript.map((line) => `\n  ${line}`).join('')
  throw new AdapterFault(
    `the first call on a healthy server fails: ${result.deviation?.why ?? result.why}${lines}`,
  )
}
