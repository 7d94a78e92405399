/** The commands `snapshot` and `restore` of Apache 3.9. */
import type { Logger } from '../../base/platform/logger.js'
import { BackupError } from '../backup/backup.js'
import type { Counter } from '../metrics/metric-group.js'
import { formatHex } from '../../core/tree/zxid.js'
import type { AdminResponse } from './admin-message.js'
import type { AdministeredServer } from './administered.js'
import { Unauthorized } from './authorize.js'
import { type GuardedCommand, result } from './command.js'

/** HTTP's status for each problem. */
const statuses = { busy: 409, invalid: 400, unavailable: 503, unknown: 504 } as const

/** @param elapsed milliseconds of a monotonic clock */
export function backupCommands(
  { config, metrics }: Pick<AdministeredServer, 'config' | 'metrics'>,
  elapsed: () => number,
  logger: Logger,
): readonly GuardedCommand[] {
  const snapshots = new RateLimit(config.adminRateIntervalMs, metrics.limitedSnapshots)
  const restorations = new RateLimit(config.adminRateIntervalMs, metrics.limitedRestores)

  /** Runs a command, or tells why it can't. */
  async function attempt(
    name: string,
    isEnabled: boolean,
    limit: RateLimit,
    run: () => Promise<AdminResponse>,
  ): Promise<AdminResponse> {
    if (!isEnabled) return result(name, { error: `admin.${name}.enabled is false` }, 503)
    if (!limit.allows(elapsed()))
      return result(
        name,
        {
          error: `only one in ${config.adminRateIntervalMs} ms is allowed (admin.rateLimiterIntervalInMS)`,
        },
        429,
      )
    try {
      return await run()
    } catch (error) {
      if (error instanceof Unauthorized) throw error
      if (error instanceof BackupError) return result(name, { error: error.message }, statuses[error.problem])
      logger.error({ err: error }, `the command ${name} failed`)
      return result(name, { error: 'failed; the log has the reason' }, 500)
    }
  }

  return [
    {
      kind: 'guarded',
      names: ['snapshot', 'snap'],
      method: 'GET',
      access: 'read',
      changes: true,
      run: ({ backup }, parameters, _, authorizeAgain) =>
        attempt('snapshot', config.adminSnapshotEnabled, snapshots, async () => {
          const { zxid, file, bytes } = await backup.snapshot()
          authorizeAgain()
          const headers = { last_zxid: formatHex(zxid), snapshot_size: String(bytes) }
          if (parameters.get('streaming')?.toLowerCase() === 'false')
            return result('snapshot', {}, 200, headers)
          return { status: 200, type: 'application/octet-stream', headers, body: { file } }
        }),
    },
    {
      kind: 'guarded',
      names: ['restore', 'rest'],
      method: 'POST',
      access: 'replace',
      changes: true,
      run: ({ backup }, _, body, authorizeAgain) =>
        attempt('restore', config.adminRestoreEnabled, restorations, async () => {
          const began = elapsed()
          const { zxid } = await backup.restore(body, authorizeAgain).catch((error: unknown) => {
            metrics.failedRestores.value++
            throw error
          })
          metrics.restores.add(elapsed() - began)
          return result('restore', { last_zxid: zxid })
        }),
    },
  ]
}

/** Allows one command in each interval. */
class RateLimit {
  private last = -Infinity

  /** @param interval milliseconds */
  constructor(
    private readonly interval: number,
    private readonly refusals: Counter,
  ) {}

  /** @param now milliseconds of a monotonic clock @returns whether this is the interval's first command */
  allows(now: number): boolean {
    if (now - this.last < this.interval) {
      this.refusals.value++
      return false
    }
    this.last = now
    return true
  }
}
