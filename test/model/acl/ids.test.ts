/** Ids are parsed as Apache does, by the spec and by the server. */
// runner: computes
import test from 'ava'
import { isBlock, isInBlock } from '../../../spec/acl/addresses.js'
import { digestOf } from '../../../spec/acl/acl-model.js'
import { buildSchemes } from '../../../src/core/acl/schemes.js'
import { nodeHash } from '../../../src/server/io/hash.js'
import { authenticator } from '../../../src/server/requests/authenticate.js'
import { defaultConfig } from '../../../src/server/config/config.js'

/** Ids, and whether a client from 127.0.0.1 matches; undefined for ids that are invalid in an ACL. */
const ids: Readonly<Record<string, boolean | undefined>> = {
  '127.0.0.1': true,
  '127.0.0.01': true,
  '0127.000000000000000000000.0.1': true,
  '+127.0.0.1': true,
  '-0.0.0.0': false,
  '-1.0.0.0': undefined,
  '127.0.0.2/032': false,
  '127.0.0.2/+8': true,
  '10.0.0.1/-0': true,
  '127.0.0.2/0000000000000000000008': true,
  '127.0.0.1/33': undefined,
  '127.0.0.1/4294967304': undefined,
  '127.0.0.1/': undefined,
  '127.0.0.1/8/9': undefined,
  '127.0.0.1 ': undefined,
  '127.0.0.0x1': undefined,
}
const ip = buildSchemes({ x509: false }).get('ip')!

for (const [id, matches] of Object.entries(ids))
  test(`ACL-24, ACL-43: ip:${id} ${matches === undefined ? 'is invalid' : `matches: ${matches}`}`, (t) => {
    const isValid = matches !== undefined
    t.deepEqual([isBlock(id, false), ip.isValid(id)], [isValid, isValid])
    if (isValid) t.deepEqual([isInBlock('127.0.0.1', id), ip.matches('127.0.0.1', id)], [matches, matches])
  })

test('ACL-30: a byte order mark is a part of the user’s name', (t) => {
  const auth = Buffer.from('\ufeffann:secret')
  const expected = '\ufeffann:oYepWisTvOtG6mZGtT5rILhzy1I='
  t.is(digestOf(auth), expected)
  t.deepEqual(authenticator(nodeHash, defaultConfig())('digest', auth, []), [
    { scheme: 'digest', id: expected },
  ])
})
