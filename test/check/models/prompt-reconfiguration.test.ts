/** The model `reconfiguration` without slow servers, `--no-messages`. */
// runner: computes, large
import test from 'ava'
import { leftOut } from '../../../src/check/larger-bounds/raise-bounds.js'
import { withPromptSteps } from '../../../src/check/models/lists/procedure-network-space.js'
import { reconfiguration } from '../../../src/check/models/reconfiguration/reconfiguration-model.js'
import { findModel } from '../../../src/check/models/built-in-models.js'
import { explore } from './explore-model.js'
import { exploreReconfiguration } from './explore-reconfiguration.js'

test('servers that take packets at once have far fewer states, and the summary says so', async (t) => {
  const bounds = { servers: 2, joining: 0, crashes: 1 }
  const whole = await exploreReconfiguration({ ...bounds, messages: true })
  const prompt = await exploreReconfiguration({ ...bounds, messages: false })
  t.deepEqual([whole.verdict, prompt.verdict], ['holds', 'holds'])
  t.true(prompt.distinct * 5 < whole.distinct)
  t.deepEqual(prompt.reductions, ['prompt steps'])
  t.true(leftOut({ ...bounds, messages: false }, findModel('reconfiguration')!).includes('messages'))
})

test('without slow servers, the fast space and the plain model have the same states', async (t) => {
  const bounds = { servers: 2, joining: 0, crashes: 1, symmetry: false }
  const fast = await exploreReconfiguration({ ...bounds, messages: false })
  const slow = await explore(withPromptSteps(reconfiguration(bounds) as never))
  t.true(fast.distinct > 100)
  t.deepEqual([slow.verdict, slow.distinct, slow.generated], [fast.verdict, fast.distinct, fast.generated])
})
