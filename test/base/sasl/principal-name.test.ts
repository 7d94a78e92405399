// runner: computes
import test from 'ava'
import { areRules, nameOf } from '../../../src/base/sasl/principal-name.js'

const whole = { removeHostFromPrincipal: false, removeRealmFromPrincipal: false }
const short = { removeHostFromPrincipal: true, removeRealmFromPrincipal: true }

test('AUTHENTICATION-32: the first rule that applies names the user', (t) => {
  const cases: [rules: string, principal: string, expected: string][] = [
    ['DEFAULT', 'ann@HERE', 'ann'],
    ['DEFAULT', 'ann/host@HERE', 'ann'],
    ['DEFAULT', 'ann@THERE', 'ann@THERE'],
    ['DEFAULT', 'ann', 'ann'],
    ['RULE:[1:$1-$0] DEFAULT', 'ann@THERE', 'ann-THERE'],
    ['RULE:[2:$1.$2](ann[.].*)s/[.]/-/', 'ann/a.b@HERE', 'ann-a.b'],
    ['RULE:[2:$1.$2](ann[.].*)s/[.]/-/g', 'ann/a.b@HERE', 'ann-a-b'],
    ['RULE:[2:$1](bob)\nRULE:[2:other]', 'ann/host@HERE', 'other'],
    ['RULE:[1:$1@$0]', 'ann@HERE', 'ann@HERE'], // not a simple name
    ['RULE:[0:$0] DEFAULT', 'ann@HERE', 'ann'], // no principal has 0 parts
    ['RULE:[1:$1@$0](.*@THERE)s/@.*//', 'ann@THERE', 'ann'],
    ['RULE:[1:$1@$0](.*@THERE)s/@.*//', 'ann@HERE', 'ann@HERE'],
  ]
  for (const [authToLocal, principal, expected] of cases)
    t.is(nameOf(principal, 'HERE', { authToLocal, ...short }), expected, `${authToLocal} ${principal}`)
})

test('AUTHENTICATION-32: host and realm follow, unless they are removed', (t) => {
  t.is(nameOf('ann/host@HERE', 'HERE', { authToLocal: 'DEFAULT', ...whole }), 'ann/host@HERE')
  t.throws(() => nameOf('a@b@c', 'HERE', { authToLocal: 'DEFAULT', ...whole }), { name: 'SaslError' })
})

test('AUTHENTICATION-32: without a default realm, DEFAULT applies to nobody who has a realm', (t) => {
  for (const name of ['ann@HERE', 'ann@', 'ann/host@HERE', 'ann'])
    t.is(nameOf(name, undefined, { authToLocal: 'DEFAULT', ...short }), name)
})

test('anything else is no rule', (t) => {
  for (const text of [
    'RULE',
    'RULE:[1:$2]',
    'RULE:[1:$]',
    'RULE:[x:$1]',
    'DEFAULT nonsense',
    'RULE:[1:$1](()',
  ])
    t.false(areRules(text), text)
  t.true(areRules('RULE:[1:$1@$0](.*@EXAMPLE.COM)s/@.*//\nDEFAULT'))
})
