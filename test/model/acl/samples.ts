/** The configurations, identities, entries and proofs from which the model test of ACLs builds its cases. */
import * as fc from 'fast-check'
import { type AclSettings, digestOf } from '../../../spec/acl/identities.js'
import type { Acl, AskedAcl, Id, Request } from '../../../spec/vocabulary/index.js'
import type { ServerConfig } from '../../../src/server/config/config.js'

/** One configuration, in the spec's terms and in the server's. */
export interface Setup {
  readonly settings: AclSettings
  readonly config: Partial<ServerConfig>
}

export const digest = (credentials: string): string => digestOf(Buffer.from(credentials))
const superDigest = digest('root:secret')

function setup(userSchemes: readonly string[], skipAcl = false, anySaslUser?: string): Setup {
  return {
    settings: {
      takesIpv6: true,
      skipAcl,
      superDigest,
      userSchemes,
      ...(anySaslUser === undefined ? {} : { anySaslUser }),
    },
    config: {
      skipAcl,
      superDigest,
      lacksDigest: !userSchemes.includes('digest'),
      secureClientPort: userSchemes.includes('x509') ? 2281 : null,
      jaasFile: userSchemes.includes('sasl') ? 'jaas.conf' : null,
      anySaslUser: anySaslUser ?? null,
    },
  }
}

const withEnsemble = ({ settings, config }: Setup, ensembleNames: readonly string[]): Setup => ({
  settings: { ...settings, ensembleNames },
  config: { ...config, hasEnsembleScheme: true, ensembleNames },
})

export const withTls = withEnsemble(setup(['digest', 'x509']), ['east', 'süd'])
export const setups: readonly Setup[] = [
  withTls,
  setup(['digest']),
  setup(['digest', 'sasl', 'x509'], false, 'anybody'),
  withEnsemble(setup(['sasl']), []),
  setup(['digest'], true),
]

const ofScheme = <Text>(scheme: string, ids: readonly Text[]) => ids.map((id) => ({ scheme, id }))

export const addresses = ['127.0.0.1', '10.1.2.3', '200.1.2.255', '::1', 'fd00:0:0:0:0:0:0:1', 'unknown']
const users: readonly Id[] = [
  ...ofScheme('digest', [digest('ann:secret'), digest('bob:secret')]),
  ...ofScheme('sasl', ['ann', 'super']),
  ...ofScheme('x509', ['CN=ann']),
  ...ofScheme('super', ['']),
]

/** A connection can only have users of the schemes that its server offers. */
export const usersIn = ({ settings }: Setup): readonly Id[] =>
  users.filter(({ scheme }) => scheme === 'super' || settings.userSchemes!.includes(scheme))

/** Ids that some configuration accepts. The same text stands under several schemes, which must not match each other. */
const validIds: readonly Id[] = [
  ...ofScheme('world', ['anyone']),
  ...ofScheme('digest', [digest('ann:secret'), digest('ann:other'), digest('bob:secret'), ':x', 'a:b::']),
  ...ofScheme('ip', ['127.0.0.1', '127.0.0.0', '10.0.0.0/8', '10.1.2.2/31', '10.1.2.4/30', '11.1.2.3/8']),
  ...ofScheme('ip', ['200.1.2.255/32', '128.0.0.0/1', '9.9.9.9/0', '+10.01.2.3/000000000024', '1.1.1.1/-0']),
  ...ofScheme('ip', ['fd00::/8', 'FD80::/9', 'fd00::1', '0:0:0:0:0:0:0:0/127', '::2/127', '8000::/0']),
  ...ofScheme('sasl', ['ann', 'anybody', 'anyone', 'CN=ann', 'ann@REALM', 'ann/host@REALM', '@', 'a/b/c']),
  ...ofScheme('x509', ['CN=ann', 'CN=bob', '', 'OID.1.23=#0a0b']),
]

export const askedIds: readonly AskedAcl['id'][] = [
  ...validIds,
  ...ofScheme('auth', ['', 'ann', null]),
  ...ofScheme('world', ['', 'ann', null]),
  ...ofScheme('digest', ['', ':', 'ann', 'ann:', 'a:b:c', 'a::b', null]),
  ...ofScheme('ip', ['', '1.2.3', '1.2.3.4.5', '1.2.3.256', '-1.2.3.4', '1.2.3.x4', '1.2.3.4x', '::1', null]),
  ...ofScheme('ip', [
    '1.2.3.4/33',
    '1.2.3.4/',
    '1.2.3.4/1/1',
    '1.2.3/8',
    '1.2.3.4 ',
    '1.2.3. 4',
    '1.2.3.0x4',
  ]),
  ...ofScheme('sasl', ['a@b@c', 'a/b/c@d', 'a@b/c', null]),
  ...ofScheme('x509', ['ann', 'CN=ann,', 'CN=#not hexadecimal', null]),
  ...ofScheme('super', ['', null]),
  ...ofScheme('ensemble', ['east', null]),
  ...ofScheme('unknown', ['anyone', null]),
]

type Proof = Extract<Request, { op: 'auth' }>
export const proof = (scheme: string, text: string | null): Proof => ({
  op: 'auth',
  authType: 0,
  scheme,
  auth: text === null ? null : Buffer.from(text),
})

export const proofs: readonly Proof[] = [
  ...['ann:secret', 'bob:secret', 'root:secret', 'root:wrong', 'ann', 'ann:a:b', '', null].map((text) =>
    proof('digest', text),
  ),
  ...['ip', 'x509', 'sasl', 'super', 'world'].map((scheme) => proof(scheme, 'root:secret')),
  proof('ip', null),
  ...['süd', 'East', '', null].map((name) => proof('ensemble', name)),
]

