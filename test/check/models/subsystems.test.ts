/** The small subsystems, explored completely. */
// runner: computes, large
import { explorationTests } from './explore-completely.js'

explorationTests({ watcher: 1256, tree: 1758, acl: 756, wire: 20 })
