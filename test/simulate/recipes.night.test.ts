/** `recipes.test.ts` with other seeds. */
// runner: computes
import test from 'ava'
import { recipesKeepRules } from '../support/simulation/simulated-recipes.js'

test('recipes keep their rules with more seeds', recipesKeepRules, 2, 20)
