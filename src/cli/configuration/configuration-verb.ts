/** `zoospec configuration`: prints the keys of `zoo.cfg`, from the table that reads them, or checks a file. */
import { resolve } from 'node:path'
import { TlsError } from '../../base/tls/tls-settings.js'
import { checkTls, takeClientAddress } from '../../server/config/client-addresses.js'
import { ConfigError } from '../../server/config/config-error.js'
import { acceptsTls, type ServerConfig } from '../../server/config/config.js'
import { configurationPage } from '../../server/config/configuration-page.js'
import type { EnsembleConfig } from '../../server/config/ensemble-config.js'
import type { Environment } from '../../server/config/environment/environment.js'
import type { ReadConfig } from '../../server/config/read-config.js'
import { clientSasl } from '../../server/io/client-sasl.js'
import { silent } from '../../base/platform/logger.js'
import { findOwnLine, listsOnDisk } from '../../server/io/disk/configuration-files.js'
import { readSid } from '../../server/io/member.js'
import { TlsContext } from '../../server/io/tls/tls-context.js'
import { reportOpenAccess } from '../../server/report-open-access.js'
import { defineSyntax, parseArguments } from '../arguments/syntax.js'
import { serverSettings } from '../serve/server-settings.js'

export const syntax = defineSyntax({
  usage: 'configuration [zoo.cfg]',
  about: `Prints the reference of zoo.cfg, docs/configuration.md. With a file, it validates the file, its certificates and its JAAS file
without starting a server, and prints the warnings and errors.
Exit codes: 0: a server would start with it; 1: it would not; 2: wrong arguments.`,
  positional: { max: 1 },
  flags: {},
})

export async function main(
  args: readonly string[],
  output: { write(text: string): unknown } = process.stdout,
): Promise<number> {
  const [file] = parseArguments(syntax, args).positional
  if (file === undefined) {
    output.write(configurationPage())
    return 0
  }
  const { warnings, error } = await checkSettings(file, process.env)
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
async function checkSettings(file: string, environment: Environment): Promise<ConfigProblems> {
  const warnings: string[] = []
  const warn = (_: object, message: string): void => void warnings.push(message)
  const logger = { debug() {}, info() {}, warn, error: warn }
  try {
    const { config, ...read } = serverSettings(file, environment)
    warnings.push(...read.warnings)
    reportOpenAccess(config, logger)
    if (read.ensemble !== undefined) warnings.push(...takeOwnLine(config, read, read.ensemble, file))
    const { sslQuorum, portUnification, tls, quorumTls } = config
    if (acceptsTls(config)) await TlsContext.load(tls, logger)
    if (sslQuorum || portUnification) await TlsContext.load(quorumTls, logger)
    await clientSasl(config, logger)
    return { warnings, error: undefined }
  } catch (error) {
    if (error instanceof ConfigError || error instanceof TlsError) return { warnings, error: error.message }
    throw error
  }
}

/** Copies the client ports of the member's `server.N` line into `config`. @returns warnings, also for an unusable `myid` or stored list */
function takeOwnLine(
  config: ServerConfig,
  { membersFile, places }: Pick<ReadConfig, 'membersFile' | 'places'>,
  ensemble: EnsembleConfig,
  file: string,
): readonly string[] {
  let sid: bigint
  try {
    sid = readSid(resolve(config.dataDir), ensemble, membersFile, file)
    listsOnDisk(sid, ensemble, file, config, silent).decide()
  } catch (error) {
    if (error instanceof ConfigError) return [error.message]
    throw error
  }
  const name = `server.${sid}`
  const place = places.get(name) ?? membersFile
  takeClientAddress(config, { name, place, ...findOwnLine(sid, ensemble, file, config.dataDir)! }, places)
  return checkTls(config, places)
}
