/**
 * Further samples of the checker's model `acl`: clients with other addresses and identities, on servers with other schemes. Each
 * sets one ACL and gains no identity, so these samples add states and don't multiply them.
 */
import type { AclSettings } from '../../../../spec/acl/identities.js'
import type { Samples } from '../../../../spec/variants/new-requests.js'
import { type Acl, type Id, Perms } from '../../../../spec/vocabulary/index.js'

export const servers = {
  'all schemes': {
    takesIpv6: true,
    userSchemes: ['digest', 'sasl', 'x509'],
    anySaslUser: 'anybody',
    ensembleNames: ['east', 'west'],
  },
  'no users, no IPv6': { userSchemes: [], ensembleNames: [] },
} satisfies Record<string, Partial<AclSettings>>

export interface FurtherClient {
  readonly server: keyof typeof servers
  readonly identities: readonly Id[]
}

const ipv4 = { scheme: 'ip', id: '172.21.130.77' }
const ipv6 = { scheme: 'ip', id: '2001:db8:0:0:8000:0:0:4d' }

export const furtherClients = ({ identities = [] }: Samples = {}): readonly FurtherClient[] => [
  ...[
    [ipv4, { scheme: 'sasl', id: 'alice' }, { scheme: 'x509', id: 'CN=alice' }],
    [ipv6, { scheme: 'sasl', id: 'super' }],
    ...identities.map((identity) => (identity.scheme === 'ip' ? [identity] : [ipv4, identity])),
  ].map((own) => ({ server: 'all schemes' as const, identities: own })),
  { server: 'no users, no IPv6', identities: [ipv4] },
]

export const proofsOn = (server: FurtherClient['server']): readonly (readonly [string, string | null])[] => [
  ...['west', 'wes', '', null].map((name) => ['ensemble', name] as const),
  ['x509', null],
  ['sasl', 'alice'],
  ...(server === 'all schemes' ? [] : [['digest', 'super:secret'] as const]),
]

export const entry = (scheme: string, id: string, perms: number): Acl => ({ perms, id: { scheme, id } })

/** The first block of a pair just contains a client's address, and the second misses it by its last bit. */
const blocks = [
  ['192.0.0.0/1', '44.0.0.0/1'],
  ['172.24.0.0/12', '172.0.0.0/12'],
  ['172.21.0.0/16', '172.20.0.0/16'],
  ['172.21.130.128/24', '172.21.131.0/24'],
  ['172.21.130.76/31', '172.21.130.78/31'],
  ['172.21.130.77/32', '172.21.130.76/32'],
  ['2020::/10', '2040::/10'],
  ['2001:DB8:8000::/32', '2001:db9::/32'],
  ['2001:db8::/64', '2001:db8:0:1::/64'],
  ['2001:db8:0:0:c000::/65', '2001:db8::/65'],
  ['2001:db8::8000:0:0:4c/127', '2001:db8::8000:0:0:4e/127'],
  ['2001:db8::8000:0:0:4d/128', '2001:db8::8000:0:0:4c'],
] as const

/** Valid and invalid ids, by scheme. */
const ids = {
  ip: [
    '0.0.0.0/0',
    '::/0',
    '172.021.130.77/032',
    '172.21.130.7',
    '172.21.130.256',
    '172.21.130.77/',
    '::/129',
    '1::2::3',
  ],
  sasl: ['alice', 'Alice', 'alice/host@REALM', 'anybody', 'CN=alice', 'a@b@c'],
  x509: ['CN=alice', 'CN=alice,O=other', 'alice'],
  digest: ['alice:hash'],
  auth: [''],
  ensemble: ['west'],
}

export const listsOfFurtherClients = ({ acls = [] }: Samples = {}): readonly (readonly Acl[])[] => [
  ...blocks.map(([near, far]) => [entry('ip', near, Perms.READ), entry('ip', far, Perms.WRITE)]),
  ...Object.entries(ids).flatMap(([scheme, all]) => all.map((id) => [entry(scheme, id, Perms.ALL)])),
  ...acls,
]
