/** Reads `--waive FILE`: accepted deviations, one rule a line. */
import { readFileSync } from 'node:fs'
import { rules } from '../../base/io/read-rules.js'
import type { Waivers } from '../../conform/suite/verdict.js'
import { type Flags, UsageError } from '../usage.js'
import { decodeText } from '../../base/text/decode-text.js'

/** Throws {@link UsageError} for a file that can't be read, or a line that names no rule. */
export function waiversOf(flags: Flags, help: string): Waivers {
  const file = flags.get('waive')
  if (typeof file !== 'string') return new Map()
  const waivers = new Map<string, string>()
  for (const [at, written] of readText(file, help).split('\n').entries()) {
    const line = written.trimEnd()
    if (line.trim() === '' || line.startsWith('#')) continue
    const [, rule, why] = /^([A-Z]+-\d+): (.+)$/.exec(line) ?? []
    const where = `${file}:${at + 1}`
    if (rule === undefined || why === undefined)
      throw new UsageError(`${where}: expected "RULE-12: reason", found "${line}"`, help)
    if (!rules().has(rule))
      throw new UsageError(`${where}: there is no rule ${rule}; npx zoospec explain finds rules`, help)
    waivers.set(rule, why)
  }
  return waivers
}

function readText(file: string, help: string): string {
  try {
    return decodeText(readFileSync(file), file)
  } catch (error) {
    throw new UsageError(`--waive: ${(error as Error).message}`, help)
  }
}
