/** The registry of all full diagrams (simplified state diagrams) and overviews (their one-slide versions), for `zoospec diagrams` and the site. */
import { briefs, parts, passings } from '../../../spec/answers/composition.js'
import { type Chart, chartOf, type ChartState, type ChartTransition } from '../chart.js'
import { machines } from '../machines.js'
import { overviewSvg } from '../overview/overview-svg.js'
import { overviewFile, overviews } from '../overview/overviews.js'
import { broadcastPair } from './broadcast-rows.js'
import { machineDiagram, type FullDiagramStyle } from './machine-diagram.js'
import { pairFullDiagram } from './pair-diagram.js'
import { proofChart } from './proof-chart.js'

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
        brief: briefs[event],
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

/** The composition of a server as a chart: its parts are the states, and what passes between them are the transitions. */
function compositionChart(): Chart {
  const states = Object.entries(parts).map(([part, description]) => stateOf(part, description))
  return {
    id: 'composition',
    root: { ...stateOf('', 'One server: five state machines around the tree'), kind: 'compound', states },
  }
}

/** The full diagrams of the spec's machines, by machine, in the order in which they are read. */
export const fullDiagrams: Readonly<Record<string, FullDiagramStyle>> = {
  election: { colour: 'looking' },
  'learner-handler': { colour: 'leading' },
  session: { colour: 'client' },
  keeperState: { colour: 'client' },
  localSession: { colour: 'client' },
  client: { colour: 'client' },
  watchLife: { colour: 'client' },
  watches: { colour: 'client' },
  watcher: { colour: 'client' },
  permission: { colour: 'client' },
  identities: { colour: 'client' },
  acl: { colour: 'client' },
  tree: {
    isBundled: true,
    colour: 'client',
    closed: ['create', 'delete', 'reap', 'setData', 'setACL', 'check', 'exists', 'read', 'multi'],
  },
  wire: { colour: 'client' },
  tls: { colour: 'client' },
  authentication: { colour: 'client' },
  server: { colour: 'looking' },
  resignation: { colour: 'looking' },
  sessionServer: { colour: 'leading' },
  lease: { colour: 'client' },
  restoration: { colour: 'leading' },
  history: { colour: 'looking' },
  recovery: { colour: 'looking' },
  answers: { colour: 'leading' },
  lock: { colour: 'client', closed: ['trying', 'leaving'] },
  semaphore: { colour: 'client', closed: ['leaving'] },
  membership: { colour: 'client', closed: ['joining', 'changing', 'leaving'] },
  barrier: { colour: 'client', closed: ['entering', 'leaving'] },
  queue: { colour: 'client', closed: ['putting', 'withdrawing', 'taking', 'returning'] },
  topic: { colour: 'client', closed: ['publishing', 'withdrawing', 'cleaning', 'joining', 'following'] },
  counter: { colour: 'client' },
  value: { colour: 'client' },
}

/** The file of a machine's full diagram. The leader's shows its followers, too. */
export function fullDiagramFileOf(id: string): string | undefined {
  if (id === 'leader' || id === 'follower') return pairFile
  return id in fullDiagrams ? `poster-${id}.svg` : undefined
}
const pairFile = 'poster-leader-and-follower.svg'

export interface FullDiagramSource {
  /** The name of its file: `poster-client.svg`. */
  readonly name: string
  /** What it shows. */
  readonly charts: readonly Chart[]
  draw(): string | Promise<string>
}

export const fullDiagramSources = (): readonly FullDiagramSource[] => [
  { name: 'poster-composition.svg', charts: [compositionChart()], draw: drawComposition },
  { name: pairFile, charts: [chartCalled('leader'), chartCalled('follower')], draw: drawPair },
  { name: 'poster-proof.svg', charts: [proofChart()], draw: drawProof },
  ...Object.keys(fullDiagrams).map((id) => ({
    name: fullDiagramFileOf(id)!,
    charts: [chartCalled(id)],
    draw: () => drawFullDiagram(id),
  })),
  ...overviewSources(),
]

const overviewSources = (): readonly FullDiagramSource[] =>
  [...overviews].flatMap(([name, layout]) => {
    const charts = Object.keys(layout.lanes).map((id) =>
      id === 'composition' ? compositionChart() : chartCalled(id),
    )
    return (['wide', 'narrow'] as const).map((shape) => ({
      name: overviewFile(name, shape),
      charts,
      draw: () => overviewSvg(charts, layout, shape),
    }))
  })

const drawFullDiagram = (id: string): Promise<string> => machineDiagram(chartCalled(id), fullDiagrams[id]!)

export const chartCalled = (id: string): Chart => chartOf(machineCalled(id))

const drawComposition = (): Promise<string> =>
  machineDiagram(compositionChart(), { colour: 'leading', outside: ['client', 'otherServers'] })

const drawProof = (): Promise<string> => machineDiagram(proofChart(), { colour: 'leading' })

export const drawPair = (): string =>
  pairFullDiagram({ left: chartCalled('leader'), right: chartCalled('follower') }, broadcastPair)

/** A machine of the spec. */
export function machineCalled(id: string) {
  const found = machines.find(({ layer, machine }) => layer === 'spec' && machine.id === id)
  if (found === undefined) throw new Error(`the spec has no machine ${id}`)
  return found.machine
}
