/** For `machine-diagram.ts`: a compound state's transition (a "general arrow") seems to apply in all substates. This finds those that override it. */
import { allStates, type ChartState, type ChartTransition } from '../chart.js'
import { isWithin } from '../view.js'
import { anyOf, inWords, phrasesOf } from './phrases.js'

/** The transitions that the machine tries before a general one: its state's earlier ones, and those of the substates. */
function triedBefore(general: ChartTransition, outer: ChartState): readonly ChartTransition[] {
  const earlier = outer.transitions.slice(0, outer.transitions.indexOf(general))
  const inner = outer.states.flatMap(allStates).flatMap(({ transitions }) => transitions)
  return [
    ...earlier.filter(({ event }) => event === general.event),
    ...inner.filter(({ event }) => event === general.event || event === 'any other event'),
  ]
}

/** Throws an Error for an exception without a phrase, which would vanish into the general arrow. */
export function requireExceptionPhrases(root: ChartState): void {
  for (const outer of allStates(root).filter(({ states }) => states.length > 0))
    for (const general of outer.transitions)
      if (general.description !== undefined) phrasesOf(triedBefore(general, outer))
}

/** The words below a state's "any state": the substates in which its arrows don't hold, or not always. */
export function describeExceptions(outer: ChartState): readonly string[] {
  const arrows = outer.transitions.filter(
    ({ target }) => target !== undefined && isWithin(target, outer.path),
  )
  const sources = new Set(arrows.flatMap((each) => triedBefore(each, outer)).map(({ source }) => source))
  const overriding = outer.states.flatMap(allStates).filter(({ path }) => sources.has(path))
  // A machine that has ended takes no event.
  const ended = outer.states.filter(
    ({ kind, path }) => outer.path === '' && kind === 'final' && arrows.some(({ target }) => target !== path),
  )
  const names = (states: readonly ChartState[]) => anyOf(states.map(({ name }) => inWords(name)))
  return [
    ...(ended.length > 0 ? [`except ${names(ended)}`] : []),
    ...(overriding.length > 0 ? [`unless ${names(overriding)} says otherwise`] : []),
  ]
}
