/**
 * Parses and formats scenario files: comments, and blocks of commands with their recorded output below `----`.
 * Runs with `--update` write the output, all others compare it.
 *
 *     # A session's ephemerals go with it.
 *     a: connect timeout=10000
 *     b: connect
 *     ----
 *     a: connected timeout=10000 zxid=1
 *     b: connected timeout=4000 zxid=2
 *
 * The commands of one block are sent without waiting for replies. A block ends at an empty line.
 */
import { hasInvalidBytes, invalidBytes } from '../../base/text/decode-text.js'

/** Commands and their recorded output. */
export interface Block {
  /** Comment lines above the commands, with their `#`, and the empty lines between them. */
  readonly above: readonly string[]
  readonly commands: readonly string[]
  /** The number of the first command's line, from 1. */
  readonly line: number
  /** The recorded output; undefined if there is none yet. */
  readonly recorded: readonly string[] | undefined
}

/** The content of a scenario file. */
export interface Scenario {
  readonly blocks: readonly Block[]
  /** Comments after the last block. */
  readonly below: readonly string[]
}

/** A scenario file that can't be read. */
export class ScenarioError extends Error {
  override readonly name = 'ScenarioError'
  constructor(line: number, message: string) {
    super(`line ${line}: ${message}`)
  }
}

const rule = '----'

/** Parses a file. Throws {@link ScenarioError}. */
export function parseScenario(text: string): Scenario {
  const lines = text
    .trimEnd()
    .split(/\r?\n/)
    .map((line) => line.trimEnd())
  const blocks: Block[] = []
  let at = 0
  const takeWhile = (isTaken: (line: string) => boolean): string[] => {
    const from = at
    while (at < lines.length && isTaken(lines[at]!)) at++
    return lines.slice(from, at)
  }
  for (;;) {
    const above = takeWhile((line) => line === '' || line.startsWith('#'))
    if (at === lines.length) return { blocks, below: above }
    const first = at
    const written = takeWhile((line) => line !== '' && line !== rule)
    const garbled = written.findIndex((line) => !line.startsWith('#') && hasInvalidBytes(line))
    if (garbled !== -1) throw new ScenarioError(first + garbled + 1, invalidBytes)
    const commands = written.filter((line) => !line.startsWith('#')).map((line) => line.trim())
    let recorded: string[] | undefined
    if (lines[at] === rule) {
      if (commands.length === 0) throw new ScenarioError(at + 1, 'no command above ----')
      recorded = takeWhile((line) => line !== '').slice(1)
    }
    blocks.push({ above, commands, line: first + 1, recorded })
  }
}

/** Formats a file with the given output of each block. */
export function formatScenario(
  { blocks, below }: Scenario,
  followed: readonly (readonly string[])[],
): string {
  const lines: string[] = []
  blocks.forEach(({ above, commands }, at) => {
    lines.push(...(at > 0 && above[0] !== '' ? ['', ...above] : above), ...commands, rule, ...followed[at]!)
  })
  lines.push(...below)
  return `${lines.join('\n')}\n`
}
