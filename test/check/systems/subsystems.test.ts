/** The small subsystems, explored completely. */
// runner: computes, large
import { explorationTests } from './explore-completely.js'

explorationTests({ watcher: 1256, tree: 1025, acl: 550, wire: 20 })
