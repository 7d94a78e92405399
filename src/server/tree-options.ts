/** The options of a server's trees, from its configuration. */
import type { Zxid } from '../../spec/vocabulary/index.js'
import type { Compression } from '../base/platform/compression.js'
import type { Logger } from '../base/platform/logger.js'
import type { TreeOptions } from '../core/tree/data-tree.js'
import { crc32Of, type Crc32 } from '../core/tree/digest/crc32.js'
import type { DigestCheck } from '../core/tree/digest/tree-digest.js'
import { formatHex } from '../core/tree/zxid.js'
import type { ServerConfig } from './config/config.js'

export function treeOptions(config: ServerConfig, compression: Compression, logger: Logger): TreeOptions {
  const { extendedTypes, emulate353TtlNodes, digestEnabled } = config
  const digests = digestEnabled ? new DigestMismatches(crc32Of(compression), logger) : undefined
  return { extendedTypes, emulate353TtlNodes, digests }
}

/** Counts and reports transactions after which a tree differs from that of the server that proposed or logged them. */
class DigestMismatches implements DigestCheck {
  mismatches = 0
  /** The count at which the next one is logged: a tree that differs once does so after each transaction. */
  private nextLogged = 1

  constructor(
    readonly crc32: Crc32,
    private readonly logger: Logger,
  ) {}

  mismatch(zxid: Zxid): void {
    if (++this.mismatches < this.nextLogged) return
    this.nextLogged *= 10
    this.logger.error(
      { zxid: formatHex(zxid), mismatches: this.mismatches },
      'the digest of the tree is not the expected one: copy the directories of all servers before any restart, and run zoospec postmortem, which tells whose data to keep. If Apache wrote this data under a locale without UTF-8, znode names that are not ASCII cause this alarm although nothing is damaged',
    )
  }
}
