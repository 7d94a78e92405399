/** `zoospec configuration`: prints the keys of `zoo.cfg`, from the table that reads them, or checks a file. */
import { resolve } from 'node:path'
import { TlsError } from '../../base/tls/tls-settings.js'
import { checkTls, takeClientAddress } from '../../server/config/client-addresses.js'
import { ConfigError } from '../../server/config/config-error.js'
import { acceptsTls } from '../../server/config/config.js'
import { configurationPage } from '../../server/config/configuration-page.js'
import type { EnsembleConfig } from '../../server/config/ensemble-config.js'
import type { Environment } from '../../server/config/environment/environment.js'
import type { ReadConfig } from '../../server/config/read-config.js'
import { clientSasl } from '../../server/io/client-sasl.js'
import { checkStandalone } from '../../server/io/disk/check-standalone.js'
import { FileDisk } from '../../server/io/disk/file-disk.js'
import { findOwnLine } from '../../server/io/disk/configuration-files.js'
import { TlsContext } from '../../server/io/tls/tls-context.js'
import { reportOpenAccess } from '../../server/report-open-access.js'
import { StorageError } from '../../server/storage/errors.js'
import { foldersOf } from '../../server/storage/folders.js'
import { requireLogs } from '../../server/storage/log-folder.js'
import { defineSyntax, parseArguments, type Values } from '../arguments/syntax.js'
import { serverSettings } from '../serve/server-settings.js'
import { applyFlags, settingFlags } from '../serve/setting-flags.js'
import { checkAdminServer } from './check-admin.js'

export const syntax = defineSyntax({
  usage: 'configuration [zoo.cfg] [flags of serve]',
  about: `Checks a zoo.cfg, its certificates and its JAAS file without starting a server, and prints the warnings and errors.
For a member of an ensemble, it also compares the members in the file with those that are stored in the data directory.
Without a file, it prints the reference of all keys (docs/configuration.md).
Exit codes: 0: a server would start with it; 1: it would not; 2: wrong arguments.`,
  positional: { max: 1 },
  flags: settingFlags,
})

export async function main(
  args: readonly string[],
  output: { write(text: string): unknown } = process.stdout,
): Promise<number> {
  const { positional, flags } = parseArguments(syntax, args)
  const [file] = positional
  if (file === undefined) {
    output.write(configurationPage())
    return 0
  }
  const { warnings, error } = await checkSettings(file, process.env, flags)
  for (const line of [...warnings, ...(error === undefined ? [] : [error])]) output.write(`${line}\n`)
  const count = `${warnings.length} warning${warnings.length === 1 ? '' : 's'}`
  output.write(`${file}: ${count}, ${error === undefined ? 'no error' : 'and an error: no server starts'}\n`)
  return error === undefined ? 0 : 1
}

interface ConfigProblems {
  readonly warnings: readonly string[]
  /** Why a server would not start; undefined if it would. */
  readonly error: string | undefined
}

/** Reads everything that a server reads of its settings, and reports what its log would. */
async function checkSettings(
  file: string,
  environment: Environment,
  flags: Values<typeof settingFlags>,
): Promise<ConfigProblems> {
  const warnings: string[] = []
  const warn = (_: object, message: string): void => void warnings.push(message)
  const logger = { debug() {}, info() {}, warn, error: warn }
  try {
    const read = serverSettings(file, environment)
    const { config, ensemble } = read
    warnings.push(...read.warnings)
    warnings.push(...applyFlags(read, file, flags))
    reportOpenAccess(config, logger)
    if (ensemble === undefined) {
      checkStandalone(config.dataDir, read.alone, file, logger)
      requireLogs(
        new FileDisk(),
        foldersOf(resolve(config.dataDir), config.dataLogDir && resolve(config.dataLogDir)),
      )
    }
    // It loads a whole member.
    const sid =
      ensemble && (await import('./check-members.js')).checkMembers(read, ensemble, file, environment, logger)
    if (sid !== undefined) warnings.push(...takeOwnLine(read, ensemble!, sid, file))
    const { sslQuorum, portUnification, tls, quorumTls } = config
    if (acceptsTls(config)) await TlsContext.load(tls, logger)
    if (sslQuorum || portUnification) await TlsContext.load(quorumTls, logger)
    await clientSasl(config, logger)
    await checkAdminServer(config, logger)
    return { warnings, error: undefined }
  } catch (error) {
    if (error instanceof ConfigError || error instanceof StorageError || error instanceof TlsError)
      return { warnings, error: error.message }
    throw error
  }
}

/** Copies the client ports of the member's `server.N` line into `config`. @returns warnings */
function takeOwnLine(
  { config, membersFile, places }: ReadConfig,
  ensemble: EnsembleConfig,
  sid: bigint,
  file: string,
): readonly string[] {
  const name = `server.${sid}`
  const place = places.get(name) ?? membersFile
  takeClientAddress(config, { name, place, ...findOwnLine(sid, ensemble, file, config.dataDir)! }, places)
  return checkTls(config, places)
}
