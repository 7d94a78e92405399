/** Renders a state machine as SVG, Mermaid, DOT or JSON, for `zoospec diagrams` and the site. The output is deterministic. */
import type { AnyStateMachine } from 'xstate'
import { chartOf } from './chart.js'
import { dotOf } from './dot.js'
import { jsonOf } from './json.js'
import type { RegisteredMachine } from './machines.js'
import { mermaidOf } from './mermaid.js'
import { picturesOf, type Picture } from './pictures.js'
import { svgOf } from './svg.js'

export const formats = ['svg', 'mermaid', 'dot', 'json'] as const
export type Format = (typeof formats)[number]

export interface DiagramFile {
  readonly name: string
  readonly text: string
  /** Path of the drawn state; empty for the whole machine. */
  readonly part: string
}

/** The files of one machine: one, or one for each part of a large machine in SVG. */
export async function draw(registered: RegisteredMachine, format: Format): Promise<DiagramFile[]> {
  const { machine } = registered
  const name = diagramName(registered)
  const chart = chartOf(machine)
  switch (format) {
    case 'svg':
      return (await picturesOfMachine(machine)).map(({ part, drawing }) => ({
        name: `${name}${part === '' ? '' : `.${part}`}.svg`,
        text: svgOf(drawing, part === '' ? `${machine.id} machine` : `${machine.id} machine: ${part}`),
        part,
      }))
    case 'mermaid':
      return [
        {
          name: `${name}.md`,
          text: `# ${machine.id}\n\n\`\`\`mermaid\n${mermaidOf(chart)}\`\`\`\n`,
          part: '',
        },
      ]
    case 'dot':
      return [{ name: `${name}.dot`, text: dotOf(chart), part: '' }]
    case 'json':
      return [{ name: `${name}.json`, text: jsonOf(machine), part: '' }]
  }
}

// The layout is slow, and machines don't change.
const laidOut = new WeakMap<AnyStateMachine, Promise<readonly Picture[]>>()

/** The pictures of a machine, with a cached layout. */
export function picturesOfMachine(machine: AnyStateMachine): Promise<readonly Picture[]> {
  const known = laidOut.get(machine) ?? picturesOf(chartOf(machine))
  laidOut.set(machine, known)
  return known
}

/** A machine's name in file names: `spec-session`. */
export function diagramName({ layer, machine }: RegisteredMachine): string {
  return `${layer}-${machine.id}`
}
