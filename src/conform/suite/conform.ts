/**
 * The conformance suite as a library: the cases of `zoospec conform` without its combinations, for an implementer's own tests.
 * @module
 */
import type { Case } from './case.js'
import { readCases } from './io/read-cases.js'
import type { SuiteOptions } from './run/options.js'
import { runSuite } from './run/run-suite.js'
import type { SuiteRun } from './run/suite-results.js'
import type { Address } from './target/target.js'
import { shareWaivers, type Verdict, verdictOf, type Waivers } from './verdict.js'

export { readCases, type Case, type SuiteOptions, type SuiteRun }
export { parseCases } from './case-file.js'
export { Interrupted } from './run/open-target.js'
export type { Result } from './result.js'
export type { Skip } from './skip.js'
export type { Deviation } from './oracle/deviation.js'
export type { Release } from './target/releases.js'
export type { ServerAction, ServerControl } from './target/target.js'
export type { Address, Feature, Target } from './target/target.js'
export type { Verdict, Waivers } from './verdict.js'
export { UnusableTarget } from '../io/unusable-target.js'

/** The options of {@link conform}. */
export interface ConformOptions extends SuiteOptions {
  /** All of `readCases()` by default. */
  readonly cases?: readonly Case[]
  /** Rules that the target breaks on purpose, in all cases or in one, with the reasons. */
  readonly waivers?: Waivers
}

/** The result of {@link conform}: each case's result, and the verdict. */
export interface Conformance extends SuiteRun {
  readonly verdict: Verdict
}

/** The server's address; the host is this machine by default. */
export type Where = Partial<Address> & Pick<Address, 'port'>

/**
 * Tests a server, or an ensemble given as a list, against the spec. A broken rule shows in the verdict, and is not thrown.
 * @throws UnusableTarget if no ZooKeeper server answers, or the suite can't create its own znode
 * @throws Interrupted if the signal aborts. The error has the results so far
 * @example
 * ```js
 * import { conform, readCases } from 'zoospec/conform'
 * import { startServer } from 'zoospec/server'
 *
 * const server = await startServer()
 * const cases = readCases().filter(({ name }) => name.includes('created twice'))
 * const { verdict } = await conform({ port: server.port }, { cases })
 * console.log(verdict) // conformant
 * await server.stop()
 * ```
 */
export async function conform(
  target: Where | readonly Where[],
  { cases = readCases(), waivers = new Map(), ...options }: ConformOptions = {},
): Promise<Conformance> {
  const addresses = [target].flat().map(({ host = '127.0.0.1', port }) => ({ host, port }))
  const run = await runSuite(addresses, cases, options)
  const suite = addresses.length > 1 ? ('ensemble' as const) : ('server' as const)
  const results = [...run.faults, ...run.results].map((each) => ({ ...each, suite }))
  return { ...run, verdict: verdictOf(shareWaivers(results, waivers), waivers) }
}
