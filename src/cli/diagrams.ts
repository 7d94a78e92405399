/** `zoospec diagrams`: draws the state machines into a folder. */
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { draw, diagramName, formats, type Format } from '../diagram/draw.js'
import { drawChanged } from '../diagram/io/kept-drawings.js'
import { machines } from '../diagram/machines.js'
import { findRoot } from '../base/io/read-rules.js'
import { checkWritableFolder } from './arguments/output-files.js'
import { type Flag, formatHelp, parseArguments, UsageError } from './usage.js'

const diagramsFlags = {
  out: { value: 'DIR', about: 'folder for the files; created if it is missing' },
  format: {
    value: 'FORMAT',
    about: "svg (default), mermaid (Markdown pages), dot (Graphviz) or json (Stately's tools)",
  },
  only: { value: 'NAME', about: 'draw one machine, such as spec-session' },
} satisfies Record<string, Flag>

export const diagramsHelp = formatHelp(
  'diagrams --out DIR [--format FORMAT] [--only NAME]',
  'Draws every state machine of spec and implementation: states, and transitions with event, guard, actions and rules.',
  diagramsFlags,
)

export async function diagrams(args: readonly string[]): Promise<number> {
  const { flags } = parseArguments(args, diagramsFlags, 0, diagramsHelp)
  const out = flags.get('out')
  if (typeof out !== 'string') throw new UsageError('diagrams needs --out DIR', diagramsHelp)
  checkWritableFolder(flags, 'out', diagramsHelp)
  const format = flags.get('format') ?? 'svg'
  if (!isFormat(format)) {
    throw new UsageError(`--format is "${String(format)}"; expected ${formats.join(', ')}`, diagramsHelp)
  }
  const only = flags.get('only')
  const chosen = machines.filter((machine) => only === undefined || diagramName(machine) === only)
  if (chosen.length === 0) {
    throw new UsageError(
      `--only is "${String(only)}"; expected one of ${machines.map(diagramName).join(', ')}`,
      diagramsHelp,
    )
  }
  await mkdir(out, { recursive: true })
  const kept = join(findRoot(), 'docs/diagrams')
  let count = 0
  for (const machine of chosen) {
    for (const { name, text } of await (format === 'svg'
      ? drawChanged(machine, kept)
      : draw(machine, format))) {
      await writeFile(join(out, name), text)
      count++
    }
  }
  process.stdout.write(`${count} files in ${out}\n`)
  return 0
}

function isFormat(value: string | true): value is Format {
  return (formats as readonly unknown[]).includes(value)
}
