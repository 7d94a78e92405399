/** The violation for a state without a next step. */
// runner: computes
import test from 'ava'
import type { AnyModel } from '../../../src/check/model/space.js'
import { tellState } from '../../../src/check/model/findings.js'

test('a state is shown field by field', (t) => {
  const show = () => ({ 'server 1': { role: 'looking', log: [] }, committed: ['0x1', '0x2'] })
  t.is(
    tellState({ show } as unknown as AnyModel, null),
    'server 1: role looking; log nothing; committed: 0x1, 0x2',
  )
})
