/** Audit records about the process itself. */
import type { Logger } from '../../base/platform/logger.js'
import { AuditLog } from '../audit/audit-log.js'
import type { ServerConfig } from '../config/config.js'
import { processInfo } from './process-info.js'

/** Starts a server, and records that. */
export async function startAudited<Server>(
  config: ServerConfig,
  logger: Logger,
  start: () => Promise<Server>,
): Promise<Server> {
  const audit = auditOf(config, logger)
  try {
    const server = await start()
    audit?.server('serverStart', 'success')
    return server
  } catch (error) {
    audit?.server('serverStart', 'failure')
    throw error
  }
}

/** The server is told to stop. */
export function auditStop(config: ServerConfig, logger: Logger): void {
  auditOf(config, logger)?.server('serverStop', 'invoked')
}

function auditOf({ auditEnabled }: ServerConfig, logger: Logger): AuditLog | undefined {
  const user = new Map(processInfo.environment()).get('user.name')!
  return auditEnabled ? new AuditLog(logger, user) : undefined
}
