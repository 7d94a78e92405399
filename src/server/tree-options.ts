/** The options of a server's trees, from its configuration. */
import type { Compression } from '../base/platform/compression.js'
import type { Logger } from '../base/platform/logger.js'
import type { TreeOptions } from '../core/tree/data-tree.js'
import { crc32Of } from '../core/tree/digest/crc32.js'
import type { ServerConfig } from './config/config.js'
import { DigestMismatches } from './digest-mismatches.js'

export function treeOptions(config: ServerConfig, compression: Compression, logger: Logger): TreeOptions {
  const { extendedTypes, emulate353TtlNodes, digestEnabled } = config
  const digests = digestEnabled ? new DigestMismatches(crc32Of(compression), logger) : undefined
  return { extendedTypes, emulate353TtlNodes, digests }
}
