/** The ensemble's configuration as text, for messages between servers and for `zoo.cfg.dynamic` files. */
import { ConfigError } from './config-error.js'
import { configText, type EnsembleConfig } from './ensemble-config.js'
import { isEverywhere, type Member } from './members.js'
import { parseProperties, type Property } from './properties.js'
import { isOfMembers, readEnsemble } from './read-members.js'

/** Parses a configuration. `name` is the text's name in errors. Throws {@link ConfigError}. */
export function readConfigText(text: string, name: string): EnsembleConfig {
  const lines = parseProperties(text)
  const digits = lines.findLast(({ key }) => key.trim() === 'version')?.value.trim() ?? '0'
  if (!/^[\da-f]{1,16}$/i.test(digits))
    throw new ConfigError(`${name}: version is "${digits}"; expected up to 16 hexadecimal digits`)
  return readEnsemble(lines.filter(isOfMembers), name, BigInt(`0x${digits}`))
}

/** Parses the single line that `serversText` writes. Throws {@link ConfigError}. */
export const readServersText = (line: string, name: string): EnsembleConfig =>
  readConfigText(line.replaceAll(/ (?=\w+\.\d+=)/g, '\n'), name)

/** The text of `zoo.cfg.dynamic.VERSION`, as Apache writes it: sorted, and the version is in the file's name alone. */
export function dynamicFileText(ensemble: EnsembleConfig): string {
  const lines = configText(ensemble).split('\n')
  return lines
    .filter((line) => !line.startsWith('version='))
    .sort()
    .join('\n')
}

/** The file that a `zoo.cfg` keeps its servers' lines in; undefined where it has them itself. Throws {@link ConfigError} for both. */
export function dynamicFileOf(zooCfg: readonly Property[], file: string): string | undefined {
  const pointer = zooCfg.findLast(({ key }) => key.trim() === 'dynamicConfigFile')
  if (pointer === undefined) return undefined
  const other = zooCfg.find(
    (property) => isOfMembers(property) && property.key.trim() !== 'dynamicConfigFile',
  )
  if (other === undefined) return pointer.value.trim()
  throw new ConfigError(
    `${file}:${other.line}: ${other.key.trim()} is here, but line ${pointer.line} names ${pointer.value.trim()} for such lines; expected them in one of the two files`,
  )
}

/** The servers' lines in a file of their own. Throws {@link ConfigError} for any other line. */
export function readDynamicFile(text: string, file: string): readonly Property[] {
  const lines = parseProperties(text)
  const other = lines.find(
    (property) => !isOfMembers(property) || property.key.trim() === 'dynamicConfigFile',
  )
  if (other === undefined) return lines
  throw new ConfigError(
    `${file}:${other.line}: ${other.key.trim()} is not allowed in this file; expected only server.N, group.N and weight.N lines`,
  )
}

/**
 * A `zoo.cfg` with its `server.N` lines replaced by a reference to another file. All other lines are kept, but not a client
 * address that `own`, this server's line in that file, has too.
 */
export function withDynamicFile(zooCfg: string, file: string, own?: Member): string {
  const moved = new Set(
    parseProperties(zooCfg)
      .filter((property) => isMoved(property, own?.client))
      .map(({ line }) => line),
  )
  const kept: string[] = []
  let isContinued = false
  // Each line with its end.
  const lines = zooCfg.match(/[^\r\n]*(?:\r\n|\n|\r|$)/g) ?? []
  lines.forEach((line, at) => {
    const isGone = isContinued || moved.has(at + 1)
    // An odd number of trailing backslashes continues a property on the next line.
    isContinued = isGone && /(^|[^\\])(\\\\)*\\$/.test(line.trimEnd())
    if (!isGone) kept.push(line)
  })
  const end = /\r\n|\n|\r/.exec(zooCfg)?.[0] ?? '\n'
  return `${kept.join('').trimEnd()}${end}dynamicConfigFile=${file.replaceAll('\\', '\\\\')}${end}`.trimStart()
}

/** The version that a file's name ends with, in hexadecimal; 0 where it has none. */
export function versionInName(file: string): bigint {
  const [, digits = '0'] = /\.([\da-f]{1,16})$/i.exec(file) ?? []
  return BigInt(`0x${digits}`)
}

function isMoved(property: Property, client: Member['client']): boolean {
  const key = property.key.trim()
  if (isOfMembers(property) || key === 'peerType') return true
  if (key === 'clientPort') return client !== undefined
  // `clientPortAddress` stays if the `server.N` line has a wildcard address, which it restricts.
  return key === 'clientPortAddress' && client !== undefined && !isEverywhere(client.host)
}
