/**
 * The server has two algorithms for matching an ACL, and chooses by the sizes of the lists. Both must give the spec's decision,
 * so only the work that they do shows a wrong choice, or an index that is built again (WIRE-85).
 */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { permits } from '../../../spec/acl/acl-model.js'
import type { Acl, Id } from '../../../spec/vocabulary/index.js'
import { Grants } from '../../../src/core/acl/grants.js'
import { buildSchemes, type Scheme } from '../../../src/core/acl/schemes.js'
import { storedIds } from './samples.js'

/** The server's limits for comparing pair by pair. */
const maxEntries = 16
const maxIdLength = 1024

const settings = {
  takesIpv6: true,
  skipAcl: false,
  superDigest: null,
  userSchemes: ['digest', 'sasl'],
  anySaslUser: 'anybody',
}

const size = fc.constantFrom(2, maxEntries, maxEntries + 1)
const pad = (id: Id, length: number, name: string): Id[] => [
  id,
  ...Array.from({ length: length - 1 }, (_, at) => ({ scheme: 'digest', id: `${name}${at}:x` })),
]
const client = fc.constantFrom<Id>(
  ...['ann', 'bob', 'super'].map((id) => ({ scheme: 'sasl', id })),
  ...['10.1.2.3', 'unknown'].map((id) => ({ scheme: 'ip', id })),
)

export const listPairs = fc.record({
  identities: fc.tuple(client, size).map(([id, length]) => pad(id, length, 'client')),
  acl: fc
    .tuple(fc.constantFrom(...storedIds), size, fc.constantFrom(3, maxIdLength, maxIdLength + 1))
    .map(([first, length, letters]) =>
      [...pad(first, length - 1, 'other'), { scheme: 'digest', id: ':'.padEnd(letters, 'x') }].map(
        (id): Acl => ({ perms: 1, id }),
      ),
    ),
})

export function compareAlgorithms({
  acl,
  identities,
}: {
  readonly acl: readonly Acl[]
  readonly identities: readonly Id[]
}): void {
  const calls = { clientKeys: 0, entryKeys: 0 }
  const schemes = new Map(buildSchemes({ x509: false, sasl: { anyUser: settings.anySaslUser } }))
  const counted = (scheme: Scheme, name: keyof typeof calls) => (id: string) => (
    calls[name]++,
    scheme[name](id)
  )
  for (const [name, scheme] of schemes)
    schemes.set(name, {
      ...scheme,
      clientKeys: counted(scheme, 'clientKeys'),
      entryKeys: counted(scheme, 'entryKeys'),
    })
  const grants = new Grants(schemes)
  const hasManyIdentities = identities.length > maxEntries
  assert.deepEqual(
    [grants.hasSuper(identities), calls.clientKeys],
    [false, hasManyIdentities ? identities.length : 0],
  )
  for (const perms of [1, 2, 1])
    assert.equal(grants.hasEntry(acl, perms, identities), permits(acl, perms, identities, settings))
  const isLong = hasManyIdentities || acl.length > maxEntries || acl.at(-1)!.id.id.length > maxIdLength
  const known = acl.filter(({ id }) => schemes.has(id.scheme))
  assert.deepEqual(
    calls,
    isLong ? { clientKeys: identities.length, entryKeys: known.length } : { clientKeys: 0, entryKeys: 0 },
  )
}
