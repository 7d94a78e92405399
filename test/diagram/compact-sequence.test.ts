/** Sequence diagrams of ensembles are short enough to read, without overlapping labels or cut numbers, and with the start in one row. */
// runner: computes, large
import { readdirSync, readFileSync } from 'node:fs'
import test from 'ava'
import { networkModel } from '../../src/check/spaces/network-model.js'
import { composed } from '../../src/check/models/composed-model.js'
import { ModelWalk } from '../../src/check/replay/model-walk.js'
import { sequenceMermaid } from '../../src/diagram/sequence/sequence-mermaid.js'
import { sequenceSvg } from '../../src/diagram/sequence/sequence-svg.js'
import { formatSequence } from '../../src/diagram/sequence/sequence-text.js'
import { type Sequence, sequenceOf } from '../../src/diagram/sequence/sequence.js'
import { textWidth } from '../../src/diagram/text-width.js'
import { Random } from '../../src/base/random/random.js'
import { engine } from '../../src/check/io/engine.js'
import { readCounterexampleFile } from '../../src/check/io/counterexample-files.js'
import { retrace } from '../../src/check/run/retrace.js'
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

/** The labels of an SVG that touch an arrow or another label. It reads the drawing, and follows each arrow pixel by pixel. */
function touchingLabels(svg: string): readonly string[] {
  const labels = [
    ...svg.matchAll(/<text class="action label[^"]*" x="([\d.]+)" y="([\d.]+)">(.*?)<\/text>/g),
  ].map(([, x, y, escaped = '']) => {
    const text = escaped
      .replaceAll('&gt;', '>')
      .replaceAll('&lt;', '<')
      .replaceAll('&quot;', '"')
      .replaceAll('&amp;', '&')
    const right = Number(x) + textWidth({ text, style: 'action' })
    return { text, left: Number(x) - 1, right: right + 1, top: Number(y) - 10, bottom: Number(y) + 3 }
  })
  const touching = new Set(
    labels.filter((a) =>
      labels.some(
        (b) => a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom,
      ),
    ),
  )
  for (const [, path = ''] of svg.matchAll(/<path class="(?:message|lost|underway)" d="M([^"]*)"/g)) {
    const points = path.split('L').map((point) => point.split(' ').map(Number) as [number, number])
    if (points.length < 2 || points.flat().some(Number.isNaN)) throw new Error(`can't read the arrow ${path}`)
    for (const [at, [x2, y2]] of points.slice(1).entries()) {
      const [x1, y1] = points[at]!
      const length = Math.hypot(x2 - x1, y2 - y1)
      for (const label of labels.filter(({ top, bottom }) => bottom >= y1 && top <= y2))
        for (let way = 0; way < length; way++) {
          const [x, y] = [x1 + ((x2 - x1) * way) / length, y1 + ((y2 - y1) * way) / length]
          if (x >= label.left && x <= label.right && y >= label.top && y <= label.bottom) touching.add(label)
        }
    }
  }
  return [...touching].map(({ text, top }) => `${text} at ${top}`)
}

test('in crowded sequences no label touches an arrow or a label, and every message is named', (t) => {
  for (let seed = 1; seed <= 3; seed++) {
    const sequence = electionWalk(seed)
    const svg = sequenceSvg(sequence, 'an election')
    t.deepEqual(touchingLabels(svg), [], `seed ${seed}`)
    t.regex(svg, /class="action label/)
    const words = svg.replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' ')
    for (const [end, count] of [
      ['(lost)', sequence.messages.filter(({ lost }) => lost).length],
      ['(under way)', sequence.messages.filter(({ ends }) => ends === undefined).length],
    ] as const)
      t.is(words.split(end).length - 1, count)
    t.deepEqual(
      sequence.messages.filter(({ text }) => !words.includes(text)),
      [],
    )
  }
})

test('in the kept counterexamples no label touches an arrow or a label, as saved and as drawn now', (t) => {
  for (const name of readdirSync('docs/bugs')) {
    const path = `docs/bugs/${name}`
    if (name.endsWith('.svg')) t.deepEqual(touchingLabels(readFileSync(path, 'utf8')), [], name)
    else if (name.endsWith('.txt'))
      t.deepEqual(touchingLabels(sequenceSvg(sequenceOf(readCounterexampleFile(path)), '')), [], name)
  }
})

const file = 'docs/bugs/zookeeper-4925.txt'

test('the steps that start the ensemble take one row, and no zxid is cut', async (t) => {
  const kept = readCounterexampleFile(file)
  const walk = await engine.replayable(kept.request)
  walk.start()
  const steps = kept.steps.flatMap(({ action }) => [walk.step(action)]) as typeof kept.steps
  const { counterexample } = await retrace(engine, { ...kept, steps })
  const heightOf = (sequence: Sequence) => Number(/ height="(\d+)/.exec(sequenceSvg(sequence, ''))?.[1])
  const { opening, ...all } = counterexample
  t.is(opening?.steps, 19)
  t.true(heightOf(sequenceOf(counterexample)) < heightOf(sequenceOf(all)))

  const text = formatSequence(sequenceOf(counterexample), { width: 100, paint: noPaint })
  t.regex(text, /^1-19 .*elected 1, server 2 synchronized$/m)
  t.regex(text, /^ {2}20 .*a client asks server 1/m)
  // A zxid is whole, or it isn't there.
  for (const [zxid] of text.matchAll(/0x[0-9a-f]*/g)) t.regex(zxid, /^0x(0|[1-9]0000000[0-9])$/)
  t.false(/[0-9a-f]…/.test(text))
  t.true(sequenceMermaid(sequenceOf(counterexample)).includes('1-19. elected 1, server 2 synchronized'))
})

test('a message that was sent in the opening and arrives later is drawn from the opening', (t) => {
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
