/** The ids of `x509` entries: what Apache 3.8.0 takes, the spec and the server take too. */
// runner: computes
import test from 'ava'
import * as fc from 'fast-check'
import { isDistinguishedName as isNameBySpec } from '../../../spec/acl/distinguished-name.js'
import { isDistinguishedName } from '../../../src/core/acl/distinguished-name.js'

const valid = [
  ...[
    '',
    'CN=a',
    'cn=a , o = b',
    'CN=a;O=b',
    'CN=a+O=b',
    'CN="a,b"',
    'CN=a\\,b',
    'CN=a=b',
    'CN=',
    'CN=a\nO=b',
  ],
  ...['1.2.3=a', 'OID.1.2=a', 'EMAILADDRESS=a', 'S=a', 'DNQ=a', 'T=a', 'UID=a', 'IP=1', 'givenname=1'],
]
const invalid = [
  ...['foo', 'CN', '=a', 'FOO=a', 'CN=a,', ',CN=a', 'CN=a+', 'CN="a', 'CN=a\\', 'CN=a\\zz', 'CN=#zz'],
  ...['E=a', 'MAIL=1', 'TITLE=1', '1=a', '3.2=a', '1.2.=a'],
]

test('ACL-47: an x509 id is a distinguished name, as Apache reads it', (t) => {
  for (const isName of [isNameBySpec, isDistinguishedName]) {
    t.deepEqual(
      valid.filter((id) => !isName(id)),
      [],
    )
    t.deepEqual(invalid.filter(isName), [])
  }
})

test('ACL-47: the server decides about any text as the spec does, and quickly about a long one', async (t) => {
  const chunk = fc.constantFrom(...'CN= =;,+"\\#ab10. '.split(''), 'CN=', 'O=x', ',', '1.2=', '\\,', '#0a')
  const text = fc.array(chunk, { maxLength: 12 }).map((chunks) => chunks.join(''))
  await t.notThrowsAsync(() =>
    fc.assert(
      fc.property(text, (id) => isDistinguishedName(id) === isNameBySpec(id)),
      { numRuns: 5000 },
    ),
  )
  const from = process.cpuUsage()
  for (const id of [`CN=${' '.repeat(500_000)}"`, 'CN=a,'.repeat(100_000), `CN=#${'0'.repeat(500_001)}`])
    t.false(isDistinguishedName(id))
  t.true(process.cpuUsage(from).user < 2_000_000)
})
