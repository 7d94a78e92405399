/** A step of the build: writes the script of `zoospec completion`. It loads every command, which takes seconds. */
import { writeFileSync } from 'node:fs'
import { bashScript, builtScript } from '../../src/cli/completion.js'
import { commands } from '../../src/cli/commands.js'

writeFileSync(builtScript, await bashScript(commands))
