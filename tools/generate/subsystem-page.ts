/**
 * The generated part of a subsystem's page in `docs/machines/`: its machines' pictures, and a table of every transition. The text above
 * the mark is written by hand and kept.
 */
import { formatMark, isOurs } from '../../src/base/rules/apache-marks.js'
import { citedBy } from '../../src/diagram/cited-clauses.js'
import { stepMarks } from '../../src/diagram/io/step-marks.js'
import { allTransitions, chartOf, type ChartTransition } from '../../src/diagram/chart.js'
import type { DiagramFile } from '../../src/diagram/draw.js'
import { formatGuard } from '../../src/diagram/label.js'
import { fullDiagramFileOf } from '../../src/diagram/full/full-diagrams.js'
import type { RegisteredMachine } from '../../src/diagram/machines.js'

const mark = '<!-- Drawn from the machines by `npm run diagrams`; written by hand only above this line. -->'

/** A picture's file, and the part of the machine that it shows. */
export type ShownPicture = Pick<DiagramFile, 'name' | 'part'>

/** A machine and its pictures. */
export interface DrawnMachine {
  readonly registered: RegisteredMachine
  readonly files: readonly ShownPicture[]
  /** The tables of its variables and events; empty for a machine of the implementation. */
  readonly fields: readonly string[]
}

/** The whole page: the hand-written part of the current one, and the generated part. */
export function pageOf(
  subsystem: string,
  before: string | undefined,
  drawn: readonly DrawnMachine[],
): string {
  const prose = before?.split(mark)[0]?.trimEnd() ?? `# ${subsystem}`
  return `${prose}\n\n${mark}\n\n${drawn.map(machinePart).join('\n')}`
}

/** The page that lists the others. */
export function indexOf(bySubsystem: ReadonlyMap<string, readonly DrawnMachine[]>): string {
  const rows = [...bySubsystem].map(([subsystem, drawn]) => {
    const of = (layer: RegisteredMachine['layer']) =>
      drawn
        .filter(({ registered }) => registered.layer === layer)
        .map(({ registered }) => registered.machine.id)
        .join(', ')
    return `| [${subsystem}](${subsystem}.md) | ${of('spec')} | ${of('src')} |\n`
  })
  return `# The machines, drawn

Each page has the pictures of its machines, and their transitions as tables. For the spec's machines, it also lists the variables and events that a variant can use. \`npm run diagrams\` draws them.

| page | machines of the spec | of the implementation |
| --- | --- | --- |
${rows.join('')}`
}

function machinePart({ registered, files, fields }: DrawnMachine): string {
  const { machine, layer, file } = registered
  const of = layer === 'spec' ? 'the spec' : 'the implementation'
  const title = `## ${machine.id}, a machine of ${of}`
  const pictures = files.map(({ name, part }) =>
    part === ''
      ? `![The machine ${machine.id} of ${of}](../diagrams/${name})`
      : `### ${machine.id}: inside ${part}\n\n![The state ${part} of the machine ${machine.id}](../diagrams/${name})`,
  )
  const transitions = allTransitions(chartOf(machine))
  const rows = transitions.map((transition) => `| ${cells(transition).map(escape).join(' | ')} |`)
  const ours = [...new Set(transitions.flatMap(citedBy))].filter((id) => isOurs(stepMarks()[id]))
  const fullDiagram = layer === 'spec' ? fullDiagramFileOf(machine.id) : undefined
  return [
    title,
    `From [\`${file}\`](../../${file}).`,
    ...(fullDiagram === undefined
      ? []
      : [
          `![Full state diagram of the machine ${machine.id}](../diagrams/${fullDiagram})`,
          '### All of its transitions',
        ]),
    ...pictures,
    `<details>\n<summary>Its ${transitions.length} transitions as a table</summary>\n`,
    '| in | on | if | does | goes to | rules |\n| --- | --- | --- | --- | --- | --- |\n' + rows.join('\n'),
    ...ours.map((id) => `† ${id}: ${escape(formatMark(stepMarks()[id]!))}`),
    '</details>\n',
    ...(fields.length === 0 ? [] : [`### ${machine.id}: variables and events`, `${fields.join('\n\n')}\n`]),
  ].join('\n\n')
}

function cells(transition: ChartTransition): string[] {
  const { source, target, event, turn, actions } = transition
  return [
    source === '' ? 'any state' : source,
    turn === undefined ? event : `${event} #${turn}`,
    formatGuard(transition).slice(1, -1),
    actions.join(', '),
    target ?? '(stays)',
    citedBy(transition)
      .map((id) => (isOurs(stepMarks()[id]) ? `${id}†` : id))
      .join(', '),
  ]
}

function escape(text: string): string {
  return text.replace(/[|<>*_]/g, (character) => `\\${character}`)
}
