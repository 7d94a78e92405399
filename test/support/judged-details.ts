/** Certificates with odd keys, signatures and demands, and whether Java accepts them (TLS-24). */
import {
  Authority,
  type AuthorityOptions,
  basicConstraints,
  der,
  extension,
  identifier,
  keyUsage,
} from './certificates.js'
import { type JudgedChain, judgedTable } from './judged-table.js'

const text = (tag: number, value: string): Buffer => der(tag, Buffer.from(value))
const commonName = (value: string): Buffer =>
  der(0xa4, der(0x30, der(0x31, der(0x30, identifier('550403'), text(0x0c, value)))))
const [host, mail, uri, address] = [0x82, 0x81, 0x86, 0x87]
const names = (...each: readonly Buffer[]): Buffer => extension('551d11', der(0x30, ...each))

const [permits, excludes] = [0xa0, 0xa1].map(
  (list) => (base: Buffer) => extension('551d1e', der(0x30, der(list, der(0x30, base))), true),
) as [(base: Buffer) => Buffer, (base: Buffer) => Buffer]

const policy = (id: string): Buffer => extension('551d20', der(0x30, der(0x30, identifier(id))))
const demandsPolicy = extension('551d24', der(0x30, der(0x80, Buffer.from([0]))))
const [onePolicy, otherPolicy] = ['2a0305', '2a0306']

/** Makes them in a folder. */
export function judgedDetails(folder: string): readonly JudgedChain[] {
  const { chains, add } = judgedTable(folder, 'details')
  let count = 0
  const authority = (options?: AuthorityOptions) => new Authority(folder, `detail${count++}`, options)
  const root = authority()

  const signing = (isAccepted: boolean, name: string, options: AuthorityOptions) => {
    const [anchor, middle] = [authority(options), authority({ ...options, issuer: root })]
    add(isAccepted, `${name}, in the store`, [anchor.trusted], [anchor.issue('a')])
    add(isAccepted, `${name}, in a chain`, [root.trusted], [middle.issue('a'), middle.trusted])
  }
  signing(false, 'signatures with MD5', { kind: 1024, hash: 'md5' })
  signing(false, 'signatures with MD5 in RSA’s newer form', { kind: 1024, hash: 'md5', isPss: true })
  signing(true, 'signatures with SHA-1', { hash: 'sha1' })
  signing(true, 'signatures in RSA’s newer form', { kind: 1024, isPss: true })
  signing(false, 'an RSA key of 1023 bits', { kind: 1023 })
  signing(true, 'an RSA key of 1024 bits', { kind: 1024 })
  signing(false, 'a small elliptic curve', { kind: 'prime192v1' })
  signing(true, 'a key for Ed25519', { kind: 'ed25519' })

  /** Of an authority below the one in the trust store. */
  const below = (
    isAccepted: boolean,
    name: string,
    own: readonly Buffer[],
    shown?: readonly Buffer[],
    subject = 'ann',
  ) => {
    const issuing = authority({ issuer: root })
    const middle = authority({ issuer: issuing, extensions: own })
    const file = middle.issue(subject, shown && { extensions: shown })
    add(isAccepted, name, [issuing.trusted], [file, middle.trusted])
  }
  const isAuthority = basicConstraints()
  const isNone = extension('551d13', der(0x30))
  below(false, 'a length without the right to sign', [extension('551d13', der(0x30, text(0x02, '\x01')))])
  below(false, 'an authority, and none', [isNone, isAuthority])
  below(false, 'none, and an authority', [isAuthority, isNone])
  const netscape = extension('6086480186f8420101', der(0x03, Buffer.from([0, 0xc4])), true)
  below(false, 'a critical demand in Netscape’s way', [isAuthority, netscape])
  below(false, 'the same of a client', [isAuthority], [netscape])

  const here = der(address, Buffer.from([127, 0, 0, 1]))
  const near = der(address, Buffer.from([127, 0, 0, 0, 255, 0, 0, 0]))
  const far = der(address, Buffer.from([10, 0, 0, 0, 255, 0, 0, 0]))
  /** A constraint, a name, and whether the name is within it. */
  const constraints: readonly [string, Buffer, readonly Buffer[], boolean][] = [
    ['a host', text(host, 'zk.example'), [text(host, 'ZK.example')], true],
    ['a host below', text(host, 'example'), [text(host, 'zk.example')], true],
    [
      'a host with the least distance',
      Buffer.concat([text(host, 'example'), text(0x80, '\0')]),
      [text(host, 'zk.example')],
      true,
    ],
    ['a host that ends so', text(host, 'example'), [text(host, 'zkexample')], false],
    ['one host of two', text(host, 'example'), [text(host, 'zk'), text(host, 'zk.example')], false],
    ['a common name instead of a host', text(host, 'ann'), [], true],
    ['another common name', text(host, 'example'), [], false],
    ['an address', near, [here], true],
    ['another address', far, [here], false],
    ['a subject', commonName(' Ann'), [], true],
    ['another subject', commonName('an'), [], false],
    ['a mail address', text(mail, 'example'), [text(mail, 'ann@Example')], true],
    ['a mail address elsewhere', text(mail, 'example'), [text(mail, 'ann@zk.example')], false],
    ['a page', text(uri, '.example'), [text(uri, 'http://zk.example/')], true],
    ['a page elsewhere', text(uri, 'zk'), [text(uri, 'http://zk.example/')], false],
  ]
  for (const [name, base, shown, isWithin] of constraints) {
    const own = shown.length === 0 ? [] : [names(...shown)]
    below(isWithin, `${name}, permitted`, [isAuthority, permits(base)], own)
    below(!isWithin && shown.length < 2, `${name}, excluded`, [isAuthority, excludes(base)], own)
  }
  below(true, 'a permitted address as the common name', [isAuthority, permits(near)], [], '127.0.0.1')
  below(false, 'another address as the common name', [isAuthority, permits(far)], [], '127.0.0.1')

  const demanding = [isAuthority, policy(onePolicy), demandsPolicy]
  for (const [isAccepted, name, shown] of [
    [true, 'the demanded policy', [policy(onePolicy)]],
    [false, 'another policy than the demanded one', [policy(otherPolicy)]],
    [false, 'no policy where one is demanded', []],
  ] as const) {
    const middle = authority({ issuer: root, extensions: demanding })
    add(isAccepted, name, [root.trusted], [middle.issue('ann', { extensions: shown }), middle.trusted])
  }

  const above = authority({ issuer: root })
  const old = authority({ issuer: above, years: [2001, 2010] })
  const renewed = authority({ issuer: above, renews: old })
  const shown = [old.issue('ann'), old.trusted, renewed.trusted, above.trusted]
  add(true, 'an authority below another, before and after its renewal', [root.trusted], shown)
  return [...chains, ...judgedRevocations(folder)]
}

