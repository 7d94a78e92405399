/** The files beside a server's settings: `zoo.cfg`, and `myid`, as container images write it. */
import { existsSync, readFileSync } from 'node:fs'
import { basename, dirname, isAbsolute, join } from 'node:path'
import type { Logger } from '../../base/platform/logger.js'
import { ConfigError } from '../../server/config/config-error.js'
import { type Environment, ownNumber } from '../../server/config/environment/container-variables.js'
import type { EnsembleConfig } from '../../server/config/ensemble-config.js'
import { FileDisk } from '../../server/io/disk/file-disk.js'
import { withOwner } from '../../server/io/disk/file-owners.js'
import { reasonOf } from '../../server/storage/errors.js'
import { decodeText, hasInvalidBytes, invalidBytes } from '../../base/text/decode-text.js'
import { withScripts } from './start-scripts.js'

const disk = new FileDisk()

/**
 * `zoo.cfg` in the folder `ZOO_CONF_DIR`, or `ZOOCFGDIR` as Apache's scripts name it, if there is one. `ZOOCFG` names another file,
 * which then must exist.
 */
export function mountedFile(environment: Environment): string | undefined {
  const { ZOO_CONF_DIR, ZOOCFGDIR, ZOOCFG } = environment
  const folders = [ZOO_CONF_DIR, ZOOCFGDIR].flatMap((folder) => folder || [])
  if (ZOOCFG && (isAbsolute(ZOOCFG) || folders.length === 0)) return ZOOCFG
  if (folders.length === 0) return undefined
  // Debian's script names a path in Debian's folder, even in a copy.
  const assigned = withScripts(environment, undefined).environment['ZOOCFG'] ?? ''
  const name = (isAbsolute(assigned) ? basename(assigned) : assigned) || 'zoo.cfg'
  const files = folders.map((folder) => join(folder, name))
  return files.find((file) => existsSync(file)) ?? (name === 'zoo.cfg' ? undefined : files[0])
}

export function readText(file: string, advice = 'name a zoo.cfg, or omit it for the defaults'): string {
  let text: string
  try {
    text = decodeText(readFileSync(file))
  } catch (error) {
    throw new ConfigError(`${file} can't be read (${reasonOf(withOwner(error))}); ${advice}`)
  }
  const garbled = text.split('\n').findIndex((line) => hasInvalidBytes(line.replace(/(^|\s)#.*|^\s*!.*/, '')))
  if (garbled !== -1) throw new ConfigError(`${file}:${garbled + 1}: ${invalidBytes}`)
  return text
}

/** Writes the settings of variables to `ZOO_CONF_DIR`, which gets copies of newer lists too. @returns the file, if it is written */
export function writeZooCfg(
  { ZOO_CONF_DIR: folder }: Environment,
  text: string,
  warnings: string[],
): string | undefined {
  if (!folder) return undefined
  const file = join(folder, 'zoo.cfg')
  try {
    writeOwned(file, text)
    return file
  } catch (error) {
    warnings.push(
      `${file} can't be written (${(error as Error).message}), so only dataDir has the ensemble's members`,
    )
    return undefined
  }
}

/** A member's number from a variable, or `fallback`. Throws {@link ConfigError} for a number that no server of the ensemble has. */
export function findGivenSid(
  environment: Environment,
  { members }: EnsembleConfig,
  fallback?: string,
): bigint | undefined {
  const own = ownNumber(environment)
  const given = own?.number ?? fallback
  if (given === undefined) return undefined
  if (/^\d+$/.test(given) && members.has(BigInt(given))) return BigInt(given)
  throw new ConfigError(
    `${own?.from ?? 'ZOO_MY_ID'} is ${own === undefined ? 'missing' : `"${given}"`}; expected the number of this server: ${[...members.keys()].join(', ')}`,
  )
}

/** Writes the number of {@link findGivenSid} where `dataDir` has none. Throws {@link ConfigError}. */
export function writeMyid(
  environment: Environment,
  dataDir: string,
  ensemble: EnsembleConfig,
  logger: Logger,
  fallback?: string,
): void {
  const file = join(dataDir, 'myid')
  if (existsSync(file)) {
    const own = ownNumber(environment)
    if (own === undefined) return
    const kept = disk.read(file).toString().trim()
    if (own.number !== kept)
      logger.warn({ file }, `${own.from} is ${own.number}, but ${file} holds ${kept}, which is used`)
    return
  }
  const given = findGivenSid(environment, ensemble, fallback)
  if (given === undefined) return
  try {
    writeOwned(file, `${given}\n`)
  } catch (error) {
    throw new ConfigError(
      `${file} can't be written (${(error as Error).message}); choose another dataDir, or let this user write there`,
    )
  }
}

/** Creates a file and its folder, for the owner of the folder above. */
function writeOwned(path: string, text: string): void {
  disk.makeFolder(dirname(path))
  const file = disk.create(path)
  try {
    file.append(Buffer.from(text))
  } finally {
    file.close()
  }
}
