/**
 * The conformance suite as a library: the cases of `zoospec conform` without its combinations, for an implementer's own tests.
 * @module
 */
import { parseCases as parseSuiteCases } from './case-file.js'
import { readCases as readSuiteCases } from './io/read-cases.js'
import { type Case, CaseConverter, type Result, withoutKind } from './public-case.js'
import { runSuite, type SuiteOptions as RunnerOptions } from './run-suite.js'
import type { Address, Target } from './target/target.js'
import { shareWaivers, type Verdict, verdictOf, type Waivers } from './verdict.js'
import { Interrupted as InterruptedVisit } from './visit-target.js'

export type { Case, Result } from './public-case.js'
export type { Deviation } from './oracle/deviation.js'
export type { Release } from './target/releases.js'
export type { ServerAction as Deed, ServerControl } from './target/target.js'
export type { Address, Feature, Target } from './target/target.js'
export type { Verdict, Waivers } from './verdict.js'
export { UnusableTarget } from '../io/unusable-target.js'

/** The options of a run of the suite. */
export interface SuiteOptions extends Omit<RunnerOptions, 'cases' | 'ended'> {
  /** The cases to run, if they are known: only the operations that they need are tried before. */
  readonly cases?: readonly Case[]
  /** Called after each case. */
  readonly ended?: (result: Result) => void
}

/** The suite's results, in the order of its cases. */
export interface SuiteRun {
  readonly target: Target
  /** Operations that fail when tried alone, and the loss of the server. The cases that they prevent are skipped. */
  readonly faults: readonly Result[]
  readonly results: readonly Result[]
}

/** A visit that was ended before its work was done. */
export class Interrupted extends Error {
  override readonly name = 'Interrupted'
  constructor(
    message: string,
    /** The results until then; the other cases are skipped. */
    readonly results: readonly Result[] = [],
  ) {
    super(message)
  }
}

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
  { cases = readCases(), waivers = new Map(), ended, ...options }: ConformOptions = {},
): Promise<Conformance> {
  const addresses = [target].flat().map(({ host = '127.0.0.1', port }) => ({ host, port }))
  const converter = new CaseConverter()
  const suiteCases = cases.map((each) => converter.toSuiteCase(each))
  const run = await runSuite(addresses, suiteCases, {
    ...options,
    ended: (result) => ended?.(converter.toPublicResult(result)),
  }).catch((error: unknown) => {
    if (!(error instanceof InterruptedVisit)) throw error
    throw new Interrupted(error.message, converter.toPublicResults(error.results))
  })
  const suite = addresses.length > 1 ? ('ensemble' as const) : ('server' as const)
  const results = [...run.faults, ...run.results].map((each) => ({ ...each, suite }))
  return {
    target: run.target,
    faults: converter.toPublicResults(run.faults),
    results: converter.toPublicResults(run.results),
    verdict: verdictOf(shareWaivers(results, waivers), waivers),
  }
}

/**
 * Returns the suite's built-in cases. Filter them to run a part, as the example of {@link conform} does.
 * @param root the folder that contains `spec/`; zoospec's own by default
 * @throws CaseFileError if a case file is invalid
 * @throws Error with the code `ENOENT` if `root` has no folder `spec`
 */
export function readCases(root?: string): readonly Case[] {
  return readSuiteCases(root).map(withoutKind)
}

/**
 * Parses a case file. A case has only the clients' commands, since the spec computes the expected replies.
 * @param file the file's name, for errors and reports
 * @param before the heading of commands before the first heading
 * @throws CaseFileError with the file and line of an invalid heading or command
 * @example
 * ```js
 * import { parseCases } from 'zoospec/conform'
 *
 * const text = `# TREE-38: a name is taken for all clients
 * a: create /x
 * b: create /x`
 * const [own] = parseCases(text, 'own-cases.txt')
 * console.log(own.rules, own.steps.length) // [ 'TREE-38' ] 2
 * ```
 */
export function parseCases(text: string, file: string, before?: string): readonly Case[] {
  return parseSuiteCases(text, file, before).map(withoutKind)
}
