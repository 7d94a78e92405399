/** An arrow from "any state" or from a frame holds in each state that it covers, or the full diagram shows the exception. */
// runner: computes
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { type AnyStateNode, createMachine } from 'xstate'
import { chartOf } from '../../src/diagram/chart.js'
import { machineDiagram } from '../../src/diagram/full/machine-diagram.js'
import { inWords } from '../../src/diagram/full/phrases.js'
import { transitionId } from '../../src/diagram/full/diagram-marks.js'
import { machineCalled, fullDiagramFileOf, fullDiagrams } from '../../src/diagram/full/full-diagrams.js'

const substatesOf = (node: AnyStateNode): AnyStateNode[] =>
  Object.values<AnyStateNode>(node.states).flatMap((each) => [each, ...substatesOf(each)])

/** Compares a committed full diagram with xstate's own nodes, and lists the exceptions that it hides. */
function* findHidden(id: string): Generator<string> {
  const svg = readFileSync(
    join(import.meta.dirname, '../../../docs/diagrams', fullDiagramFileOf(id)!),
    'utf8',
  )
  const shown = new Set([...svg.matchAll(/data-takes="([^"]*)"/g)].flatMap(([, ids]) => ids!.split(',')))
  const notes = [...svg.matchAll(/>any state<\/text>(?:<text[^>]*>[^<]*<\/text>)*/g)].join()
  const idsOf = (node: AnyStateNode, event: string) =>
    (node.transitions.get(event) ?? []).map((_, at) =>
      transitionId(id, { source: node.path.join('.'), event, turn: at + 1 }),
    )

  const { root } = machineCalled(id)
  for (const outer of [root, ...substatesOf(root)]) {
    const covered = substatesOf(outer)
    for (const [event, transitions] of outer.transitions) {
      const general = idsOf(outer, event)
      const last = general.findLastIndex((each) => shown.has(each))
      if (last < 0) continue
      const targets = transitions.flatMap(({ target }) => target ?? [])
      const isFromAny = targets.some((each) => covered.includes(each))
      for (const state of covered) {
        const own = [...idsOf(state, event), ...idsOf(state, '*')]
        yield* [...own, ...general.slice(0, last)].filter((each) => !shown.has(each))
        const hasEnded = state.type === 'final' && state.parent === root && !targets.includes(state)
        if (isFromAny && (own.length > 0 || hasEnded) && !notes.includes(inWords(state.key)))
          yield `${state.id} is an exception to "any state" on ${event}`
      }
    }
  }
}

test('each general arrow of each poster is true in each state that it covers', (t) => {
  t.deepEqual(
    [...Object.keys(fullDiagrams), 'leader', 'follower'].flatMap((id) => [...findHidden(id)]),
    [],
  )
})

test('an exception to a general arrow is refused without a phrase', async (t) => {
  const machine = createMachine({
    initial: 'a',
    on: { GO: { target: '.b', description: 'it goes' } },
    states: { a: { on: { GO: {} } }, b: {} },
  })
  await t.throwsAsync(machineDiagram(chartOf(machine), { colour: 'client' }), {
    message: /a on GO.*description/,
  })
})
