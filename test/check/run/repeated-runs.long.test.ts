/** A run is repeated with a spare election after a false alarm, and is not repeated on Apache's protocol without need. */
// runner: alone
import test, { type ExecutionContext } from 'ava'
import { oneThread } from '../../../src/check/engine/engine-options.js'
import { engine } from '../../../src/check/io/engine.js'
import { defaultsOf } from '../../../src/check/model/model-options.js'
import { onApache } from '../../../src/check/model/protocol.js'
import { uncounted } from '../../../src/check/models/budget.js'
import type { Engine } from '../../../src/check/run/context.js'
import { reusingRuns } from '../../../src/check/run/reused-runs.js'
import { exampleFile } from '../../support/example-variant.js'
import { temporaryFile } from '../../support/folders.js'

const { signal } = new AbortController()
const usual = defaultsOf(engine.models.find(({ name }) => name === 'ensemble')!)
const requestFor = (variant: string, bounds: object) => ({
  model: 'ensemble',
  variant,
  bounds: { ...usual, servers: 2, ...bounds },
})

/** A follower that leaves each leader whose epoch matches a condition. */
const refusing = (t: ExecutionContext, condition: string): string =>
  temporaryFile(
    t,
    'change.mjs',
    `import { chain, bring, patch } from 'zoospec/variant'
    import { followerMachine } from 'zoospec/spec/broadcast/follower-machine'
    const usual = followerMachine.config.states.broadcast.on.GIVE_UP
    const follower = chain(
      bring({ guards: { isRefused: ({ context: { epoch } }) => ${condition} } }),
      patch({ states: { broadcast: { always: [{ ...usual, guard: 'isRefused' }] } } }),
    )
    export const variant = { id: 'change', title: 'a change', forbidden: [], bounds: {}, machines: { follower } }`,
  )

test.serial(
  'a goal that one more election reaches is not violated, unless another state never reaches it',
  async (t) => {
    t.timeout(300_000)
    const bounds = { epochs: 1, transactions: 0, crashes: 0 }
    const check = (condition: string, more = {}) =>
      engine.runCheck(requestFor(refusing(t, condition), { ...bounds, ...more }), oneThread, () => {}, signal)
    t.like(await check('epoch === 1'), { verdict: 'holds' })
    const never = await check('epoch > 0')
    t.like(never.violations[0], { violation: { rule: 'BROADCAST-85' }, request: { bounds: { epochs: 1 } } })
    // From the start, a third election is enough. After a crash has wasted one, it isn't.
    const hidden = await check('epoch < 3', { epochs: 2, crashes: 1 })
    t.like(hidden.violations[0], { violation: { rule: 'BROADCAST-85' }, request: { bounds: { epochs: 3 } } })
  },
)

const kinds = {
  'an exploration': (on: Engine, request: ReturnType<typeof requestFor>) =>
    on.runCheck(request, oneThread, () => {}, signal),
  'a walk': (on: Engine, request: ReturnType<typeof requestFor>) =>
    on.runJob({ request, seed: 1, walks: 500, depth: 200, maxSteps: Infinity }, signal),
  'a sweep'(on: Engine, request: ReturnType<typeof requestFor>) {
    const { epochs, transactions, crashes } = request.bounds as Record<string, number>
    const bounds = { ...request.bounds, epochs: uncounted, transactions: uncounted, crashes: uncounted }
    const sweep = { from: [1, 0, 0], to: [epochs!, transactions!, crashes!], states: 100_000 }
    return on.runJob({ request: { ...request, bounds }, sweep }, signal)
  },
}

for (const [kind, run] of Object.entries(kinds))
  test.serial(
    `on Apache's protocol, ${kind} is skipped only if no step depended on the protocol`,
    async (t) => {
      t.timeout(300_000)
      // The runs share their memo tables, so the second one with a crash must notice the dependence again.
      for (const crashes of [1, 0, 1]) {
        const on = reusingRuns(engine)
        const request = requestFor(exampleFile('batched-acks'), { epochs: 1, transactions: 2, crashes })
        const first = await run(on, request)
        const second = await run(on, onApache(request, engine.models) as typeof request)
        t.is(second === first, crashes === 0, `${crashes} crashes`)
      }
    },
  )
