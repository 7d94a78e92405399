/** The composition of a server as a chart: its parts are the states, and what passes between them are the transitions. */
import { parts, passings } from '../../../spec/answers/composition.js'
import type { Chart, ChartState, ChartTransition } from '../chart.js'

function stateOf(path: string, description: string): ChartState {
  const transitions = Object.entries(passings).flatMap(([event, passing]): ChartTransition[] => {
    if (passing?.from !== path) return []
    const { to: target, rule, description, way } = passing
    return [
      {
        source: path,
        target,
        event,
        description,
        way,
        rules: [rule],
        guard: undefined,
        turn: undefined,
        actions: [],
      },
    ]
  })
  return {
    path,
    name: path,
    description,
    transitions,
    kind: 'atomic',
    initial: undefined,
    entry: [],
    exit: [],
    rules: [],
    states: [],
  }
}

export function compositionChart(): Chart {
  const states = Object.entries(parts).map(([part, description]) => stateOf(part, description))
  return {
    id: 'composition',
    root: { ...stateOf('', 'One server: five state machines around the tree'), kind: 'compound', states },
  }
}
