/** The system properties that a Java process with the same options would have. */
import { EOL, homedir, tmpdir, type UserInfo, userInfo } from 'node:os'
import { delimiter, sep } from 'node:path'
import type { PropertyOf } from '../../base/sasl/java-text.js'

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

/** @param options those of `-DNAME=VALUE`, which override Java's own */
export function systemProperties(options: Readonly<Record<string, string>>): PropertyOf {
  return (name) =>
    Object.hasOwn(options, name) ? options[name] : Object.hasOwn(own, name) ? own[name]!() : undefined
}