export const permissionBits = [1, 2, 4, 8, 16]
const perms = fc.oneof(fc.constantFrom(31, ...permissionBits), fc.nat(31))

/** A list from another server's data may have ids that this server wouldn't accept. */
export const storedIds: readonly Id[] = [
  ...validIds,
  ...ofScheme('ip', ['1.2.3/8']),
  ...ofScheme('world', ['ann']),
  ...ofScheme('unknown', ['ann']),
]

export const storedAcl: fc.Arbitrary<readonly Acl[]> = fc.array(
  fc.record({ perms, id: fc.constantFrom(...storedIds) }, { noNullPrototype: true }),
  { maxLength: 4 },
)

/** Users that no entry names, and entries that no client matches. The server indexes long lists of either, and long ids. */
const sizes = fc.constantFrom(0, 0, 12, 40)
export const strangers: fc.Arbitrary<readonly Id[]> = sizes.map((length) =>
  Array.from({ length }, (_, at) => ({ scheme: 'digest', id: digest(`client${at}:secret`) })),
)
export const longAcl: fc.Arbitrary<readonly Acl[]> = fc
  .tuple(storedAcl, sizes, fc.constantFrom(1, 1, 1, 2000))
  .map(([acl, length, letters]) => [
    ...Array.from({ length }, (_, at) => ({ perms: 31, id: { scheme: 'digest', id: `other${at}:x` } })),
    ...acl,
    { perms: 31, id: { scheme: 'digest', id: `other:${'x'.repeat(letters)}` } },
  ])

/** Most entries are valid, and many are equal or name the same user, so that duplicates and replacements meet (ACL-40). */
export const askedAcl: fc.Arbitrary<readonly AskedAcl[]> = fc.array(
  fc.record(
    {
      perms,
      id: fc.oneof(
        {
          weight: 6,
          arbitrary: fc.constantFrom(validIds[0]!, users[0]!, users[1]!, { scheme: 'auth', id: '' }),
        },
        { weight: 3, arbitrary: fc.constantFrom(...validIds) },
        { weight: 1, arbitrary: fc.constantFrom(...askedIds) },
      ),
    },
    { noNullPrototype: true },
  ),
  { maxLength: 4 },
)

const textOf = (...chunks: string[]) =>
  fc.array(fc.constantFrom(...chunks), { maxLength: 7 }).map((parts) => parts.join(''))
const mostly = (usual: readonly string[], rare: readonly string[]) =>
  fc.oneof({ weight: 6, arbitrary: fc.constantFrom(...usual) }, fc.constantFrom(...rare))
const number = fc.constantFrom('0', '1', '10', '127', '255', '256', '+1', '-0', '-1', '000000000001', '')

const groups = (minLength: number, maxLength: number) =>
  fc
    .array(mostly(['0', '0', '1', 'fd00', 'FD80', '8000', 'ffff'], ['00001', 'g', 'g1', '1g', '']), {
      minLength,
      maxLength,
    })
    .map((all) => all.join(':'))

export const ipv6Block: fc.Arbitrary<Id> = fc
  .tuple(
    fc.oneof(
      groups(7, 9),
      fc.array(groups(0, 4), { minLength: 2, maxLength: 3 }).map((halves) => halves.join('::')),
    ),
    fc.constantFrom('', '/0', '/1', '/8', '/9', '/16', '/17', '/33', '/127', '/128', '/129'),
  )
  .map((parts) => ({ scheme: 'ip', id: parts.join('') }))

/** Random chunks almost never form a name, so this one has the right form, apart from a rare wrong part. */
export const distinguishedName: fc.Arbitrary<Id> = fc
  .array(
    fc.tuple(
      mostly([',', ';', '+', ', '], ['', ' ', ',,']),
      mostly(['CN=', 'o =', '1.2=', 'OID.2.34.5='], ['CN', 'X=', '3.1=', '1=', 'x1.2=', '1.2x=', '=']),
      fc.constantFrom('', '', ' ', '  '),
      mostly(
        [
          'a',
          '',
          'a b',
          '"a"',
          '"a,b"',
          '""',
          '"a\\""',
          'a\\,b',
          '\\0a',
          '\\\\',
          '#0a',
          '#0A0b',
          'a#',
          'a=b',
        ],
        [
          '"a',
          'a"',
          '"a"b',
          '"a" b',
          '\\',
          '\\x',
          '\\0',
          '\\0x',
          '\\x0a',
          '#',
          '#0',
          '#0ax',
          '#x#0a',
          '#0a 0b',
        ],
      ),
      fc.constantFrom('', '', ' ', '  '),
    ),
    { minLength: 1, maxLength: 3 },
  )
  .map((parts) => ({ scheme: 'x509', id: parts.flat().slice(1).join('') }))

/** Texts from the chunks of each scheme's syntax. */
export const oddId: fc.Arbitrary<Id> = fc.oneof(
  textOf('a', ':').map((id) => ({ scheme: 'digest', id })),
  textOf('a', 'bc', '/', '@').map((id) => ({ scheme: 'sasl', id })),
  textOf('CN=', 'O=x', '1.2=', ',', '+', '"', '\\', '#', '0a', ' ').map((id) => ({ scheme: 'x509', id })),
  fc
    .tuple(fc.array(number, { minLength: 4, maxLength: 4 }), fc.constantFrom('', '/0', '/8', '/32', '/33'))
    .map(([parts, bits]) => ({ scheme: 'ip', id: parts.join('.') + bits })),
)
