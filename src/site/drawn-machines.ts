/** Selects the state diagrams for each subsystem's page, simplified and complete, and builds their download links. */
import { chartOf } from '../diagram/chart.js'
import { jsonOf } from '../diagram/json.js'
import { machines, type RegisteredMachine } from '../diagram/machines.js'
import { mermaidOf } from '../diagram/mermaid.js'
import { overviewFile } from '../diagram/overview/overviews.js'
import { fullDiagramFileOf, fullDiagrams } from '../diagram/full/full-diagrams.js'
import { diagramName } from '../diagram/draw.js'
import { escapeMarkup } from '../base/text/escape-markup.js'
import { drawnInText } from './inline-diagram.js'
import { runnables } from './run/runnables.js'
import { visibleText } from './search/search-rows.js'

/** The subsystems that make a server, in reading order. */
export const mainSubsystems: readonly string[] = ['election', 'broadcast', 'session', 'watcher', 'acl']

export const specMachinesOf = (subsystem: string): readonly RegisteredMachine[] =>
  machines.filter((each) => each.layer === 'spec' && each.subsystem === subsystem)

/** Machines of another folder whose full diagrams a subsystem also shows. */
const borrowed: Readonly<Record<string, readonly string[]>> = { session: ['keeperState'] }

/** A subsystem's full diagrams among the names in `docs/diagrams`: that of two machines first, then in the order of `full-diagrams.ts`. */
export function fullDiagramsOf(subsystem: string, names: readonly string[]): readonly string[] {
  const order = Object.keys(fullDiagrams)
  const own = specMachinesOf(subsystem).map(({ machine }) => machine.id)
  const ids = [...own, ...(borrowed[subsystem] ?? [])].toSorted((a, b) => order.indexOf(a) - order.indexOf(b))
  return [...new Set(ids.flatMap((id) => fullDiagramFileOf(id) ?? []))].filter((name) => names.includes(name))
}

/** The name of a full diagram, from its file or its overview's; empty for other files. */
const fullDiagramName = (file: string): string => /^(?:poster|overview)-(.*)\.svg$/.exec(file)?.[1] ?? ''

/** The files of some full diagrams, each after its overview if that is among the names in `docs/diagrams`. */
export const withOverviews = (files: readonly string[], names: readonly string[]): readonly string[] =>
  files.flatMap((file) => [overviewFile(fullDiagramName(file)), file]).filter((file) => names.includes(file))

/** A machine's drawings among the names in `docs/diagrams`: the whole machine first, then its parts. A new machine has none until `npm run diagrams`, which builds the site first. */
export function drawingsOf(registered: RegisteredMachine, names: readonly string[]): readonly string[] {
  const whole = diagramName(registered)
  const parts = names.filter((name) => name.startsWith(`${whole}.`) && name !== `${whole}.svg`)
  return [`${whole}.svg`, ...parts.toSorted()].filter((name) => names.includes(name))
}

/** The title of a full diagram, as plain text. */
export const titleOf = (svg: string): string => visibleText(/<title>(.*?)<\/title>/.exec(svg)![1]!)

/** Drawings that the reader opens on demand. The empty lines let `content` be Markdown as well as HTML. */
export const fold = (summary: string, content: string, isOpen = false): string =>
  `<details class="fold"${isOpen ? ' open' : ''}><summary>${summary}</summary>\n\n${content}\n\n</details>`

export const foldFullDiagram = (title: string, content: string): string =>
  fold(`Full diagram: ${escapeMarkup(title)}`, content)

/** Each machine as Mermaid and as xstate's JSON, by its address on the site. */
export const machineFiles = (): readonly (readonly [address: string, text: string])[] =>
  machines.flatMap((registered) => [
    [`machines/${diagramName(registered)}.mmd`, mermaidOf(chartOf(registered.machine))] as const,
    [`machines/${diagramName(registered)}.json`, jsonOf(registered.machine)] as const,
  ])

/**
 * A drawing with its name, and links that save it. Each drawing of a machine also offers that machine's other formats.
 * @param path the drawing's path in the checkout, and its address on the site
 */
export function savableDrawing(read: (path: string) => string, path: string, name: string): string {
  const file = path.replace(/^.*\//, '')
  const shown = machines.filter(
    (each) =>
      file.startsWith(`${diagramName(each)}.`) ||
      (each.layer === 'spec' && fullDiagramFileOf(each.machine.id) === file.replace(/^overview/, 'poster')),
  )
  const link = (address: string, format: string) =>
    `<a href="${address}" download aria-label="${escapeMarkup(`${name}, ${format}`)}">${escapeMarkup(format)}</a>`
  const formats = shown.flatMap((each) => {
    const which = shown.length > 1 ? ` (${each.machine.id})` : ''
    const address = `machines/${diagramName(each)}`
    return [link(`${address}.mmd`, `Mermaid${which}`), link(`${address}.json`, `JSON${which}`)]
  })
  const fullDiagram = fullDiagramName(file)
  const run = runnables.has(fullDiagram)
    ? `<a class="run-link" href="run.html#poster=${fullDiagram}" aria-label="${escapeMarkup(`Run: ${name}`)}">Run</a> `
    : ''
  const narrow =
    file === overviewFile(fullDiagram) ? [path.replace(file, overviewFile(fullDiagram, 'narrow'))] : []
  return drawnInText(
    [path, ...narrow].map((each) => read(each)),
    path,
    name,
    [link(path, 'SVG'), ...formats].join(' '),
    run,
  )
}
