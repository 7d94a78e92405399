/** The flags of `zoospec serve` that override keys of `zoo.cfg`, which has their ranges and defaults. */
import { resolve } from 'node:path'
import { checkAdmin } from '../../server/config/check-access.js'
import { hasAdmin } from '../../server/config/config.js'
import { ConfigError, type ReadConfig, setKey } from '../../server/config/read-config.js'
import * as flag from '../arguments/flag.js'
import type { Values } from '../arguments/syntax.js'

export const settingFlags = {
  'client-port': flag.text('N', 'the TCP port for clients (default 2181; 0: any free port)'),
  'data-dir': flag.text(
    'D',
    'the directory for snapshots and logs (default ./zoospec-data, but only without a file)',
  ),
  'admin-port': flag.text(
    'N',
    'offer a status page, backups and other commands by HTTP on this port, such as 8080',
  ),
}

/** Changes the settings, and checks what depends on the flags. Throws {@link ConfigError}. @returns warnings */
export function applyFlags(
  { config, places }: ReadConfig,
  file: string | undefined,
  { 'client-port': clientPort, 'data-dir': dataDir, 'admin-port': adminPort }: Values<typeof settingFlags>,
): readonly string[] {
  if (clientPort !== undefined) setKey(config, 'clientPort', clientPort, '--client-port')
  if (dataDir !== undefined) setKey(config, 'dataDir', dataDir, '--data-dir')
  // Such a server would seem to have lost its data whenever it is started in another directory.
  else if (file !== undefined && !places.has('dataDir'))
    throw new ConfigError(
      `${file}: dataDir is not set; expected a line such as dataDir=${resolve(config.dataDir).replaceAll('\\', '/')}, or the flag --data-dir`,
    )
  if (adminPort !== undefined) {
    setKey(config, 'admin.serverPort', adminPort, '--admin-port')
    config.adminEnabled = true
    checkAdmin(config, places)
  }
  const key = [...places.keys()].find((each) => each.startsWith('admin.'))
  if (key === undefined || hasAdmin(config) || config.adminEnabled === false) return []
  return [
    `${places.get(key)}: ${key} has no effect, because the admin server is off; add admin.enableServer=true`,
  ]
}
