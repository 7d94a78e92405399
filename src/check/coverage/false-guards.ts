/** Finds out why no transition has accepted an event. */
import { transitionWatch } from '../../core/machine/structure.js'

let isExplaining = false

/** While this is true, a refused step must not be repeated or compared, because the guards of those steps would count too. */
export const explainsRefusal = (): boolean => isExplaining

/** The names of the guards that are false during a step, in their order. */
export function findFalseGuards(step: () => unknown): readonly string[] {
  const { declined } = transitionWatch
  const names = new Set<string>()
  transitionWatch.declined = ({ guard }) => names.add(typeof guard === 'string' ? guard : 'an inline guard')
  isExplaining = true
  try {
    step()
  } finally {
    transitionWatch.declined = declined
    isExplaining = false
  }
  return [...names]
}
