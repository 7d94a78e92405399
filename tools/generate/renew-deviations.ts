/** `npm run generate deviations`: regenerates the lists of Apache's bugs. */
import { writeFileSync } from 'node:fs'
import { buildBugLists } from './bug-lists.js'

for (const [path, page] of await buildBugLists()) {
  writeFileSync(path, page)
  process.stdout.write(`${path} regenerated\n`)
}
