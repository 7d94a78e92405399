/** The committed diagrams: all files of `docs/` that `npm run diagrams` writes, with their content. */
import { allStates, chartOf } from '../../src/diagram/chart.js'
import { type DiagramFile, diagramName } from '../../src/diagram/draw.js'
import {
  drawChanged,
  drawMarkedFullDiagram,
  indexName,
  keptIndex,
} from '../../src/diagram/io/kept-drawings.js'
import { diagramsPage } from './diagrams-page.js'
import { drawFlows } from './message-flows.js'
import { fullDiagramSources } from '../../src/diagram/full/full-diagrams.js'
import { machines, type RegisteredMachine } from '../../src/diagram/machines.js'
import { FieldTables } from './machine-fields.js'
import { indexOf, pageOf, type DrawnMachine, type ShownPicture } from './subsystem-page.js'

/** Reads the current page, so that its hand-written part is kept; undefined if there is none. */
export type ReadPage = (path: string) => string | undefined

/** Text by path relative to `docs/`: the pictures, and the pages that show them. */
export async function committedFiles(readPage: ReadPage): Promise<Map<string, string>> {
  const files = new Map<string, string>()
  const pictures = new Map<RegisteredMachine, readonly DiagramFile[]>()
  for (const registered of machines) {
    const drawn = await drawChanged(registered, 'docs/diagrams')
    for (const { name, text } of drawn) files.set(`diagrams/${name}`, text)
    pictures.set(registered, drawn)
  }
  files.set(`diagrams/${indexName}`, keptIndex(pictures, fullDiagramSources()))
  for (const fullDiagram of fullDiagramSources())
    files.set(`diagrams/${fullDiagram.name}`, await drawMarkedFullDiagram(fullDiagram))
  for (const { name, text } of drawFlows()) files.set(`diagrams/${name}`, text)
  for (const [path, text] of subsystemPages(readPage, (registered) => pictures.get(registered)!))
    files.set(path, text)
  const names = [...files.keys()].flatMap((path) => /^diagrams\/(.*)/.exec(path)?.[1] ?? [])
  const read = (name: string) => files.get(`diagrams/${name}`)!
  files.set('diagrams.md', diagramsPage(readPage('diagrams.md') ?? '', { names, read }))
  return files
}

/** The subsystems' pages, with a table of every transition. Uses the given pictures without a new layout. */
export function subsystemPages(
  readPage: ReadPage,
  picturesOf: (registered: RegisteredMachine) => readonly ShownPicture[],
): Map<string, string> {
  const bySubsystem = new Map<string, DrawnMachine[]>()
  const ofSpec = machines.filter(({ layer }) => layer === 'spec')
  const tables = new FieldTables(ofSpec.map(({ file }) => file))
  for (const registered of machines) {
    const fields = ofSpec.includes(registered) ? tables.format(registered.file) : []
    const drawn = bySubsystem.get(registered.subsystem) ?? []
    bySubsystem.set(registered.subsystem, [...drawn, { registered, files: picturesOf(registered), fields }])
  }
  const pages = new Map<string, string>()
  for (const [subsystem, drawn] of bySubsystem) {
    const path = `machines/${subsystem}.md`
    pages.set(path, pageOf(subsystem, readPage(path), drawn))
  }
  pages.set('machines/README.md', indexOf(bySubsystem))
  return pages
}

/** The files of `docs/diagrams` with a machine's pictures: the whole first, then its states in the machine's order. */
export function picturesAmong(names: ReadonlySet<string>, registered: RegisteredMachine): ShownPicture[] {
  const whole = diagramName(registered)
  return allStates(chartOf(registered.machine).root)
    .map(({ path }) => ({ name: `${whole}${path === '' ? '' : `.${path}`}.svg`, part: path }))
    .filter(({ name }) => names.has(name))
}
