/** Writes `docs/client-libraries.md`: what `zoospec conform client` finds in each library. */
import { readFileSync } from 'node:fs'

/** The part of a JSON report that the page shows. */
export interface ClientReport {
  readonly results: readonly {
    readonly name: string
    readonly outcome: 'kept' | 'broken' | 'skipped'
    /** The broken rule. */
    readonly rule?: string
  }[]
  readonly choices: readonly { readonly rule: string; readonly text: string }[]
}

/** One library's run. It has passed the cases that are not named. */
export interface LibraryRun {
  readonly name: string
  readonly version: string
  /** The violated rule of each failed case. */
  readonly failed: Readonly<Record<string, string>>
  readonly skipped: readonly string[]
  readonly choices: readonly string[]
}

export interface ClientResults {
  readonly cases: readonly string[]
  readonly libraries: readonly LibraryRun[]
}

/** The page's data, from which a library that isn't installed keeps its results. */
export const resultsFile = 'docs/client-libraries.json'

/** A case that the report lacks counts as skipped. */
export function summarize(
  name: string,
  version: string,
  { results, choices }: ClientReport,
  cases: readonly string[],
): LibraryRun {
  const broken = results.filter(({ outcome }) => outcome === 'broken')
  return {
    name,
    version,
    failed: Object.fromEntries(broken.map((result) => [result.name, result.rule!])),
    skipped: cases.filter(
      (each) => !results.some((result) => result.name === each && result.outcome !== 'skipped'),
    ),
    choices: choices.map(({ rule, text }) => `${rule}: ${text}`),
  }
}

/** A library's earlier results for the current cases. It has skipped those that are new. */
export function carryOver(
  earlier: ClientResults,
  name: string,
  cases: readonly string[],
): LibraryRun | undefined {
  const run = earlier.libraries.find((each) => each.name === name)
  if (run === undefined) return undefined
  return {
    ...run,
    failed: Object.fromEntries(Object.entries(run.failed).filter(([each]) => cases.includes(each))),
    skipped: cases.filter((each) => run.skipped.includes(each) || !earlier.cases.includes(each)),
  }
}

export function clientsPage({ cases, libraries }: ClientResults): string {
  const counts = libraries.map(({ name, version, failed, skipped }) => {
    const failures = Object.keys(failed).length
    return [`${name} ${version}`.trim(), cases.length - failures - skipped.length, failures, skipped.length]
  })
  const choices = [...new Set(libraries.flatMap((each) => each.choices))].toSorted()
  const chosen = choices.map((choice) => [
    choice,
    listNames(libraries.filter((each) => each.choices.includes(choice))),
  ])
  return `# Client libraries compared

\`npm run generate clients-page\` writes this page: it runs [\`npx zoospec conform client\`](testing-a-client.md) on each library, without the random programs.
A case is skipped if the library or its adapter lacks the feature. [The results](client-libraries.json) name all cases, and each library's failed and skipped ones.

${table(['library', 'passed', 'failed', 'skipped'], counts)}

## Failures

\`npx zoospec explain RULE\` prints a rule, and [the last section](#what-goes-wrong) explains each failure.

${table(['library', 'violated rules'], libraries.flatMap(failureRow))}

## Choices

Some rules leave a choice to the library:

${table(['choice', 'libraries'], chosen)}

## What goes wrong

${readFileSync('tools/clients/known-failures.md', 'utf8')}`
}

type Row = readonly (string | number)[]

function failureRow({ name, failed }: LibraryRun): readonly Row[] {
  const rules = [...new Set(Object.values(failed))].toSorted()
  return rules.length === 0 ? [] : [[name, rules.join(', ')]]
}

const listNames = (libraries: readonly LibraryRun[]): string => libraries.map(({ name }) => name).join(', ')

const table = (head: Row, rows: readonly Row[]): string =>
  [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n')
