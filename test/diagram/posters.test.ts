/** Posters say what the machines do: each arrow has a phrase, and each phrase and message belongs to a transition that exists. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { allStates, chartOf } from '../../src/diagram/chart.js'
import { machines } from '../../src/diagram/machines.js'
import { transitionsOf } from '../../src/diagram/poster/pair-poster.js'
import {
  broadcastPair,
  drawPair,
  machineCalled,
  posterFileOf,
  posterWords,
} from '../../src/diagram/poster/posters.js'
import { arrowsOf, ways } from '../../src/diagram/poster/poster-words.js'

const { left: leader, right: follower, rows } = broadcastPair

for (const [id, words] of Object.entries({ ...posterWords, leader, follower })) {
  const chart = chartOf(machineCalled(id))

  test(`${id}: each arrow of the machine has a phrase, and each phrase an arrow`, (t) => {
    const phrases = ways.flatMap((way) => Object.keys(words[way] ?? {}))
    const arrows = arrowsOf(chart, words.closed).map(({ name }) => name)
    t.deepEqual(phrases.toSorted(), arrows.toSorted())
  })

  test(`${id}: what the poster says of states is said of the machine's`, (t) => {
    const states = new Set(allStates(chart.root).map(({ path }) => path))
    for (const path of [...Object.keys(words.states ?? {}), ...(words.closed ?? [])])
      t.true(states.has(path), path)
    for (const step of Object.keys(words.stays ?? {}))
      t.true(transitionsOf(machineCalled(id), step).length > 0, step)
  })

  test(`${id}: phrases are plain words, without the names of the machine's guards, actions and states`, (t) => {
    for (const phrase of ways.flatMap((way) => Object.values(words[way] ?? {}))) {
      t.notRegex(phrase, /[a-z][A-Z]|_/, phrase)
      t.true(phrase.split(' ').length <= 16, phrase)
    }
  })
}

test('each machine of the spec that changes its state has a poster', (t) => {
  for (const { layer, machine } of machines)
    if (layer === 'spec' && arrowsOf(chartOf(machine)).length > 0)
      t.truthy(posterFileOf(machine.id), machine.id)
})

test('each message between leader and follower is an event of the step beside which it arrives', (t) => {
  const machines = { left: machineCalled('leader'), right: machineCalled('follower') }
  for (const row of rows) {
    if (row.message === undefined) continue
    const { to, names } = row.message
    const taken = transitionsOf(machines[to], row[to]!).map(({ event }) => event)
    for (const name of names) t.true(taken.includes(name), `${name} at ${row[to]}`)
  }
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
  t.is(readFileSync(file, 'utf8'), drawPair())
})
