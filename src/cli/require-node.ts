/** Ends the program on a Node.js that is too old. `main.ts` imports it first, because other modules use newer globals as they load. */
import { readManifest } from './own-version.js'

const needed = Number(/\d+/.exec(readManifest().engines.node)![0])

if (Number.parseInt(process.versions.node) < needed) {
  process.stderr.write(
    `zoospec needs Node.js ${needed} or later, but ${process.execPath} is ${process.versions.node}; install a newer one from https://nodejs.org\n`,
  )
  process.exit(2)
}
