/** `npm run clients-page`: tests the client libraries, and renews the page that compares them. */
import { readFileSync, writeFileSync } from 'node:fs'
import { ScratchFolder } from '../../src/base/io/scratch-folder.js'
import { clientsPage, type Tested, testedOn } from '../clients/clients-page.js'
import { judgeLibrary } from '../clients/judge-library.js'
import { libraries } from '../clients/libraries.js'

const { path: folder } = new ScratchFolder('clients')
const page = readFileSync('docs/client-libraries.md', 'utf8')
const tested: Tested[] = []
for (const library of libraries) {
  const { name } = library
  const why = await library.prepare(folder)
  if (why !== undefined) {
    process.stderr.write(`${name} is skipped, and keeps its column: ${why}\n`)
    const known = testedOn(page, name)
    if (known) tested.push(known)
    continue
  }
  const report = await judgeLibrary(library, folder)
  tested.push({ name, version: library.version(), report })
  const broken = report.results.filter(({ outcome }) => outcome === 'broken').length
  process.stdout.write(`${name}: ${broken} of ${report.results.length} cases failed\n`)
}
writeFileSync('docs/client-libraries.md', clientsPage(tested))
process.stdout.write('docs/client-libraries.md renewed\n')
