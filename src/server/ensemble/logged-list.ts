/** RECONFIGURATION-52: finds the configuration of the last reconfig in a tree. */
import type { Logger } from '../../base/platform/logger.js'
import type { DataTree } from '../../core/tree/data-tree.js'
import { configPath } from '../../core/tree/paths.js'
import { counterOf } from '../../core/tree/zxid.js'
import { ConfigError } from '../config/config-error.js'
import { readConfigText } from '../config/dynamic-config.js'
import type { EnsembleConfig } from '../config/ensemble-config.js'

/** Undefined if no reconfig is applied to the tree. */
export function findLoggedList(tree: DataTree, logger: Logger): EnsembleConfig | undefined {
  const node = tree.get(configPath)
  // RECONFIGURATION-61: a client's setData leaves another Stat.
  if (node?.version !== -1 || counterOf(node.mzxid) === 0n) return undefined
  try {
    const list = readConfigText(Buffer.from(node.data ?? []).toString(), configPath)
    return list.version === node.mzxid ? list : undefined
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error
    logger.warn({}, `${error.message}; ignored`)
    return undefined
  }
}
