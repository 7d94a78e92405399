/** Adapts a standalone server or ensemble member in this process to the admin server's interface, for `open-admin.ts`. */
import { hostname } from 'node:os'
import type { AdministeredServer } from '../../admin/administered.js'
import type { Backup } from '../../backup/backup.js'
import type { ServerConfig } from '../../config/config.js'
import { publicProperties } from '../../config/secrets.js'
import type { ServerCore } from '../../core.js'
import type { MemberStatus } from '../../ensemble/member-status.js'
import type { ServerMetrics } from '../../metrics/server-metrics.js'
import { processInfo } from '../process-info.js'

/** A standalone server, or a member of an ensemble. */
export interface OwnServer {
  /** What serves clients at the moment. */
  readonly core: ServerCore | undefined
  /** Undefined for a standalone server. */
  readonly status?: MemberStatus
  readonly backup: Backup
  readonly metrics: ServerMetrics
}

/** @param configurationText the text of `zoo.cfg`; null without one */
export function administered(
  server: OwnServer,
  config: ServerConfig,
  configurationText: string | null,
): AdministeredServer {
  return {
    config,
    configurationText,
    version: processInfo.version,
    get core() {
      return server.core
    },
    get member() {
      return server.status
    },
    get backup() {
      return server.backup
    },
    metrics: server.metrics.admin,
    environment: () => processInfo.environment(),
    properties: () => [...processInfo.environment(), ...settings(configurationText ?? '')],
  }
}

/** Names that lead to this server, in small letters. */
export function namesOf(server: OwnServer, { adminAddress }: ServerConfig): ReadonlySet<string> {
  const members = [...(server.status?.members.values() ?? [])]
  const hosts = members.flatMap(({ quorum }) => quorum.map(({ host }) => host))
  return new Set([hostname(), adminAddress, ...hosts].map((name) => name.toLowerCase()))
}

/** Apache makes a system property of each line of `zoo.cfg`. */
function settings(text: string): readonly (readonly [string, string])[] {
  return publicProperties(text).map(({ key, value }) => [
    key.startsWith('zookeeper.') ? key : `zookeeper.${key}`,
    value,
  ])
}
