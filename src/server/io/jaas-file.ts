/** Reads a section of the file that `java.security.auth.login.config` names. */
import { existsSync, readFileSync } from 'node:fs'
import { EOL, homedir, tmpdir, type UserInfo, userInfo } from 'node:os'
import { delimiter, sep } from 'node:path'
import { JaasError, type JaasLogin, readLogin } from '../../base/sasl/jaas.js'
import { expandProperties, type PropertyOf, UnknownProperty } from '../../base/sasl/java-text.js'
import { ConfigError } from '../config/config-error.js'
import type { ServerConfig } from '../config/config.js'
import { reasonOf } from '../storage/errors.js'
import { decodeText } from '../../base/text/decode-text.js'

const setting = 'java.security.auth.login.config'

/** Undefined if the file doesn't have it. Throws {@link ConfigError}. */
export function loginFrom(
  named: string,
  section: string,
  { javaProperties }: Pick<ServerConfig, 'javaProperties'>,
): JaasLogin | undefined {
  const propertyOf = systemProperties(javaProperties)
  const file = pathOf(named, propertyOf)
  let text: string
  try {
    text = decodeText(readFileSync(file))
  } catch (error) {
    throw new ConfigError(`${file}: can't be read (${reasonOf(error)}); expected the JAAS file of ${setting}`)
  }
  try {
    return readLogin(text, file, section, propertyOf)
  } catch (error) {
    throw error instanceof JaasError ? new ConfigError(error.message) : error
  }
}

/**
 * The path that Java makes of the setting: a path or a URL, which may refer to system properties. A second `=` before it keeps
 * Java from reading other files, too, which zoospec never does. Throws {@link ConfigError}.
 */
export function pathOf(named: string, propertyOf: PropertyOf): string {
  const place = `${setting} is "${named}"`
  let text: string
  try {
    text = expandProperties(named.replace(/^=/, ''), propertyOf)
  } catch (error) {
    throw error instanceof UnknownProperty ? new ConfigError(`${place}: ${error.message}`) : error
  }
  const [, scheme, rest = ''] = /^(file|https?|ftp|jar):([^?#]*)/i.exec(text) ?? []
  if (scheme === undefined) return text
  if (scheme.toLowerCase() !== 'file')
    throw new ConfigError(`${place}; expected a path, or a URL such as file:/etc/zookeeper/jaas.conf`)
  // In file://etc/jaas.conf, Java takes the host for a folder.
  const local = rest.replace(/^\/\/localhost(?=\/)/i, '')
  const path = process.platform === 'win32' ? local.replace(/^\/+(?=[a-z]:)/i, '') : local
  const decoded = decodedPath(path)
  return existsSync(decoded) || !existsSync(path) ? decoded : path
}

function decodedPath(path: string): string {
  try {
    return decodeURIComponent(path)
  } catch {
    return path
  }
}

const own: Readonly<Record<string, () => string>> = {
  '/': () => sep,
  'file.separator': () => sep,
  'path.separator': () => delimiter,
  'line.separator': () => EOL,
  'java.io.tmpdir': () => tmpdir(),
  'user.dir': () => process.cwd(),
  'user.home': () => user()?.homedir ?? homedir(),
  'user.name': () => user()?.username ?? '?',
}

/** Undefined in a container whose user has no name. */
function user(): UserInfo<string> | undefined {
  try {
    return userInfo()
  } catch {
    return undefined
  }
}

/**
 * The system properties that a Java process with the same options would have.
 * @param options those of `-DNAME=VALUE`, which override Java's own
 */
function systemProperties(options: Readonly<Record<string, string>>): PropertyOf {
  return (name) =>
    Object.hasOwn(options, name) ? options[name] : Object.hasOwn(own, name) ? own[name]!() : undefined
}
