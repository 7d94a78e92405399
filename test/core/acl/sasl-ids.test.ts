/** Ids of SASL users in ACLs, by the spec and by the server. */
// runner: computes
import test from 'ava'
import { isValidId, matches } from '../../../spec/acl/acl-model.js'
import { buildSchemes } from '../../../src/core/acl/schemes.js'

const sasl = buildSchemes({ x509: false, sasl: { anyUser: 'all' } }).get('sasl')!

test('ACL-46: an id with an @ is a principal', (t) => {
  const ids: Readonly<Record<string, boolean>> = {
    ann: true,
    '': true,
    'a b:c': true,
    'a/b/c': true,
    '@': true,
    'ann@REALM': true,
    'ann/host@REALM': true,
    'a@b@c': false,
    'a/b/c@d': false,
    'ann@REALM/x': false,
  }
  for (const [id, isValid] of Object.entries(ids)) {
    t.is(sasl.isValid(id), isValid, id)
    t.is(isValidId({ scheme: 'sasl', id }, { userSchemes: ['sasl'] }), isValid, id)
  }
})

test('ACL-24: an entry is for its user, for super, and for everybody by letAnySaslUserDoX', (t) => {
  for (const [client, entry, isFor] of [
    ['ann', 'ann', true],
    ['ann', 'bob', false],
    ['super', 'bob', true],
    ['ann', 'all', true],
    ['ann', 'super', false],
  ] as const) {
    t.is(sasl.matches(client, entry), isFor, `${client} ${entry}`)
    const [identity, id] = [client, entry].map((name) => ({ scheme: 'sasl', id: name }))
    t.is(matches(identity!, id!, { anySaslUser: 'all' }), isFor, `${client} ${entry}`)
  }
})

test('audit log and whoAmI name a SASL user by the whole id', (t) => {
  t.is(sasl.userOf('ann/host@REALM'), 'ann/host@REALM')
})
