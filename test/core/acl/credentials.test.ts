/** The identities that a connection proves are never revoked. */
// runner: computes
import test from 'ava'
import { Credentials } from '../../../src/core/acl/credentials.js'

const user = { scheme: 'digest', id: 'u:hash' }
const superUser = { scheme: 'super', id: '' }

test('ACL-12, ACL-32: a connection starts with its address, and each proof adds identities', (t) => {
  const credentials = new Credentials('10.0.0.1')
  t.deepEqual(credentials.identities, [{ scheme: 'ip', id: '10.0.0.1' }])
  t.true(credentials.take([{ scheme: 'ip', id: '10.0.0.1' }]))
  t.true(credentials.take([superUser, user]))
  t.true(credentials.take([user]))
  t.deepEqual(credentials.identities, [{ scheme: 'ip', id: '10.0.0.1' }, superUser, user])
})

test('ACL-33: a failed proof is final, and pending requests keep their identities', (t) => {
  const credentials = new Credentials('10.0.0.1')
  credentials.take([user])
  const before = credentials.identities
  t.false(credentials.take(undefined))
  t.false(credentials.take([superUser]))
  t.is(credentials.identities, before)
})

test('ACL-12, ACL-33: a failed proof revokes no identity, even if nobody has asked for them since the last proof', (t) => {
  const credentials = new Credentials('10.0.0.1')
  credentials.take([superUser])
  t.false(credentials.take(undefined))
  t.deepEqual(credentials.identities, [{ scheme: 'ip', id: '10.0.0.1' }, superUser])
})
