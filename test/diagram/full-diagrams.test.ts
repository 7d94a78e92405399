/** Full diagrams say what the machines do: each arrow has a phrase, and each phrase and message belongs to a transition that exists. */
// runner: computes
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { createMachine } from 'xstate'
import { addFootnotes } from '../../src/diagram/footnotes.js'
import { stepMarks } from '../../src/diagram/io/step-marks.js'
import { machineDiagram } from '../../src/diagram/full/machine-diagram.js'
import { allStates, chartOf } from '../../src/diagram/chart.js'
import { machines } from '../../src/diagram/machines.js'
import { broadcastPair } from '../../src/diagram/full/broadcast-rows.js'
import {
  drawPair,
  machineCalled,
  fullDiagramFileOf,
  fullDiagrams,
  chartCalled,
} from '../../src/diagram/full/full-diagrams.js'
import { arrowName, arrowsOf, phrasesOf } from '../../src/diagram/full/phrases.js'

const { rows } = broadcastPair

for (const [id, { closed = [] }] of Object.entries(fullDiagrams)) {
  const chart = chartCalled(id)

  test(`${id}: each transition on the poster has a short phrase, without the names of guards and actions`, (t) => {
    const { guards, actions } = machineCalled(id).implementations
    const names = [...Object.keys(guards), ...Object.keys(actions)].filter((name) => /[A-Z]/.test(name))
    for (const phrase of phrasesOf(arrowsOf(chart, closed))) {
      t.true(phrase.split(' ').length <= 16, phrase)
      t.false(
        names.some((name) => phrase.includes(name)),
        phrase,
      )
    }
  })

  test(`${id}: the poster has a title, and closes only states that exist`, (t) => {
    t.truthy(chart.root.description)
    const states = new Set(allStates(chart.root).map(({ path }) => path))
    for (const path of closed) t.true(states.has(path), path)
  })
}

test('each machine of the spec that changes its state has a poster', (t) => {
  for (const { layer, machine } of machines)
    if (layer === 'spec' && arrowsOf(chartOf(machine)).length > 0)
      t.truthy(fullDiagramFileOf(machine.id), machine.id)
})

test('the rows of leader and follower have each arrow of the normal way', (t) => {
  for (const [side, id] of [
    ['left', 'leader'],
    ['right', 'follower'],
  ] as const) {
    const normal = arrowsOf(chartCalled(id)).filter(({ way }) => way === 'normal')
    const drawn = rows.map((row) => row[side]).filter((step) => step?.includes(' → '))
    t.deepEqual(new Set(drawn), new Set(normal.map((each) => arrowName(each))))
  }
})

test('a transition without a phrase is refused, even beside one with the same ends', async (t) => {
  const machine = createMachine({
    initial: 'a',
    states: { a: { on: { GO: { target: 'b', description: 'it goes' }, FAIL: 'b' } }, b: {} },
  })
  await t.throwsAsync(machineDiagram(chartOf(machine), { colour: 'client' }), {
    message: /a on FAIL.*description/,
  })
})

test('equal failures share an arrow, but each state keeps the arrow of its success', async (t) => {
  for (const meta of [{ way: 'normal' }, {}]) {
    const on = {
      PASS: { target: 'granted', description: 'passes', meta },
      FAIL: { target: 'refused', description: 'fails', meta: { way: 'error' } },
    }
    const machine = createMachine({
      initial: 'a',
      states: { a: { on }, b: { on }, granted: {}, refused: {} },
    })
    const svg = await machineDiagram(chartOf(machine), { colour: 'client' })
    t.is(svg.match(/>passes</g)?.length, 2)
    t.is(svg.match(/>fails</g)?.length, 1)
  }
})

test('each packet that moves the follower to another state of its role is sent on the poster', (t) => {
  const sent = [...drawPair().matchAll(/<g class="message .*?<\/text>/g)].join()
  for (const { event, way } of arrowsOf(chartCalled('follower')))
    if (way !== 'error' && !['FOLLOW', 'WRITE'].includes(event)) t.true(sent.includes(event), event)
})

test('the steps of each side lead from one to the next', (t) => {
  for (const side of ['left', 'right'] as const) {
    const arrows = rows.flatMap((row) => (row[side]?.includes(' → ') ? [row[side].split(' → ')] : []))
    for (const [at, [from]] of arrows.entries())
      if (at > 0) t.true(from === arrows[at - 1]![1] || from!.startsWith(`${arrows[at - 1]![1]}.`), from)
  }
})

test('the committed poster of leader and follower is fresh: `npm run diagrams` renews it', (t) => {
  const file = join(import.meta.dirname, '../../../docs/diagrams/poster-leader-and-follower.svg')
  t.is(readFileSync(file, 'utf8'), addFootnotes(drawPair(), stepMarks()))
})
