/**
 * Draws the changed transitions and their neighbours as a small Mermaid flowchart. A changed transition is a box, because most
 * stay in their state, and Mermaid draws such loops on top of each other.
 */
import { formatGuard } from '../../diagram/label.js'
import { changedStates, markTransitions } from './changed-parts.js'
import type { MachineDiff } from './compare-machines.js'

/** The most changed transitions, and the most arrows to neighbours, that are drawn for a machine. */
const maxDrawn = { changed: 8, neighbours: 4 }

const signs = { same: '', added: '+ ', removed: '− ', changed: '~ ' }

const head = [
  '%%{init: {"flowchart": {"nodeSpacing": 12, "rankSpacing": 28, "padding": 8, "wrappingWidth": 420}}}%%',
  'flowchart LR',
  'classDef added stroke:#1a7f37,stroke-width:3px',
  'classDef removed stroke:#cf222e,stroke-width:3px,stroke-dasharray:5 4',
  'classDef changed stroke:#bf8700,stroke-width:3px',
]

/** The diagram, without the Markdown fence; null if no state or transition differs. */
export function changeFlowchart(machines: readonly MachineDiff[]): string | null {
  const lines = machines.flatMap((machine, at) => machineLines(machine, `m${at}`))
  return lines.length === 0 ? null : [...head, ...lines].join('\n')
}

function machineLines(machine: MachineDiff, prefix: string): string[] {
  const all = markTransitions(machine)
  const changed = all.filter(({ kind }) => kind !== 'same')
  const drawn = changed.slice(0, maxDrawn.changed)
  const states = changedStates(machine)
  const touched = new Set([...states.keys(), ...drawn.map(({ transition }) => transition.source)])
  const ids = new Map<string, string>()
  const idOf = (path: string): string => ids.get(path) ?? ids.set(path, `${prefix}s${ids.size}`).get(path)!
  for (const path of touched) idOf(path)

  const boxes = drawn.flatMap(({ kind, transition }, at) => {
    const { source, target, event, actions } = transition
    const does = actions.length === 0 ? '' : `/ ${actions.join(', ')}`
    const text = [signs[kind] + event, formatGuard(transition), does].filter(Boolean).join(' ')
    const id = `${prefix}t${at}`
    return [
      `${idOf(source)} === ${id}[${quoted(text)}]:::${kind}`,
      ...(target === undefined ? [] : [`${id} ==> ${idOf(target)}`]),
    ]
  })
  const left = changed.length - drawn.length
  if (left > 0) boxes.push(`${prefix}more[${quoted(`${machine.id}: ${left} more changed transitions`)}]`)

  const neighbours = new Map<string, { source: string; target: string; events: readonly string[] }>()
  for (const { kind, transition } of all) {
    const { source, target, event } = transition
    if (kind !== 'same' || target === undefined || target === source) continue
    if (!touched.has(source) && !touched.has(target)) continue
    const key = `${source} ${target}`
    const named = transition.guard === undefined ? event : `${event} […]`
    neighbours.set(key, { source, target, events: [...(neighbours.get(key)?.events ?? []), named] })
  }
  const arrows = [...neighbours.values()].slice(0, maxDrawn.neighbours).map(({ source, target, events }) => {
    const label = events.length === 1 ? events[0]! : `${events.length} transitions`
    return `${idOf(source)} -->|${quoted(label)}| ${idOf(target)}`
  })

  const nodes = [...ids].map(([path, id]) => {
    const kind = states.get(path)
    const name = `${signs[kind ?? 'same']}${touched.has(path) ? `${machine.id}: ` : ''}${path || 'any state'}`
    return `${id}([${quoted(name)}])${kind === undefined ? '' : `:::${kind}`}`
  })
  return [...nodes, ...boxes, ...arrows]
}

/** Mermaid reads HTML, Markdown and formulas in labels, so special characters are written as numbers. */
const quoted = (text: string): string =>
  `"${text.replace(/\s+/g, ' ').replace(/[^\p{L}\p{N} .,/−…]/gu, (character) => `#${character.codePointAt(0)};`)}"`
