/** `zoospec configuration`: checks a server's settings, or prints the keys of `zoo.cfg` from the table that reads them. */
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { TlsError } from '../../base/tls/tls-settings.js'
import { ConfigError } from '../../server/config/config-error.js'
import { acceptsTls } from '../../server/config/config.js'
import { configurationPage } from '../../server/config/configuration-page.js'
import type { Environment } from '../../server/config/environment/environment.js'
import { clientSasl } from '../../server/io/client-sasl.js'
import { checkStandalone } from '../../server/io/disk/check-standalone.js'
import { previewRecovery } from '../../server/io/disk/preview-recovery.js'
import { TlsContext } from '../../server/io/tls/tls-context.js'
import { reportOpenAccess } from '../../server/report-open-access.js'
import { StorageError } from '../../server/storage/errors.js'
import { foldersOf } from '../../server/storage/folders.js'
import { defineSyntax, parseArguments } from '../arguments/syntax.js'
import { settingFlags } from '../serve/setting-flags.js'
import { findStartSettings, type StartSettings, takeOwnLine } from '../serve/start-settings.js'
import { checkAdminServer } from './check-admin.js'

export const syntax = defineSyntax({
  usage: 'configuration [zoo.cfg] [flags of serve]',
  about: `Checks a zoo.cfg, its certificates and its JAAS file without starting a server, and prints the warnings and errors.
For a member of an ensemble, it also compares the members in the file with those that are stored in the data directory.
Without a file, it checks what zoospec serve would read instead: the variables of container images, and options for Java. If nothing configures a server, it prints the reference of all keys (docs/configuration.md).
Exit codes: 0: a server would start with it; 1: it would not; 2: wrong arguments.`,
  positional: { max: 1 },
  flags: settingFlags,
})

export async function main(
  args: readonly string[],
  output: { write(text: string): unknown } = process.stdout,
  environment: Environment = process.env,
): Promise<number> {
  const { positional, flags } = parseArguments(syntax, args)
  const warnings: string[] = []
  let source = positional[0]
  let error: string | undefined
  try {
    const settings = findStartSettings(positional[0], flags, environment)
    const hasFlags = flags.given.size > 0
    if (!settings.isGiven && !hasFlags && settings.warnings.length === 0) {
      output.write(configurationPage())
      return 0
    }
    source = settings.file
    await checkSettings(settings, environment, warnings)
  } catch (thrown) {
    if (!(thrown instanceof ConfigError || thrown instanceof StorageError || thrown instanceof TlsError))
      throw thrown
    error = thrown.message
  }
  for (const line of [...warnings, ...(error === undefined ? [] : [error])]) output.write(`${line}\n`)
  const count = `${warnings.length} warning${warnings.length === 1 ? '' : 's'}`
  const verdict = error === undefined ? 'no error' : 'and an error: no server starts'
  output.write(`${source ?? 'the environment'}: ${count}, ${verdict}\n`)
  return error === undefined ? 0 : 1
}

/** Reads everything that a server reads of its settings. Throws what would stop it, and adds what its log would say to `warnings`. */
async function checkSettings(
  settings: StartSettings,
  environment: Environment,
  warnings: string[],
): Promise<void> {
  const warn = (_: object, message: string): void => void warnings.push(message)
  const logger = { debug() {}, info() {}, warn, error: warn }
  const { config, ensemble, file } = settings
  warnings.push(...settings.warnings)
  reportOpenAccess(config, logger)
  if (ensemble === undefined) {
    checkStandalone(config.dataDir, settings.alone, file ?? 'the environment', logger)
    const folders = foldersOf(resolve(config.dataDir), config.dataLogDir && resolve(config.dataLogDir))
    if (existsSync(folders.snapshots)) previewRecovery(folders, config)
  } else {
    // It loads a whole member.
    const sid = (await import('./check-members.js')).checkMembers(settings, ensemble, environment, logger)
    if (sid !== undefined) warnings.push(...takeOwnLine(settings, ensemble, sid))
  }
  const { sslQuorum, portUnification, tls, quorumTls } = config
  if (acceptsTls(config)) await TlsContext.load(tls, logger)
  if (sslQuorum || portUnification) await TlsContext.load(quorumTls, logger)
  await clientSasl(config, logger)
  await checkAdminServer(config, logger)
}
