/** The server finds the same system properties in option variables and files as the real `java` does. */
import { deepStrictEqual } from 'node:assert'
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import * as fc from 'fast-check'
import { propertiesOfJavaOptions } from '../../src/server/config/environment/java-options.js'
import { temporaryFolder } from '../support/folders.js'
import { runs, seed } from '../support/runs.js'
import { ifInstalled } from '../support/skips.js'
import { java } from './apache.js'

const withJava = ifInstalled(existsSync(java), 'JDK', test)

const textOf = (...parts: readonly string[]) =>
  fc.array(fc.constantFrom(...parts), { maxLength: 4 }).map((chosen) => chosen.join(''))

/** Text with many options. Each begins with `-Dp` in some spelling, because Java would reject any other word. */
function optionsText(plain: fc.Arbitrary<string>, inQuotes: readonly string[], ends: readonly string[]) {
  const quoted = fc.constantFrom('"', "'").chain((quote) => {
    const other = quote === '"' ? "'" : '"'
    return textOf(other, ...inQuotes).map((text) => quote + text + quote)
  })
  const start = fc.constantFrom('-DpN=', '-D"pN="', "'-DpN'=", '"-"D\'p\'N=', '-D""pN=')
  const option = fc.tuple(
    start,
    fc.array(fc.oneof(plain, quoted), { maxLength: 3 }),
    fc.constantFrom(...ends),
  )
  return fc
    .array(option, { minLength: 1, maxLength: 12, size: 'max' })
    .map((all) =>
      all.map(([name, value, end], at) => name.replace('N', `${at}`) + value.join('') + end).join(''),
    )
}

const plain = textOf('a', 'b=', '\\', '\\n', '@', '/')
const ofVariable = optionsText(
  fc.oneof(plain, fc.constant('#')),
  ['c', ' ', '#', '\\', '\t'],
  [' ', '\t', '\n', '\r\n'],
)
const ofArgumentFile = optionsText(
  plain,
  ['c', ' ', '#', '\\\\', '\\t', '\\"', "\\'", '\\q', '\\\n  ', '\\\r\n\t'],
  [' ', '\f', '\n', '\r\n', ' # "-Dp=comment\n', '#touching\n', '"open quote\n', '\n\n# -Dp=line\r'],
)

/** The comment swallows the name, so the next option becomes the name `-Dp1`. */
const lostName: [string] = ['-D""p0=#touching\n-Dp1= ']

/** Java prints a value's line breaks on lines of their own, so the options above contain none. */
function askJava(environment: Record<string, string>): Record<string, string> {
  const flags = ['-Xint', '-XX:+UseSerialGC', '-XshowSettings:properties', '-version']
  const { status, stderr } = spawnSync(java, flags, { env: environment, encoding: 'utf8' })
  if (status !== 0) throw new Error(stderr)
  const settings = stderr.slice(stderr.indexOf('Property settings:'))
  return Object.fromEntries(
    [...settings.matchAll(/^ {4}((?:-D)*p(?!ath\.).*?) = (.*)$/gm)].map(([, key, value]) => [key, value]),
  )
}

const ways = [
  ['JAVA_TOOL_OPTIONS', undefined, ofVariable],
  ['JDK_JAVA_OPTIONS', undefined, ofVariable],
  ['_JAVA_OPTIONS', undefined, ofVariable],
  ['JDK_JAVA_OPTIONS', '@', ofArgumentFile],
  ['JAVA_TOOL_OPTIONS', '-XX:VMOptionsFile=', ofVariable],
] as const

for (const [variable, reference, texts] of ways)
  withJava(`${variable}${reference ? `=${reference}FILE` : ''} is split as Java splits it`, async (t) => {
    const file = join(temporaryFolder(t), 'some options')
    const agrees = fc.property(texts, (text) => {
      writeFileSync(file, text)
      const environment = { [variable]: reference === undefined ? text : `"${reference}${file}"` }
      const ours = propertiesOfJavaOptions(environment, new Map(), undefined, (name) =>
        readFileSync(name, 'utf8'),
      )
      deepStrictEqual(ours, askJava(environment))
    })
    const parameters =
      reference === '@' ? { examples: [lostName], numRuns: runs(100) } : { numRuns: runs(25) }
    await t.notThrowsAsync(() => fc.assert(agrees, { seed, ...parameters }))
  })
