/** The decisions about access: an example for each line, which the machine and the functions answer alike. */
// runner: computes
import test from 'ava'
import { initialTransition } from 'xstate'
import { aclMachine, type AclEvent, decide } from '../../../spec/acl/acl-machine.js'
import { isBlock, isInBlock } from '../../../spec/acl/addresses.js'
import { type AclSettings, digestOf, fixup } from '../../../spec/acl/acl-model.js'
import type { AskedAcl, Id } from '../../../spec/vocabulary/index.js'

const secret = new TextEncoder().encode('super:secret')
const address = { scheme: 'ip', id: '10.1.2.3' }
const alice = { scheme: 'digest', id: 'alice:x' }
const certified = { scheme: 'x509', id: 'CN=ann' }
const usual: AclSettings = { skipAcl: false, superDigest: digestOf(secret) }

const validate = (...entries: readonly Id[]): AclEvent => ({
  type: 'JUDGE',
  acl: entries.map((id) => ({ perms: 1, id })),
  perms: 17,
})
const give = (...entries: readonly AskedAcl['id'][]): AclEvent => ({
  type: 'GIVE',
  acl: entries.map((id) => ({ perms: 1, id })),
})
const prove = (scheme: string, auth: Uint8Array | null = null): AclEvent => ({ type: 'PROVE', scheme, auth })

/** The rule that decides, its answer, the question, and who asks, beside the address. */
const examples: readonly (readonly [string, string, AclEvent, (readonly Id[])?, Partial<AclSettings>?])[] = [
  ['ACL-20', 'permitted', validate(alice), [], { skipAcl: true }],
  ['ACL-21', 'permitted', validate()],
  ['ACL-22', 'permitted', validate(alice), [{ scheme: 'super', id: '' }]],
  ['ACL-23,ACL-24', 'permitted', validate(alice, { scheme: 'ip', id: '10.0.0.0/8' })],
  ['ACL-23', 'refused', validate({ scheme: 'digest', id: 'bob:y' }), [alice]],
  ['ACL-31', 'provedSuper', prove('digest', secret)],
  ['ACL-30', 'proved', prove('digest', new Uint8Array())],
  ['ACL-32', 'proved', prove('ip')],
  ['TLS-33', 'proved', prove('x509'), [certified]],
  ['ACL-33', 'refused', prove('digest', secret), [], { userSchemes: ['sasl'] }],
  ['ACL-34', 'proved', prove('ensemble'), [], { ensembleNames: ['east'] }],
  ['ACL-35', 'refused', prove('ensemble', secret), [], { ensembleNames: ['east'] }],
  ['ACL-40', 'invalid', give()],
  ['ACL-41', 'invalid', give(alice, { scheme: 'world', id: 'alice' })],
  ['ACL-42,ACL-46,ACL-47', 'invalid', give(address, { scheme: 'digest', id: 'alice' })],
  ['ACL-43', 'invalid', give({ scheme: 'ip', id: '10.1.2.3/33' })],
  ['ACL-44', 'invalid', give({ scheme: 'auth', id: '' })],
  ['ACL-44', 'invalid', give({ scheme: 'sasl', id: 'alice' })],
  ['ACL-40,ACL-44', 'given', give({ scheme: 'auth', id: '' }, address), [alice]],
]

test('ACL-20 to ACL-44: each line decides an example, in the machine and in the functions', (t) => {
  const decided = examples.map(([rules, answer, event, proved = [], changed = {}]) => {
    const client = { settings: { ...usual, ...changed }, identities: [address, ...proved] }
    const [start] = initialTransition(aclMachine, client)
    const [taken] = aclMachine.getTransitionData(start, event)
    t.deepEqual([String(taken!.meta!.rule), taken!.target![0]!.key], [rules, answer])
    t.is(decide(client, event), answer as ReturnType<typeof decide>)
    return taken
  })
  const branches = [...aclMachine.states.asked!.transitions.values()].flat()
  t.is(new Set(decided).size, branches.length)
})

test('ACL-44, ACL-45: the first invalid entry decides the error, and auth stands for the users of the client', (t) => {
  const [noId, noUser] = [
    { perms: 1, id: { scheme: 'ip', id: null } },
    { perms: 1, id: { scheme: 'auth', id: null } },
  ]
  t.deepEqual(fixup([noId, noUser], [address]), { err: -5 })
  t.deepEqual(fixup([noUser, noId], [address]), { err: -114 })
  t.deepEqual(fixup([noUser, noUser], [address, alice]), { acl: [{ perms: 1, id: alice }] })
})

test('ACL-24, ACL-43: an address is in a block of its own kind, and IPv6 is for those who take it', (t) => {
  t.true(['10.1.2.3', '10.0.0.0/8', '::1/0'].every((block) => isBlock(block, true)))
  const valid = ['::', '::1', '1::', 'fe80::1:2/64', '1:2:3:4:5:6:7:8', 'ABCD::/128']
  t.deepEqual(
    valid.filter((block) => !isBlock(block, true) || isBlock(block, false)),
    [],
  )
  const invalid = ['1:2:3', '1::2::3', '::1/129', ':::1', '12345::', '::g', '1:2:3:4:5:6:7:8::', '::10.0.0.1']
  t.deepEqual(
    invalid.filter((block) => isBlock(block, true)),
    [],
  )
  t.true(isInBlock('0:0:0:0:0:0:0:1', '::/64'))
  t.false(isInBlock('0:0:0:0:0:0:0:1', '0:0:0:1::/64'))
  t.false(isInBlock('0:0:0:0:0:0:0:1', '0.0.0.0/0'))
  t.true(isInBlock('10.1.2.3', '10.1.0.0/16'))
})
