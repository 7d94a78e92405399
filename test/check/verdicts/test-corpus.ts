/** The corpus of protocol changes, and a test for each. */
import test from 'ava'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import { addedStates } from './corpus/added-states.js'
import { answered } from './corpus/answers.js'
import { type Case, variantOf } from './corpus/case.js'
import { clients } from './corpus/clients.js'
import { dependentRequests } from './corpus/dependent-requests.js'
import { elections } from './corpus/elections.js'
import { sabotaged } from './corpus/failing-functions.js'
import { faults } from './corpus/faults.js'
import { onceMore } from './corpus/once-more.js'
import { ownWays } from './corpus/own-ways.js'
import { proposals } from './corpus/proposals.js'
import { recipes } from './corpus/recipes.js'
import { safeFollowers } from './corpus/safe-followers.js'
import { safeLeaders } from './corpus/safe-leaders.js'
import { services } from './corpus/services.js'
import { stuckEnsembles } from './corpus/stuck-ensembles.js'
import { surroundings } from './corpus/surroundings.js'
import { wrongEnsembles } from './corpus/wrong-ensembles.js'
import { boundsOf, spaceOf } from './compared-models.js'

export const corpus: readonly Case[] = [
  ...wrongEnsembles,
  ...stuckEnsembles,
  ...safeLeaders,
  ...safeFollowers,
  ...elections,
  ...services,
  ...clients,
  ...recipes,
  ...faults,
  ...sabotaged,
  ...surroundings,
  ...answered,
  ...onceMore,
  ...ownWays,
  ...addedStates,
  ...proposals,
  ...dependentRequests,
]

/** Every fifth of those that take a moment: for the quick tests. */
export const sample = corpus.filter(({ isLong }) => isLong !== true).filter((_, at) => at % 5 === 0)

/** What the checker must say of a change. */
export function testCase(each: Case): void {
  const { change, why, model, verdict, rule } = each
  test.serial(`${change}: ${[verdict, rule].filter(Boolean).join(' ')}, as ${why}`, async (t) => {
    const bounds = boundsOf(model, each.bounds)
    const result = await exploreSpace(spaceOf(model, bounds, variantOf(each)), { request: { model, bounds } })
    t.is(result.verdict, verdict)
    if (rule !== undefined) t.is(result.violations[0]?.violation.rule, rule)
  })
}
