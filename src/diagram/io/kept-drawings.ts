/** The layout of all machines takes half a minute, so drawings are kept with a digest of what they were made from. */
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { chartOf } from '../chart.js'
import { type DiagramFile, diagramName, draw } from '../draw.js'
import type { RegisteredMachine } from '../machines.js'

/** The file beside the drawings that lists them. */
export const indexName = 'drawn-from.json'

interface Kept {
  readonly digest: string
  readonly files: readonly Omit<DiagramFile, 'text'>[]
}

/** A machine's pictures in SVG: those in the folder, unless the machine or the code that draws has changed. */
export async function drawChanged(registered: RegisteredMachine, folder: string): Promise<DiagramFile[]> {
  const has = (name: string) => existsSync(join(folder, name))
  const read = (name: string) => readFileSync(join(folder, name), 'utf8')
  const index = has(indexName) ? (JSON.parse(read(indexName)) as Record<string, Kept>) : {}
  const kept = index[diagramName(registered)]
  if (kept?.digest !== digestOf(registered) || !kept.files.every(({ name }) => has(name)))
    return draw(registered, 'svg')
  return kept.files.map((file) => ({ ...file, text: read(file.name) }))
}

/** The text of the index. */
export function keptIndex(drawn: ReadonlyMap<RegisteredMachine, readonly DiagramFile[]>): string {
  const lines = [...drawn].map(([registered, files]) => {
    const kept: Kept = {
      digest: digestOf(registered),
      files: files.map(({ name, part }) => ({ name, part })),
    }
    return `  "${diagramName(registered)}": ${JSON.stringify(kept)}`
  })
  return `{\n${lines.join(',\n')}\n}\n`
}

let drawingCode: string | undefined

function digestOf({ machine }: RegisteredMachine): string {
  drawingCode ??= readDrawingCode()
  const hash = createHash('sha256').update(drawingCode)
  return hash
    .update(JSON.stringify(chartOf(machine)))
    .digest('hex')
    .slice(0, 16)
}

function readDrawingCode(): string {
  const { version } = createRequire(import.meta.url)('elkjs/package.json') as { version: string }
  const folder = dirname(import.meta.dirname)
  const modules = readdirSync(folder).filter((name) => /(?<!machines)\.js$/.test(name))
  return [version, ...modules.sort().map((name) => readFileSync(join(folder, name), 'utf8'))].join()
}
