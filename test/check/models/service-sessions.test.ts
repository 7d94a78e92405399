/** The model `service` checks the invariants of sessions, also where a variant changes a session without its machine. */
// runner: computes
import test from 'ava'
import { named } from '../../../spec/notation/named.js'
import { servePing } from '../../../spec/service/serve-requests.js'
import type { ServiceEvent } from '../../../spec/service/service-events.js'
import { put, type Service, type Session } from '../../../spec/service/service-state.js'
import { provide } from '../../../spec/variants/index.js'
import { ModelWalk } from '../../../src/check/replay/model-walk.js'
import { subsystems } from '../../../src/check/models/subsystems.js'

/** The violated rules, if a ping changes the other client's session. */
function rulesAfter(change: (session: Session) => Partial<Session>, ...replaced: string[]) {
  const changing = named<Service, ServiceEvent>().does<'serve'>((service, event) => {
    const other = service.sessions.get(2n)!
    return servePing(
      { ...service, sessions: put(service.sessions, 2n, { ...other, ...change(other) }) },
      event,
    )
  })
  const machines = { service: provide({ actions: { servePing: changing } }) }
  const replaces = ['SERVICE-32', ...replaced]
  const variant = { id: 'test', title: 'a change', forbidden: [], bounds: {}, machines, replaces }
  const walk = new ModelWalk(subsystems.find(({ name }) => name === 'service')!.make({}, variant))
  const { refusal } = walk.take([
    { kind: 'setUp', scene: 'no watches' },
    { kind: 'move', move: 'client 1 asks: ping' },
  ])
  if (refusal !== null) throw new Error(`the model has no ${JSON.stringify(refusal.action)}`)
  return walk.broken().map(({ rule }) => rule)
}

test('SESSION-82: no request sets a timeout outside the bounds', (t) => {
  t.deepEqual(
    [0, 10_000, 3_600_000].map((timeOut) => rulesAfter(() => ({ timeOut }))),
    [['SESSION-82'], [], ['SESSION-82']],
  )
})

test('SESSION-30: no request moves a deadline, except by a touch', (t) => {
  for (const shift of [-60_000, 60_000])
    t.deepEqual(
      rulesAfter(({ heard }) => ({ heard: heard + shift })),
      ['SESSION-30'],
    )
})

test('SESSION-83: no request gives up a session before its timeout, unless the variant declares that', (t) => {
  const giveUp = () => ({ givenUp: true })
  t.deepEqual([rulesAfter(giveUp), rulesAfter(giveUp, 'SESSION-83')], [['SESSION-83'], []])
})
