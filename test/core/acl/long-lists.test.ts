/** Long ACLs and many identities get the decisions of short ones, for work that grows with their sum. */
// runner: computes
import test from 'ava'
import * as fc from 'fast-check'
import { type Acl, type Id, Perms } from '../../../spec/vocabulary/index.js'
import { Access } from '../../../src/core/acl/access.js'
import { grants } from '../../support/permissions.js'

const access = new Access({ skipAcl: false, x509: true, sasl: { anyUser: 'all' } })

const ids = (scheme: string, texts: string): Id[] => texts.split(' ').map((id) => ({ scheme, id }))
const named = [
  ...ids('digest', 'a b'),
  ...ids('x509', 'a'),
  ...ids('sasl', 'a all any super'),
  ...ids('other', 'a'),
  ...ids('super', ''),
]
const addresses = ids('ip', '10.0.0.1 10.128.0.1 0:0:0:0:0:0:0:1 fd00:0:0:0:0:0:0:1')
const blocks = ids('ip', '10.0.0.0/9 010.1.1.1/8 0.0.0.0/0 ::/0 fc00::/7 ::/127 nonsense')
const entry = fc.record({
  perms: fc.nat(31),
  id: fc.constantFrom(...named, ...addresses, ...blocks, ...ids('world', 'anyone a')),
})
const client = fc.array(fc.constantFrom(...named, ...addresses), { maxLength: 2 })

test('ACL-23, ACL-24: entries that match nobody change no decision, however many they are', async (t) => {
  const filler = new Array<Acl>(20).fill({ perms: Perms.ALL, id: { scheme: 'digest', id: 'nobody' } })
  const agrees = fc.property(
    fc.array(entry, { minLength: 1, maxLength: 4 }),
    fc.array(client),
    (acl, clients) => {
      const long = [...filler, ...acl]
      return clients.every((own) =>
        [1, 2, 17].every((perms) => grants(access, long, perms, own) === grants(access, acl, perms, own)),
      )
    },
  )
  await t.notThrowsAsync(() => fc.assert(agrees, { numRuns: 400 }))
})

test('WIRE-85: validating a long ACL and asking it many times reads each id a few times', (t) => {
  const count = 200
  let reads = 0
  const users = (name: string): Id[] =>
    Array.from({ length: count }, (_, at) => ({
      scheme: 'digest',
      get id() {
        reads++
        return `${name}${at}:x`
      },
    }))
  const acl = users('a').map((id) => ({ perms: Perms.ALL, id }))
  const identities = users('b')
  t.is((access.fixup([...acl, ...acl], identities) as Acl[]).length, count)
  t.false(
    acl.some(
      (one) => grants(access, acl, Perms.READ, identities) || grants(access, [one], Perms.READ, identities),
    ),
  )
  t.true(reads < 20 * count, `${reads} reads`)
})
