/** Logs at the start that a server doesn't check access control lists. */
import type { Logger } from '../base/platform/logger.js'
import type { ServerConfig } from './config/config.js'

export function reportOpenAccess({ skipAcl }: ServerConfig, logger: Logger): void {
  if (skipAcl)
    logger.warn(
      {},
      'skipACL=yes: access control lists are ignored, and every client may read and change everything',
    )
}
