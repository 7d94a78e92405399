/** In every committed drawing, each arrow cites a rule, none is drawn twice, and zoospec's own steps are marked. */
// runner: computes
import { readdirSync, readFileSync } from 'node:fs'
import test from 'ava'
import { rules } from '../../src/base/io/read-rules.js'
import { explainMark, isOurs } from '../../src/base/rules/apache-marks.js'
import { parseRule, ruleOfClause } from '../../src/base/rules/rule-clauses.js'
import { allTransitions, chartOf } from '../../src/diagram/chart.js'
import { citedIn } from '../../src/diagram/cited-clauses.js'
import { stepMarks } from '../../src/diagram/io/step-marks.js'
import { machines } from '../../src/diagram/machines.js'
import { transitionId } from '../../src/diagram/full/diagram-marks.js'
import { fullDiagramSources } from '../../src/diagram/full/full-diagrams.js'
import { escapeMarkup } from '../../src/base/text/escape-markup.js'
import { findSimplestDrawings } from '../../src/site/simplest-drawings.js'

const names = readdirSync('docs/diagrams').filter((name) => name.endsWith('.svg'))
const read = (name: string): string => readFileSync(`docs/diagrams/${name}`, 'utf8')

test('each arrow, phrase and packet of the spec’s drawings cites a rule that exists', (t) => {
  const known = new Set(
    [...rules().values()].flatMap((rule) => [rule, ...parseRule(rule).clauses]).map(({ id }) => id),
  )
  for (const name of names) {
    const svg = read(name)
    t.deepEqual(
      citedIn(svg).filter((id) => !known.has(id)),
      [],
      name,
    )
    t.is(svg.match(/data-(rules|takes|arrives)="[^"]*">|<g><path/g), null, name)
    // Only the arrow from an initial dot is no transition.
    if (name.startsWith('spec-'))
      t.is(svg.match(/url\(#head\)"\/>/g)?.length, svg.match(/class="initial"/g)?.length, name)
  }
})

test('no poster has two arrows between the same states in the same words', (t) => {
  for (const { name, charts } of fullDiagramSources().filter((each) => each.name.startsWith('poster-'))) {
    const phrases = [...read(name).matchAll(/data-takes="([^"]*)"/g)].map(([, ids]) => ids!.split(','))
    const steps = charts.flatMap((chart) =>
      allTransitions(chart).map((each) => ({
        id: transitionId(chart.id, each),
        arrow: [chart.id, each.source, each.target, each.description].join(),
      })),
    )
    for (const { id, arrow } of steps) {
      const alike = steps.filter((each) => each.arrow === arrow)
      const drawn = phrases.filter((ids) => alike.some((each) => ids.includes(each.id)))
      // A step of the proof has one id for its arrows to all next steps.
      t.true(drawn.length <= steps.filter((each) => each.id === id).length, `${name}: ${arrow}`)
    }
  }
})

test('a drawn step has a dagger and a footnote exactly if it is zoospec’s own', (t) => {
  const marks = stepMarks()
  for (const name of names) {
    const svg = read(name)
    const footnotes = (svg.match(/(?<=class="footnote"[^>]*>)[^<]*/g) ?? []).join(' ')
    for (const [step] of svg.matchAll(/<g data-takes.*?<\/g>|class="rule"[^>]*>[^<]*/g)) {
      const ours = (step.match(/[A-Z]+-\d+[a-z]?/g) ?? []).filter((id) => isOurs(marks[id]))
      t.is(step.includes('†'), ours.length > 0, `${name}: ${step}`)
      for (const id of ours)
        t.true(
          footnotes.includes(id) &&
            footnotes.includes(
              escapeMarkup(name.startsWith('overview-') ? marks[id]!.label : explainMark(marks[id]!)),
            ),
          `${name}: ${id}`,
        )
    }
  }
  t.regex(read('poster-leader-and-follower.svg'), /†\d BROADCAST-41b: zoospec’s repair/)
})

test('a step that cites only its rule is not marked for a clause that no transition names', (t) => {
  t.true(isOurs(stepMarks()['BROADCAST-56c']))
  t.false(isOurs(stepMarks()['BROADCAST-56']))
})

test('each rule of a transition has a picture, and no simpler kind has that rule', (t) => {
  const simplest = findSimplestDrawings(names, read)
  const kinds = ['overview', 'poster', 'spec'].map((kind) => {
    const files = names.filter((name) => name.startsWith(kind) && !name.includes('composition'))
    return { kind, cited: new Set(files.map(read).flatMap(citedIn).map(ruleOfClause)) }
  })
  const transitions = machines.flatMap(({ layer, machine }) =>
    layer === 'spec' ? allTransitions(chartOf(machine)) : [],
  )
  for (const id of new Set(transitions.flatMap((each) => each.rules)))
    t.is(simplest.get(id)?.split('-')[0], kinds.find(({ cited }) => cited.has(id))?.kind ?? 'any picture', id)
})
