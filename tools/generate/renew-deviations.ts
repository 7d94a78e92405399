/** `npm run generate deviations`: regenerates the list of Apache's deviations. */
import { writeFileSync } from 'node:fs'
import { deviationsPage } from './deviations-page.js'

writeFileSync('docs/deviations.md', deviationsPage())
process.stdout.write('docs/deviations.md regenerated\n')
