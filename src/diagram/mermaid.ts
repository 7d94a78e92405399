/** Writes a chart as Mermaid's stateDiagram-v2, which GitHub shows in Markdown. */
import { allTransitions, type Chart, type ChartState } from './chart.js'
import { formatDetails, formatTransition } from './label.js'
import { isWithin } from './view.js'

/** The diagram, without the Markdown fence. */
export function mermaidOf(chart: Chart): string {
  const lines = inside(chart, chart.root)
  // Mermaid has parallel regions only within a state.
  const body = chart.root.kind === 'parallel' ? [`state ${chart.id} {`, ...indent(lines), '}'] : lines
  return ['stateDiagram-v2', ...indent(['direction TB', ...body]), ''].join('\n')
}

const indent = (lines: readonly string[]): string[] => lines.map((line) => `  ${line}`)

function inside(chart: Chart, state: ChartState): string[] {
  const lines: string[] = []
  if (state.initial !== undefined) lines.push(`[*] --> ${idOf(state.initial)}`)
  for (const [at, child] of state.states.entries())
    lines.push(...(state.kind === 'parallel' && at > 0 ? ['--'] : []), ...declaration(chart, child))
  const within = state.transitions.filter(
    ({ target }) => target !== undefined && isWithin(target, state.path) && target !== state.path,
  )
  if (within.length > 0) lines.push(`state "any state" as ${anyOf(state)}`)
  for (const transition of within)
    lines.push(
      `${anyOf(state)} --> ${idOf(transition.target ?? '')} : ${escape(formatTransition(transition))}`,
    )
  // An arrow is written in the innermost state around both ends, because Mermaid draws a state where it is first named.
  for (const transition of allTransitions(chart)) {
    const { source, target } = transition
    if (target === undefined || source === '' || (isWithin(target, source) && target !== source)) continue
    if (enclosing(source, target) !== state.path) continue
    lines.push(`${idOf(source)} --> ${idOf(target)} : ${escape(formatTransition(transition))}`)
  }
  return lines
}

function declaration(chart: Chart, state: ChartState): string[] {
  const id = idOf(state.path)
  const details = formatDetails(state).map(escape)
  // In Mermaid, a state with substates can only have a title.
  const title = state.states.length > 0 ? [state.name, ...details].join('<br/>') : state.name
  const lines = [`state "${title}" as ${id}`]
  if (state.states.length === 0) lines.push(...details.map((detail) => `${id} : ${detail}`))
  if (state.kind === 'final') lines.push(`${id} --> [*]`)
  if (state.states.length > 0) lines.push(`state ${id} {`, ...indent(inside(chart, state)), '}')
  return lines
}

/** Path of the innermost state that contains both. */
function enclosing(source: string, target: string): string {
  const a = source.split('.').slice(0, -1)
  const b = target.split('.').slice(0, -1)
  const shared = a.findIndex((name, at) => name !== b[at])
  return (shared === -1 ? a : a.slice(0, shared)).join('.')
}

function anyOf(state: ChartState): string {
  return state.path === '' ? 'any_state' : `${idOf(state.path)}__any`
}

// Mermaid's keywords can't be ids.
function idOf(path: string): string {
  return `s_${path.replace(/[^A-Za-z0-9]/g, '_')}`
}

function escape(text: string): string {
  return text.replace(/[#;:{}"<>]/g, (character) => `#${character.charCodeAt(0)};`)
}
