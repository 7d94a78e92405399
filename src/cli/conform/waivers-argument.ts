/** Reads `--waive FILE`: accepted deviations, one a line. */
import { existsSync, readFileSync } from 'node:fs'
import { dirname, isAbsolute, join, resolve } from 'node:path'
import { findRoot, rules } from '../../base/io/read-rules.js'
import { decodeText, hasInvalidBytes, invalidBytes } from '../../base/text/decode-text.js'
import { suites, titleOf } from '../../conform/suite/result.js'
import type { Waivers } from '../../conform/suite/conform.js'
import { UsageError } from '../usage.js'
import { findCurrentName, findCurrentTitles } from '../../conform/suite/baseline/index.js'

/** Throws {@link UsageError} for a file that can't be read, or a line that names no rule. */
export function waiversOf(files: string | readonly string[] = []): Waivers {
  const read = new Set<string>()
  const find = (file: string) => (!existsSync(file) && existsSync(shipped(file)) ? shipped(file) : file)
  return new Map([files].flat().flatMap((file) => readWaivers(find(file), read)))
}

const shipped = (name: string): string => join(findRoot(), 'docs', 'waivers', `${name}.txt`)

/**
 * The shipped waivers of Apache's releases, newest first. Only those with a code count: the others match any failure of a case.
 */
export const readFindings = (): ReadonlyMap<string, Waivers> =>
  new Map(
    ['apache-3.10.0', 'apache-3.9.7', 'apache-3.9.6', 'apache-3.8.7', 'apache-3.8.0']
      .filter((name) => existsSync(shipped(name)))
      .map((name) => [name, new Map([...waiversOf(shipped(name))].filter(([key]) => key.includes(' as "')))]),
  )

type Waiver = readonly [key: string, reason: string]

/** @param read the files so far, which an `include` doesn't read again */
function readWaivers(file: string, read: Set<string>): readonly Waiver[] {
  if (read.has(resolve(file))) return []
  read.add(resolve(file))
  const lines = readText(file).split('\n')
  return lines.flatMap((written, at) => {
    const line = written.trimEnd()
    if (line.trim() === '' || line.startsWith('#')) return []
    if (hasInvalidBytes(line)) throw new UsageError(`${file}:${at + 1}: ${invalidBytes}`)
    const [, other] = /^include\s+(.+)$/.exec(line) ?? []
    if (other === undefined) return parseWaiver(line.replaceAll(/\s/g, ' '), `${file}:${at + 1}`)
    return readWaivers(isAbsolute(other) ? other : join(dirname(file), other), read)
  })
}

/** `RULE [in [SUITE] ["title"]] [as "code"]: reason` */
const waiverLine = /^([A-Z]+-\d+)(?: in(?= )(?! as )(?: (\w+))?(?: "(.+?)")?)?( as ".+?")?: (.+)$/

/** There are several if the line has the earlier title of a case that was split. */
function parseWaiver(line: string, where: string): readonly Waiver[] {
  const [, rule, suite, name, code = '', why] = waiverLine.exec(line) ?? []
  const refuse = (problem: string) => new UsageError(`${where}: ${problem}`)
  if (rule === undefined || why === undefined)
    throw refuse(
      `expected "RULE-12: reason", found "${line}". For one failure of one case, write RULE-12 in "its title" as "its code": reason`,
    )
  if (!rules().has(rule)) throw refuse(`there is no rule ${rule}; npx zoospec explain finds rules`)
  if (suite !== undefined && !suites.some((each) => each === suite))
    throw refuse(`there is no suite ${suite}; expected one of ${suites.join(', ')}`)
  // Otherwise the title would swallow a misspelt code, and the waiver would never apply.
  if (name !== undefined && /^[^"]*" \w+ "[^"]*$/.test(name))
    throw refuse(`expected as "its code" or a colon after the title, found "${line}"`)
  const titles =
    name === undefined
      ? [undefined]
      : findCurrentTitles(titleOf(findCurrentName(`${rule}: ${titleOf(name)}`)))
  return titles.map((title) => {
    const place = (suite === undefined ? '' : ` ${suite}`) + (title === undefined ? '' : ` "${title}"`)
    return [`${rule}${place && ` in${place}`}${code}`, why]
  })
}

function readText(file: string): string {
  try {
    return decodeText(readFileSync(file))
  } catch (error) {
    throw new UsageError(`--waive: ${(error as Error).message}`)
  }
}
