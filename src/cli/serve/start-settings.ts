/** The settings with which a server starts. `zoospec serve` and `zoospec configuration` share them, so that they can't disagree. */
import { checkTls, takeClientAddress } from '../../server/config/client-addresses.js'
import type { EnsembleConfig } from '../../server/config/ensemble-config.js'
import type { Environment } from '../../server/config/environment/environment.js'
import { findOwnLine } from '../../server/io/disk/configuration-files.js'
import type { Values } from '../arguments/syntax.js'
import { mountedFile } from './container-files.js'
import { type ServerSettings, serverSettings } from './server-settings.js'
import { applyFlags, type settingFlags } from './setting-flags.js'

export interface StartSettings extends ServerSettings {
  /** `zoo.cfg`, if there is one. */
  readonly file: string | undefined
  readonly flags: Values<typeof settingFlags>
  /** A member's number if neither `myid` nor a variable has one. Only the container images have such a default. */
  readonly defaultSid: string | undefined
}

/** The settings of a file or of the environment, and the flags, which override both. Throws `ConfigError`. */
export function findStartSettings(
  namedFile: string | undefined,
  flags: Values<typeof settingFlags>,
  environment: Environment,
): StartSettings {
  const file = namedFile ?? mountedFile(environment)
  const read = serverSettings(file, environment)
  const warnings = [...read.warnings, ...applyFlags(read, file, flags)]
  return { ...read, warnings, file, flags, defaultSid: namedFile === undefined ? '1' : undefined }
}

/** Copies the client ports of a member's `server.N` line into `config`. Throws `ConfigError`. @returns warnings */
export function takeOwnLine(
  { config, membersFile, places, file, flags }: StartSettings,
  ensemble: EnsembleConfig,
  sid: bigint,
): readonly string[] {
  const name = `server.${sid}`
  const place = places.get(name) ?? membersFile
  const line = { name, place, ...findOwnLine(sid, ensemble, file, config.dataDir)! }
  if (flags['client-port'] === undefined) takeClientAddress(config, line, places)
  else takeClientAddress(config, { ...line, client: undefined }, new Map([...places, ['clientPort', 'flag']]))
  return checkTls(config, places)
}
