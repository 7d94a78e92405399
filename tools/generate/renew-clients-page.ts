/** `npm run generate clients-page`: tests the client libraries, and renews the page that compares them. */
import { readFileSync, writeFileSync } from 'node:fs'
import { ScratchFolder } from '../../src/base/io/scratch-folder.js'
import { allClientCases } from '../../src/conform/client/cases/index.js'
import {
  carryOver,
  type ClientResults,
  clientsPage,
  resultsFile,
  summarize,
  type LibraryRun,
} from '../clients/clients-page.js'
import { validateLibrary } from '../clients/validate-library.js'
import { libraries } from '../clients/libraries.js'

const { path: folder } = new ScratchFolder('clients')
const earlier = JSON.parse(readFileSync(resultsFile, 'utf8')) as ClientResults
const cases = allClientCases.filter(({ rules }) => rules.length > 0).map(({ name }) => name)
const tested: LibraryRun[] = []
for (const library of libraries) {
  const { name } = library
  const why = await library.prepare(folder)
  if (why !== undefined) {
    process.stderr.write(`${name} is skipped, and keeps its results: ${why}\n`)
    const known = carryOver(earlier, name, cases)
    if (known) tested.push(known)
    continue
  }
  const report = await validateLibrary(library, folder)
  tested.push(summarize(name, library.version(), report, cases))
  const broken = report.results.filter(({ outcome }) => outcome === 'broken').length
  process.stdout.write(`${name}: ${broken} of ${report.results.length} cases failed\n`)
}
const results = { cases, libraries: tested }
writeFileSync(resultsFile, `${JSON.stringify(results, null, 2)}\n`)
writeFileSync('docs/client-libraries.md', clientsPage(results))
process.stdout.write('docs/client-libraries.md renewed\n')
