/** The machine of a connection's identities, compared with the server after every sequence of three proofs. */
// runner: computes
import test from 'ava'
import { type IdentitiesEvent, identitiesMachine } from '../../../spec/acl/identities-machine.js'
import { ErrorCode, type Id } from '../../../spec/vocabulary/index.js'
import { Bench } from '../../support/bench.js'
import { assertTaken } from '../support/assert-taken.js'
import { follow } from '../support/followed-machine.js'
import { TransitionCoverage } from '../support/transition-coverage.js'
import { proof, withTls } from './samples.js'

const superUser: Id = { scheme: 'super', id: '' }
const auths = [
  proof('digest', 'ann:secret'),
  proof('digest', 'root:secret'),
  proof('digest', null),
  proof('ip', ''),
  proof('x509', ''),
  proof('world', ''),
  proof('ensemble', 'east'),
  proof('ensemble', 'west'),
]
const events: readonly IdentitiesEvent[] = [
  ...auths.map(({ scheme, auth }) => ({ type: 'AUTH', scheme, auth }) as const),
  { type: 'PROVED', identities: [{ scheme: 'x509', id: 'CN=ann' }] },
  { type: 'PROVED', identities: [{ scheme: 'sasl', id: 'root' }, superUser] },
]

const stateWith = (identities: readonly Id[]): string =>
  identities.some(({ scheme }) => scheme === 'super')
    ? 'superUser'
    : identities.length > 1
      ? 'proved'
      : 'addressOnly'

test('the server has the identities and the state of the machine, on every transition', (t) => {
  const coverage = new TransitionCoverage()
  const bench = new Bench({ ...withTls.config, maxClientCnxns: 0 })
  const sequences = events.flatMap((a) => events.flatMap((b) => events.map((c) => [a, b, c])))
  for (const [at, sequence] of sequences.entries()) {
    const id = at + 1
    bench.connect(id)
    const { credentials } = bench.core.connections.get(id)!
    const identities = [{ scheme: 'ip', id: '127.0.0.1' }]
    const machine = follow(identitiesMachine, coverage, { settings: withTls.settings, identities })
    for (const event of sequence) {
      machine.send(event)
      // The server passes the result of a TLS handshake or a SASL exchange to `take`.
      if (event.type === 'PROVED') credentials.take(event.identities)
      else bench.send(id, -4, { op: 'auth', authType: 0, scheme: event.scheme, auth: event.auth })
      const hasFailed = bench.ended.includes(id)
      const end = bench.errors(id).includes(ErrorCode.AuthFailed) ? 'AuthFailed' : 'closed'
      const about = `sequence ${at}`
      t.is(machine.state, hasFailed ? end : stateWith(credentials.identities), about)
      t.deepEqual(machine.context.identities, credentials.identities, about)
      if (hasFailed) break
    }
  }
  t.deepEqual(coverage.missed(identitiesMachine), [])
  assertTaken(t, coverage.rules(identitiesMachine), 'ACL-12 ACL-30 ACL-31 ACL-32 ACL-33 ACL-34 ACL-35')
})
