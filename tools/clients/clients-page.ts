/** Writes `docs/client-libraries.md`: what `zoospec conform client` finds in each library. */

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

export interface Tested {
  readonly name: string
  readonly version: string
  readonly report: ClientReport
}

const introduction = `# Client libraries compared

\`npm run clients-page\` writes this page: it runs [\`npx zoospec conform client\`](testing-a-client.md) on each library, without the random programs. A cell names the rule that a library violates; an empty cell is a passed case. A case is skipped if the library or its adapter lacks the feature.
[Findings](findings.md#client-libraries) explains the failures, with links to known reports. \`npx zoospec explain RULE\` prints a rule.
`

export function clientsPage(tested: readonly Tested[]): string {
  const names = tested[0]!.report.results.map(({ name }) => name)
  const cases = names.map((name) => {
    const cells = tested.map(({ report }) => {
      const result = report.results.find((each) => each.name === name)
      return result?.outcome === 'broken'
        ? `**${result.rule!}**`
        : result?.outcome === 'kept'
          ? ''
          : 'skipped'
    })
    return row([name, ...cells])
  })
  const failed = tested.map(
    ({ report }) => `${report.results.filter(({ outcome }) => outcome === 'broken').length}`,
  )
  const libraries = tested.map(({ name, version }) => `${name} ${version}`.trim())
  const choices = new Map(
    tested.flatMap(({ report }) => report.choices.map((each) => [each.text, each.rule])),
  )
  const chosen = [...choices].toSorted().map(([text, rule]) => {
    const cells = tested.map(({ report }) => (report.choices.some((each) => each.text === text) ? 'yes' : ''))
    return row([`${rule}: ${text}`, ...cells])
  })
  return [
    introduction,
    ...table(['case', ...libraries], [...cases, row(['failed cases', ...failed])]),
    '\nSome rules leave a choice to the library:\n',
    ...table(['choice', ...libraries], chosen),
    '',
  ].join('\n')
}

/** Reads a library's column from the page, for machines that can't test this library. */
export function testedOn(page: string, library: string): Tested | undefined {
  const rows = page
    .split('\n')
    .filter((line) => line.startsWith('| '))
    .map((line) => line.slice(2, -2).split(' | '))
  const column = rows[0]!.findIndex((cell) => `${cell} `.startsWith(`${library} `))
  if (column === -1) return undefined
  const results: ClientReport['results'][number][] = []
  const choices: ClientReport['choices'][number][] = []
  for (const cells of rows) {
    const [name, cell] = [cells[0]!, cells[column]!]
    const [, rule, text] = /^([A-Z]+-\d+).*?: (.*)/.exec(name) ?? []
    if (rule === undefined) continue
    if (rows.indexOf(cells) > rows.findIndex(([first]) => first === 'choice')) {
      if (cell === 'yes') choices.push({ rule, text: text! })
    } else if (cell.startsWith('**')) results.push({ name, outcome: 'broken', rule: cell.slice(2, -2) })
    else results.push({ name, outcome: cell === 'skipped' ? 'skipped' : 'kept' })
  }
  return { name: library, version: rows[0]![column]!.slice(library.length + 1), report: { results, choices } }
}

const row = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`

const table = (head: readonly string[], rows: readonly string[]): readonly string[] => [
  row(head),
  row(head.map(() => '---')),
  ...rows,
]
