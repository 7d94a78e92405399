/** Renders a state machine in Graphviz's DOT language for `draw.ts`. Compound states become clusters. */
import { allStates, allTransitions, type Chart, type ChartState } from './chart.js'
import { formatDetails, formatTransition } from './label.js'

/** The digraph, for Graphviz's `dot`, which supports clusters. */
export function dotOf(chart: Chart): string {
  const arrows = allTransitions(chart).filter(({ target }) => target !== undefined)
  return [
    `digraph ${quote(chart.id)} {`,
    '  compound=true; rankdir=TB; fontname="Helvetica"; labeljust=l',
    '  node [shape=box, style=rounded, fontname="Helvetica"]; edge [fontname="Helvetica", fontsize=10]',
    ...body(chart.root).map((line) => `  ${line}`),
    ...arrows.map((transition) => {
      const { source, target = '' } = transition
      const attributes = [`label=${quote(formatTransition(transition))}`]
      if (isCluster(chart, source)) attributes.push(`ltail=${quote(`cluster_${source}`)}`)
      if (isCluster(chart, target)) attributes.push(`lhead=${quote(`cluster_${target}`)}`)
      return `  ${quote(anchor(chart.root, source))} -> ${quote(anchor(chart.root, target))} [${attributes.join(', ')}]`
    }),
    '}\n',
  ].join('\n')
}

function body(state: ChartState): string[] {
  const label = quote([state.name, ...formatDetails(state)].join('\n'))
  if (state.states.length === 0)
    return [`${quote(state.path)} [label=${label}${state.kind === 'final' ? ', peripheries=2' : ''}]`]
  const lines = [`subgraph ${quote(`cluster_${state.path}`)} {`, `  label=${label}; style=rounded`]
  if (state.initial !== undefined) {
    lines.push(`  ${quote(`${state.path}#start`)} [shape=point, width=0.12]`)
  }
  lines.push(...state.states.flatMap(body).map((line) => `  ${line}`), '}')
  if (state.initial !== undefined)
    lines.push(`${quote(`${state.path}#start`)} -> ${quote(anchor(state, state.initial))}`)
  return lines
}

/** A state's node. A cluster has none, so its initial dot is used. */
function anchor(within: ChartState, path: string): string {
  const state = find(within, path)
  if (state === undefined || state.states.length === 0) return path
  return state.initial === undefined ? anchor(state, state.states[0]?.path ?? path) : `${path}#start`
}

function isCluster(chart: Chart, path: string): boolean {
  return (find(chart.root, path)?.states.length ?? 0) > 0
}

function find(state: ChartState, path: string): ChartState | undefined {
  return allStates(state).find((each) => each.path === path)
}

function quote(text: string): string {
  return `"${text.replace(/\\/g, '\\\\').replace(/"/g, '\\"').replace(/\n/g, '\\l')}"`
}
