/** Sequence diagrams of ensembles are short enough to read, without overlapping labels or cut numbers, and with the start in one row. */
import test from 'ava'
import { networkModel } from '../../src/check/spaces/network-model.js'
import { composed } from '../../src/check/systems/composed-system.js'
import { ModelWalk } from '../../src/check/replay/model-walk.js'
import { sequenceMermaid } from '../../src/diagram/sequence/sequence-mermaid.js'
import { sequenceSvg } from '../../src/diagram/sequence/sequence-svg.js'
import { formatSequence } from '../../src/diagram/sequence/sequence-text.js'
import { type Sequence, sequenceOf } from '../../src/diagram/sequence/sequence.js'
import { textWidth } from '../../src/diagram/text-width.js'
import { Random } from '../../src/base/random/random.js'
import { engine } from '../../src/check/io/engine.js'
import { readCounterexampleFile } from '../../src/check/io/counterexample-files.js'
import { retrace } from '../../src/check/io/retrace.js'
import { noPaint } from '../../src/base/text/colors.js'

/** Walks in which five servers find a leader message by message: nothing sends more at a time. */
function electionWalk(seed: number): Sequence {
  const model = networkModel(composed({ servers: 5, crashes: 2 }))
  const walk = new ModelWalk(model)
  const random = new Random(seed)
  const steps = []
  for (let step = 0; step < 60; step++) {
    const actions = model.actions(walk.state)
    steps.push(...walk.take([actions[random.below(actions.length)]]).steps)
  }
  return sequenceOf({ processes: model.processes, steps, violation: null })
}

interface Box {
  readonly text: string
  readonly left: number
  readonly right: number
  readonly y: number
}

function labelsIn(svg: string): readonly Box[] {
  const labels = svg.matchAll(/<text class="action label[^"]*" x="([\d.]+)" y="([\d.]+)">(.*?)<\/text>/g)
  return [...labels].map(([, x, y, text = '']) => {
    return { text, left: Number(x), right: Number(x) + textWidth({ text, style: 'action' }), y: Number(y) }
  })
}

test('no message is named over another one', (t) => {
  for (let seed = 1; seed <= 3; seed++) {
    const boxes = labelsIn(sequenceSvg(electionWalk(seed), 'an election'))
    t.true(boxes.length > 40)
    for (const [at, one] of boxes.entries())
      for (const other of boxes.slice(at + 1)) {
        const isApart = one.right < other.left || other.right < one.left || Math.abs(one.y - other.y) >= 11
        t.true(isApart, `${seed}: ${one.text} and ${other.text} at ${one.y}`)
      }
  }
})

const file = 'docs/bugs/zookeeper-4925.txt'

test('51 steps are less than 2,500 px high, and 4,000 with those that get the ensemble going', async (t) => {
  const kept = readCounterexampleFile(file)
  const walk = await engine.replayable(kept.request)
  walk.start()
  const steps = kept.steps.flatMap(({ action }) => [walk.step(action)]) as typeof kept.steps
  const { counterexample } = await retrace(engine, { ...kept, steps })
  const heightOf = (sequence: Sequence) => Number(/ height="(\d+)/.exec(sequenceSvg(sequence, ''))?.[1])
  const { opening, ...all } = counterexample
  t.is(opening?.steps, 19)
  t.true(heightOf(sequenceOf(counterexample)) < 2500)
  t.true(heightOf(sequenceOf(all)) < 4000)

  const text = formatSequence(sequenceOf(counterexample), { width: 100, paint: noPaint })
  t.regex(text, /^1-19 .*elected 1, server 2 synchronized$/m)
  t.regex(text, /^ {2}20 .*a client asks server 1/m)
  // A zxid is whole, or it isn't there.
  for (const [zxid] of text.matchAll(/0x[0-9a-f]*/g)) t.regex(zxid, /^0x(0|[1-9]0000000[0-9])$/)
  t.false(/[0-9a-f]…/.test(text))
  t.true(sequenceMermaid(sequenceOf(counterexample)).includes('1-19. elected 1, server 2 synchronized'))
})

test('what was sent in the opening and comes later, comes from it', (t) => {
  const message = (as: 'sent' | 'taken', text: string) => ({ from: 0, to: 1, text, as })
  const step = (...messages: ReturnType<typeof message>[]) => ({
    text: '',
    rules: [],
    process: 0,
    changes: [],
    messages,
  })
  const steps = [
    step(message('sent', 'a')),
    step(message('taken', 'a'), message('sent', 'b')),
    step(message('taken', 'b'), message('sent', 'c')),
    step(message('taken', 'c')),
  ]
  const opening = { steps: 2, text: 'all is well', changes: [] }
  const { messages, steps: rows } = sequenceOf({ processes: ['one', 'two'], steps, opening, violation: null })
  t.deepEqual(
    messages.map(({ text, sent, ends }) => [text, sent, ends]),
    [
      ['b', 1, 2],
      ['c', 2, 3],
    ],
  )
  t.deepEqual(
    rows.map(({ label }) => label),
    ['1-2', '3', '4'],
  )
})
