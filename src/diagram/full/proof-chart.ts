/**
 * Converts the abstract protocol of `spec/proof` to a state diagram for `full-diagrams.ts`. Each action is a box. A precondition is shown in its
 * box, or on an arrow from the action that establishes it.
 */
import type { Step } from '../../../spec/proof/protocol.js'
import { steps } from '../../../spec/proof/zab-steps.js'
import type { Chart, ChartState, ChartTransition, Way } from '../chart.js'

/** The conditions that are drawn as arrows: the way of a write, from a promise to its commit. */
export const arrows: readonly { from: string; to: string; guard: string; way?: Way }[] = [
  { from: 'promise', to: 'endDiscovery', guard: 'hasQuorum', way: 'normal' },
  { from: 'endDiscovery', to: 'propose', guard: 'isLeader', way: 'normal' },
  { from: 'endDiscovery', to: 'truncate', guard: 'hasStarted' },
  { from: 'accept', to: 'copy', guard: 'hasAccepted' },
  { from: 'propose', to: 'copy', guard: 'isInHistory', way: 'normal' },
  { from: 'copy', to: 'writeCurrentEpoch', guard: 'hasBeginning', way: 'normal' },
  { from: 'writeCurrentEpoch', to: 'acknowledge', guard: 'isCurrent', way: 'normal' },
  { from: 'acknowledge', to: 'commit', guard: 'hasQuorum', way: 'normal' },
]

function conditionOf(name: string, guard: string, source: string): ChartTransition {
  const { rule, guards } = steps[name]!
  return {
    source,
    target: source === name ? undefined : name,
    event: name,
    description: `if ${guards[guard]!.says}`,
    rules: [rule],
    guard,
    turn: undefined,
    actions: [],
  }
}

const empty = { initial: undefined, entry: [], exit: [], rules: [], states: [], transitions: [] }

function stateOf([name, { says, guards }]: [string, Step]): ChartState {
  const inside = Object.keys(guards).filter(
    (guard) => !arrows.some((one) => one.to === name && one.guard === guard),
  )
  const transitions = [
    ...inside.map((guard) => conditionOf(name, guard, name)),
    ...arrows
      .filter(({ from }) => from === name)
      .map(({ to, guard, way }) => ({ ...conditionOf(to, guard, name), way })),
  ]
  return { ...empty, path: name, name, description: says, kind: 'atomic', transitions }
}

export function proofChart(): Chart {
  const description = 'The steps of a server N, a leader L, an epoch E and a write Z'
  const states = Object.entries(steps).map(stateOf)
  return { id: 'proof', root: { ...empty, path: '', name: '', description, kind: 'compound', states } }
}
