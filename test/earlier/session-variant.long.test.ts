/** A variant of fecbd58d that ends a session with its connection keeps its verdict, within its own bounds. */
import test from 'ava'
import { patch } from '../../spec/variants/index.js'
import { subsystems } from '../../src/check/systems/subsystems.js'
import { systems } from '../../src/check/systems/systems-table.js'
import { remainingRequests } from '../../src/cli/check/model-requests.js'
import { explore } from '../check/systems/explore-system.js'

const closes = (...actions: string[]) => ({ target: 'closing', actions: [...actions, 'orderCloseSession'] })
const states = {
  detached: null,
  opening: { on: { CREATED: { '#2': closes() } } },
  attached: {
    on: {
      DISCONNECT: closes('detach'),
      RENEW: { '#2': closes('closeEarlierConnection', 'detach', 'refuse') },
    },
  },
}
const variant = {
  id: 'ends-with-connection',
  title: 'a change',
  forbidden: [],
  bounds: {},
  replaces: ['SESSION-46', 'SESSION-41'],
  machines: { session: patch({ states }) },
}

for (const name of ['session', 'service'])
  test.serial(`SESSION-46: a session without the state detached violates nothing in ${name}`, async (t) => {
    t.timeout(600_000)
    const { violations } = await explore(
      subsystems.find((each) => each.name === name)!.make({ sessions: 1 }, variant),
    )
    t.deepEqual(
      violations.map(({ violation }) => violation),
      [],
    )
  })

test('the model lease, which refutes it, lies beyond its bounds', (t) => {
  const bounded = { ...variant, bounds: { model: 'session', sessions: 1 } }
  const runsLease = (...flags: string[]) =>
    remainingRequests(
      { given: new Map(flags.map((name) => [name, true])), variant: 'file' } as never,
      systems,
      bounded,
      [],
    ).some(({ model }) => model === 'lease')
  t.deepEqual([runsLease(), runsLease('no-beyond')], [true, false])
})