/** Trust stores with revocation lists. */
function judgedRevocations(folder: string): readonly JudgedChain[] {
  const { chains, add } = judgedTable(folder, 'revocations')
  let count = 0
  const authority = (options?: AuthorityOptions) => new Authority(folder, `revoking${count++}`, options)
  const root = authority({ subject: 'root' })
  const ann = root.issue('ann')
  const listed = (isAccepted: boolean, name: string, list: string) =>
    add(isAccepted, name, [root.trusted, list], [ann])
  listed(false, 'a revoked certificate', root.revokeLast())
  listed(true, 'a list without it', root.revocationList())
  listed(false, 'an expired list', root.revocationList(undefined, [2020, 2021]))
  listed(false, 'a list that isn’t valid yet', root.revocationList(undefined, [2090, 2100]))
  listed(false, 'the list of another with the same name', authority({ subject: 'root' }).revocationList())
  const signer = authority({ kind: 1024, isPss: true })
  add(true, 'a list in RSA’s newer form', [signer.trusted, signer.revocationList()], [signer.issue('ann')])
  for (const mayRevoke of [true, false]) {
    const middle = authority({ issuer: root, extensions: [basicConstraints(), keyUsage(mayRevoke ? 6 : 4)] })
    const shown = [middle.issue('ann'), middle.trusted]
    const lists = [root.revocationList(), middle.revocationList()] as const
    const which = `an authority that ${mayRevoke ? 'may' : 'may not'} revoke`
    add(mayRevoke, `the list of ${which}`, [root.trusted, ...lists], shown)
    add(false, `no list of ${which}`, [root.trusted, lists[0]], shown)
    add(false, `only the list of ${which}`, [root.trusted, lists[1]], shown)
  }
  add(true, 'a pinned certificate without a list of its authority', [ann, signer.revocationList()], [ann])
  return chains
}
