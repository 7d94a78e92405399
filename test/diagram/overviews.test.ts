/** An overview follows its machine, and refuses a layout that disagrees with it. */
import { readFileSync } from 'node:fs'
import test from 'ava'
import { createMachine } from 'xstate'
import { chartOf } from '../../src/diagram/chart.js'
import { drawMarkedFullDiagram } from '../../src/diagram/io/kept-drawings.js'
import { overviewSvg } from '../../src/diagram/overview/overview-svg.js'
import type { Lane } from '../../src/diagram/overview/overview.js'
import { fullDiagramSources } from '../../src/diagram/full/full-diagrams.js'

const box = (x: number) => ({ wide: [x, 0, 100, 40], narrow: [x, 0, 100, 40] }) as const
const lane: Lane = {
  colour: 'client',
  boxes: { a: box(0), b: box(300) },
  routes: { 'a → b': { wide: [200, 20, 150], narrow: [200, 20, 150] } },
}
const go = { target: 'b', meta: { brief: 'x < y', way: 'normal', rule: 'SESSION-17' } }

function draw(transition: { target: string }, changed: Partial<Lane> = {}): string {
  const machine = createMachine({
    id: 'm',
    initial: 'a',
    states: { a: { on: { GO: transition, RARE: 'b' } }, b: {}, c: {} },
  })
  return overviewSvg(
    [chartOf(machine)],
    { title: 'M', narrowHeight: 40, lanes: { m: { ...lane, ...changed } } },
    'wide',
  )
}

test('an arrow has the ends, label, look and rule of its transition, and other transitions are left out', (t) => {
  t.regex(
    draw(go),
    /class="normal" data-rules="SESSION-17".*d="M100 20.*L300 20".*data-takes="m\/a\/GO\/1".*x &lt; y/,
  )
  t.notRegex(draw(go), /RARE/)
})

test('a layout that disagrees with its machine is refused', (t) => {
  t.throws(() => draw({ ...go, target: 'c' }, { boxes: { ...lane.boxes, c: box(600) } }), {
    message: /no route for "a → c"/,
  })
  t.throws(() => draw(go, { boxes: { a: box(0) } }), { message: /no box for b/ })
  t.throws(() => draw({ target: 'b' }), { message: /"a → b", but no such transition/ })
  t.throws(() => draw(go, { boxes: { ...lane.boxes, d: box(0) } }), { message: /the state m\/d/ })
  const packet = { state: 'b', events: ['GO'], kind: 'ack', wide: [0, 1, 0], narrow: [0, 1, 0] } as const
  t.throws(() => draw(go, { packets: [packet] }), { message: /m\/b doesn't receive it/ })
})

for (const source of fullDiagramSources().filter(({ name }) => name.startsWith('overview-')))
  test(`${source.name} is fresh: \`npm run diagrams\` renews it`, async (t) => {
    t.is(readFileSync(`docs/diagrams/${source.name}`, 'utf8'), await drawMarkedFullDiagram(source))
  })

test('the rules of each of the five subsystems begin with an overview', (t) => {
  for (const name of ['election', 'broadcast', 'session', 'watcher', 'acl'])
    t.regex(readFileSync(`spec/${name}/README.md`, 'utf8').split('\n\n')[2]!, /^!\[.*\/overview-/, name)
})
