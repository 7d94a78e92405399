/** `npm run pack`: the package `zoospec` as it is published. Arguments go to `npm pack`. */
import { root } from '../checkout.js'
import { packWithoutScripts } from './pack-staged.js'

await packWithoutScripts(root, process.argv.slice(2))
