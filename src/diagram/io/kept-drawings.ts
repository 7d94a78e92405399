/** The SVG cache of `zoospec diagrams`, keyed by a hash of the machine and the drawing code. Laying out all machines takes half a minute. */
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { isOurs } from '../../base/rules/apache-marks.js'
import { chartOf } from '../chart.js'
import { type DiagramFile, diagramName, draw } from '../draw.js'
import type { RegisteredMachine } from '../machines.js'
import type { FullDiagramSource } from '../full/full-diagrams.js'
import { addFootnotes } from '../footnotes.js'
import { stepMarks } from './step-marks.js'

/** The file beside the drawings that lists them. */
export const indexName = 'drawn-from.json'

interface DrawingCache {
  readonly digest: string
  readonly files: readonly Omit<DiagramFile, 'text'>[]
}

/** A machine's pictures in SVG: those in the folder, unless the machine or the code that draws has changed. */
export async function drawChanged(registered: RegisteredMachine, folder: string): Promise<DiagramFile[]> {
  const has = (name: string) => existsSync(join(folder, name))
  const read = (name: string) => readFileSync(join(folder, name), 'utf8')
  const cache = readIndex(folder)[diagramName(registered)]
  if (cache?.digest !== digestOf(registered) || !cache.files.every(({ name }) => has(name)))
    return drawMarked(registered)
  return cache.files.map((file) => ({ ...file, text: read(file.name) }))
}

/** A full diagram's SVG: that in the folder, unless its machines or the code that draws have changed. */
export async function drawChangedFullDiagram(
  fullDiagram: FullDiagramSource,
  folder: string,
): Promise<string> {
  const file = join(folder, fullDiagram.name)
  const isKept =
    readIndex(folder)[fullDiagram.name]?.digest === fullDiagramDigest(fullDiagram) && existsSync(file)
  return isKept ? readFileSync(file, 'utf8') : drawMarkedFullDiagram(fullDiagram)
}

/** A machine's pictures in SVG, with a footnote for each step that is zoospec's own. */
export const drawMarked = async (registered: RegisteredMachine): Promise<DiagramFile[]> =>
  (await draw(registered, 'svg')).map((file) => ({ ...file, text: addFootnotes(file.text, stepMarks()) }))

export const drawMarkedFullDiagram = async (fullDiagram: FullDiagramSource): Promise<string> =>
  addFootnotes(await fullDiagram.draw(), stepMarks())

function readIndex(folder: string): Readonly<Record<string, DrawingCache>> {
  const file = join(folder, indexName)
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Record<string, DrawingCache>) : {}
}

/** The text of the index. */
export function keptIndex(
  drawn: ReadonlyMap<RegisteredMachine, readonly DiagramFile[]>,
  fullDiagrams: readonly FullDiagramSource[] = [],
): string {
  const lines = [...drawn].map(([registered, files]) => {
    const cache: DrawingCache = {
      digest: digestOf(registered),
      files: files.map(({ name, part }) => ({ name, part })),
    }
    return `  "${diagramName(registered)}": ${JSON.stringify(cache)}`
  })
  for (const fullDiagram of fullDiagrams) {
    const cache: DrawingCache = {
      digest: fullDiagramDigest(fullDiagram),
      files: [{ name: fullDiagram.name, part: '' }],
    }
    lines.push(`  "${fullDiagram.name}": ${JSON.stringify(cache)}`)
  }
  return `{\n${lines.join(',\n')}\n}\n`
}

let drawingCode: string | undefined
let fullDiagramCode: string | undefined

const digestOf = ({ machine }: RegisteredMachine): string => digest(chartOf(machine))

const fullDiagramDigest = ({ charts }: FullDiagramSource): string =>
  digest([(fullDiagramCode ??= readDrawingCode('full') + readDrawingCode('overview')), charts])

function digest(input: unknown): string {
  drawingCode ??= readDrawingCode('.')
  const text = JSON.stringify(input)
  // Footnotes quote the rules' notes.
  const marks = Object.entries(stepMarks()).filter(([id, mark]) => isOurs(mark) && text.includes(`"${id}"`))
  return createHash('sha256')
    .update(drawingCode + text + JSON.stringify(marks))
    .digest('hex')
    .slice(0, 16)
}

function readDrawingCode(subfolder: string): string {
  const { version } = createRequire(import.meta.url)('elkjs/package.json') as { version: string }
  const folder = join(dirname(import.meta.dirname), subfolder)
  const modules = readdirSync(folder).filter((name) => /(?<!machines)\.js$/.test(name))
  return [version, ...modules.sort().map((name) => readFileSync(join(folder, name), 'utf8'))].join()
}
