/** The identities that the service keeps for a connection. */
// runner: computes
import test from 'ava'
import type { ServiceEvent } from '../../../spec/service/service-events.js'
import { service } from '../../../spec/service/standard-service.js'
import { apacheSettings } from '../../../spec/tree/default-settings.js'

test('AUTHENTICATION-23: a second exchange for the same user adds no identity', (t) => {
  const [connection, now, passwd] = [1, 0, new Uint8Array(16)]
  const request = { protocolVersion: 0, lastZxidSeen: 0n, timeOut: 10_000, sessionId: 0n, passwd }
  const exchange = (identity: string, xid: number): readonly ServiceEvent[] => [
    {
      type: 'request',
      connection,
      xid,
      request: { op: 'sasl', token: null },
      finding: { token: null, identity },
      now,
    },
    { type: 'serve', connection, now },
  ]
  const events: readonly ServiceEvent[] = [
    { type: 'connect', connection, request, address: '10.0.0.1', grant: { sessionId: 1n, passwd }, now },
    ...['ann', 'ann', 'bob'].flatMap(exchange),
  ]
  const { connections } = events.reduce((state, event) => {
    const step = service.step(state, event)
    if (!step.ok) throw new Error(step.why)
    return step.state
  }, service.initial(apacheSettings))
  t.deepEqual(
    connections.get(connection)!.identities.map(({ id }) => id),
    ['10.0.0.1', 'ann', 'bob'],
  )
})
