/** The larger subsystems, explored completely. */
// runner: computes
import test from 'ava'
import { recipeNames } from '../../../spec/recipes/recipe.js'
import { subsystems } from '../../../src/check/models/subsystems.js'
import { explorationTests } from './explore-completely.js'

explorationTests({ service: 39_909, session: 17_027 })

test('every subsystem is explored in full, here, in subsystems.test.ts, lease.test.ts, recovery.test.ts, resignation.test.ts or in recipes.night.test.ts', (t) => {
  const small = ['watcher', 'tree', 'acl', 'wire']
  t.deepEqual(
    subsystems.map(({ name }) => name).sort(),
    [...small, ...recipeNames, 'client', 'lease', 'recovery', 'resignation', 'service', 'session'].sort(),
  )
})
