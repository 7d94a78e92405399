/** The level of detail that `layout.ts` draws. The `reference` level shows events, guards and actions; a full diagram has plain phrases. */
import { allStates, type ChartState } from './chart.js'
import { stateLines, transitionLines, type Widths } from './label.js'
import type { Line } from './text-width.js'
import type { Link, View } from './view.js'

/** What a drawing says, and which arrows are to be straight. */
export interface Level {
  stateOf(
    state: ChartState,
    view: View,
    widths: Widths,
  ): { readonly title: string; readonly lines: readonly Line[] }
  /** The lines below a state's "any state". */
  exceptionsOf?(state: ChartState): readonly Line[]
  /** The lines at an arrow, in groups with a gap between them. */
  groupsOf(link: Link, view: View, widths: Widths): readonly (readonly Line[])[]
  /** Options of the layout for a link. */
  optionsOf(link: Link, view: View): Readonly<Record<string, string>>
  /** Options for the whole layout. */
  readonly options: Readonly<Record<string, string>>
}

export const reference: Level = {
  options: {},
  stateOf(state, { chart, focus, closed, leaving }, widths) {
    const title = state === focus && state.path !== '' ? `${chart.id}.${state.path}` : state.name
    if (!closed.has(state.path)) return { title, lines: stateLines(state, widths, leaving.get(state.path)) }
    const note: Line = [{ text: `${state.states.length} states, drawn apart`, style: 'note' }]
    return { title, lines: [...stateLines(state, widths), note] }
  },
  // A `closed` state is collapsed to a box. Its substates' transitions have their own picture, and are only counted here.
  groupsOf({ from, transitions }, { closed }, widths) {
    const own = transitions.filter(({ source }) => source === from.path || !closed.has(from.path))
    const groups = own.map((transition) => transitionLines(transition, widths))
    const within = transitions.length - own.length
    if (within > 0)
      groups.push([[{ text: within === 1 ? '1 from within' : `${within} from within`, style: 'note' }]])
    return groups
  },
  optionsOf: (link, view) => ({ 'elk.layered.priority.direction': String(priority(link, view)) }),
}

// Arrows in the machine's order stay straight; backward arrows bend.
function priority({ from, to }: Link, { chart }: View): number {
  if (from.kind === 'initial') return 100
  const order = allStates(chart.root).map(({ path }) => path)
  return order.indexOf(from.path) < order.indexOf(to.path) ? 10 : 1
}
