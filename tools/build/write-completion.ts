/** A step of the build: writes the script of `zoospec completion`. It loads every verb, which takes seconds. */
import { writeFileSync } from 'node:fs'
import { bashScript, builtScript } from '../../src/cli/completion.js'
import { verbs } from '../../src/cli/verbs.js'

writeFileSync(builtScript, await bashScript(verbs))
