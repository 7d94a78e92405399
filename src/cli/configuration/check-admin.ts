/** Tells `zoospec configuration` whether the admin server could listen, also while the server's earlier process still runs. */
import { existsSync } from 'node:fs'
import { createServer } from 'node:net'
import { resolve } from 'node:path'
import { listen } from '../../base/io/listening.js'
import type { Logger } from '../../base/platform/logger.js'
import { adminPortOf, hasAdmin, type ServerConfig } from '../../server/config/config.js'
import { adminPortError, loadAdminTls } from '../../server/io/admin/open-admin.js'
import { dataDirBehind } from '../../server/io/probe/probe-admin.js'
import { foldersOf } from '../../server/storage/folders.js'
import { adminOf } from '../status/configured-server.js'

/** Milliseconds. */
const timeout = 5000

/** Throws ConfigError or TlsError if the server wouldn't start. */
export async function checkAdminServer(config: ServerConfig, logger: Logger): Promise<void> {
  if (!hasAdmin(config)) return
  await loadAdminTls(config, logger)
  const admin = await adminOf(config)
  // People check a file before they set up its machine, or on another one.
  if (admin === undefined || !existsSync(config.dataDir)) return
  const probe = createServer()
  try {
    await listen(probe, { host: config.adminAddress, port: adminPortOf(config) })
    await new Promise((closed) => probe.close(closed))
  } catch (error) {
    const holder = await dataDirBehind(admin.commands, admin.tls, timeout)
    if (holder !== foldersOf(resolve(config.dataDir), null).snapshots) throw adminPortError(error, config)
  }
}
