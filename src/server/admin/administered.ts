/** The part of a server that the admin server needs. */
import type { Backup } from '../backup/backup.js'
import type { ServerConfig } from '../config/config.js'
import type { ServerCore } from '../core.js'
import type { MemberStatus } from '../ensemble/member-status.js'
import type { AdminMetrics } from '../metrics/admin-metrics.js'

export interface AdministeredServer {
  readonly version: string
  readonly config: ServerConfig
  /** The part that serves clients; undefined while the server has no leader. */
  readonly core: ServerCore | undefined
  /** Undefined for a standalone server. */
  readonly member: MemberStatus | undefined
  readonly backup: Backup
  readonly metrics: AdminMetrics
  /** The text of `zoo.cfg`; null without one. */
  readonly configurationText: string | null
  /** The process and its machine, as `envi` shows them. */
  environment(): readonly (readonly [string, string])[]
  /** The settings as Java's system properties, passwords hidden. */
  properties(): readonly (readonly [string, string])[]
}
