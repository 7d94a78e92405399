/** `npm run generate commands`: renews the reference of the commands. */
import { writeFileSync } from 'node:fs'
import { commandsFile, commandsPage } from './commands-page.js'

writeFileSync(commandsFile, await commandsPage())
