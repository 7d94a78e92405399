/** Makes certificates for tests, without any program: authorities, and the certificates that they have signed. */
import {
  constants,
  createHash,
  createPublicKey,
  generateKeyPairSync,
  type KeyObject,
  sign,
  X509Certificate,
} from 'node:crypto'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

type Years = readonly [from: number, to: number]

/** `ec` is P-256 and `rsa` 2048 bits long; otherwise the name of a curve or of an algorithm, or the length of an RSA key. */
type KeyKind = string | number
type Hash = 'md5' | 'sha1' | 'sha256'

interface CertificateOptions {
  /** `DNS:name`, `URI:…`, `IP:1.2.3.4`, or IPv6 with all its digits; this machine by default. */
  readonly names?: readonly string[]
  /** The years in which it begins and ends to be valid. */
  readonly years?: Years
  /** Encrypts the key. */
  readonly password?: string
  readonly kind?: KeyKind
  /** The file's name, if it isn't the subject. */
  readonly file?: string
  /** In place of the names. */
  readonly extensions?: readonly Buffer[]
}

export interface AuthorityOptions {
  /** Its subject, if it isn't its name. */
  readonly subject?: string
  readonly years?: Years
  /** Who signs its certificate; itself by default. */
  readonly issuer?: Authority
  /** Those of its certificate; by default they say that it is an authority. */
  readonly extensions?: readonly Buffer[]
  /** 3 by default; version 1 has no extensions. */
  readonly version?: 1
  /** It has the subject and the key of this one. */
  readonly renews?: Authority
  readonly kind?: KeyKind
  /** What it signs with; `isPss`: RSA in its newer form. */
  readonly hash?: Hash
  readonly isPss?: boolean
}

interface Issuer {
  readonly name: Buffer
  readonly key: KeyObject
  readonly hash: Hash
  readonly isPss: boolean
}

/** One DER value: its tag, its length, and its content. */
export function der(tag: number, ...parts: readonly Buffer[]): Buffer {
  const content = Buffer.concat(parts)
  const { length } = content
  const size = length < 0x80 ? [length] : length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff]
  return Buffer.concat([Buffer.from([tag, ...size]), content])
}

const sequence = (...parts: readonly Buffer[]): Buffer => der(0x30, ...parts)
/** An object identifier. */
export const identifier = (hex: string): Buffer => der(0x06, Buffer.from(hex, 'hex'))
const text = (value: string): Buffer => der(0x0c, Buffer.from(value))
const bit = (bytes: Buffer): Buffer => der(0x03, Buffer.from([0]), bytes)
const time = (year: number): Buffer => der(0x18, Buffer.from(`${year}0101000000Z`))
/** A slash separates several common names. */
const nameOf = (common: string): Buffer =>
  sequence(...common.split('/').map((each) => der(0x31, sequence(identifier('550403'), text(each)))))
const none = der(0x05)
const yes = der(0x01, Buffer.from([0xff]))

/** @param id in hexadecimal */
export function extension(id: string, value: Buffer, isCritical = false): Buffer {
  return sequence(identifier(id), ...(isCritical ? [yes] : []), der(0x04, value))
}

/** Says that a certificate is an authority's. @param below how many authorities may follow in a chain */
export function basicConstraints(below?: number): Buffer {
  return extension('551d13', sequence(yes, ...(below === undefined ? [] : [der(0x02, Buffer.from([below]))])))
}

/** @param bits the first byte of the extension: 0x80 for signatures, 0x04 for those of certificates */
export const keyUsage = (bits: number): Buffer => extension('551d0f', bit(Buffer.from([bits])), true)

export const extendedKeyUsage = (...uses: readonly ('serverAuth' | 'clientAuth')[]): Buffer =>
  extension(
    '551d25',
    sequence(
      ...uses.map((use) => identifier(use === 'serverAuth' ? '2b06010505070301' : '2b06010505070302')),
    ),
  )

/** The older extension for it. @param bits 0x80 for clients, 0x40 for servers */
export const netscapeType = (bits: number): Buffer =>
  extension('6086480186f8420101', bit(Buffer.from([bits])))

function alternative(name: string): Buffer {
  const [kind, value = ''] = name.split(/:(.*)/)
  if (kind === 'DNS') return der(0x82, Buffer.from(value))
  if (kind === 'URI') return der(0x86, Buffer.from(value))
  if (value.includes(':')) return der(0x87, Buffer.from(value.replaceAll(':', ''), 'hex'))
  return der(0x87, Buffer.from(value.split('.').map(Number)))
}

const alternatives = (names: readonly string[]): Buffer =>
  extension('551d11', sequence(...names.map(alternative)))

let serial = 0

function serialNumber(): Buffer {
  return der(0x02, Buffer.from([1, serial >> 8, serial & 0xff]))
}

function pem(label: string, bytes: Buffer): string {
  return `-----BEGIN ${label}-----\n${bytes.toString('base64').replace(/.{64}(?!$)/g, '$&\n')}\n-----END ${label}-----\n`
}

const rsaHashes = { md5: '04', sha1: '05', sha256: '0b' }
const ecHashes = { md5: '', sha1: '01', sha256: '0302' }
const hashIds = { md5: '2a864886f70d0205', sha1: '2b0e03021a', sha256: '608648016503040201' }
const pssSalt = 20

function algorithmOf({ key, hash, isPss }: Issuer): Buffer {
  if (isPss) {
    const digest = sequence(identifier(hashIds[hash]), none)
    const mask = sequence(identifier('2a864886f70d010108'), digest)
    const parameters = [digest, mask, der(0x02, Buffer.from([pssSalt]))]
    return sequence(
      identifier('2a864886f70d01010a'),
      sequence(...parameters.map((each, at) => der(0xa0 + at, each))),
    )
  }
  switch (key.asymmetricKeyType) {
    case 'rsa':
      return sequence(identifier(`2a864886f70d0101${rsaHashes[hash]}`), none)
    case 'dsa':
      return sequence(identifier('608648016503040302'))
    case 'ed25519':
      return sequence(identifier('2b6570'))
    default:
      return sequence(identifier(`2a8648ce3d04${ecHashes[hash]}`))
  }
}

function signed(issuer: Issuer, unsigned: Buffer): Buffer {
  const { key, hash, isPss } = issuer
  const padding = isPss ? { padding: constants.RSA_PKCS1_PSS_PADDING, saltLength: pssSalt } : {}
  const signature = sign(key.asymmetricKeyType === 'ed25519' ? null : hash, unsigned, { key, ...padding })
  return sequence(unsigned, algorithmOf(issuer), bit(signature))
}

function certificate(
  subject: string,
  publicKey: KeyObject,
  issuer: Issuer,
  [from, to]: Years,
  extensions: readonly Buffer[] | undefined,
): string {
  serial++
  const unsigned = sequence(
    ...(extensions === undefined ? [] : [der(0xa0, der(0x02, Buffer.from([2])))]),
    serialNumber(),
    algorithmOf(issuer),
    issuer.name,
    sequence(time(from), time(to)),
    nameOf(subject),
    publicKey.export({ type: 'spki', format: 'der' }),
    ...(extensions !== undefined && extensions.length > 0 ? [der(0xa3, sequence(...extensions))] : []),
  )
  return pem('CERTIFICATE', signed(issuer, unsigned))
}

function newKey(kind: KeyKind = 'ec') {
  if (kind === 'rsa' || typeof kind === 'number')
    return generateKeyPairSync('rsa', { modulusLength: kind === 'rsa' ? 2048 : kind })
  if (kind === 'dsa') return generateKeyPairSync('dsa', { modulusLength: 2048, divisorLength: 256 })
  if (kind === 'ed25519') return generateKeyPairSync('ed25519')
  return generateKeyPairSync('ec', { namedCurve: kind === 'ec' ? 'P-256' : kind })
}

const always: Years = [2020, 2100]
const here = ['DNS:localhost', 'IP:127.0.0.1']

/** An authority with its certificates in a folder. */
export class Authority {
  /** The trust store, in PEM. */
  readonly trusted: string
  /** A key store with its own key and certificate, in PEM. */
  readonly own: string
  private readonly issuer: Issuer
  private readonly subject: string

  constructor(
    private readonly folder: string,
    private readonly name = 'authority',
    options: AuthorityOptions = {},
  ) {
    const { renews, issuer, years = always, extensions = [basicConstraints()] } = options
    const { kind, hash = 'sha256', isPss = false } = options
    const privateKey = renews?.issuer.key ?? newKey(kind).privateKey
    const subject = options.subject ?? renews?.subject ?? name
    this.subject = subject
    this.issuer = { name: nameOf(subject), key: privateKey, hash, isPss }
    mkdirSync(folder, { recursive: true })
    this.trusted = join(folder, `${name}.pem`)
    this.own = join(folder, `${name}-own.pem`)
    const signer = issuer?.issuer ?? this.issuer
    const shown = options.version === 1 ? undefined : extensions
    const text = certificate(subject, createPublicKey(privateKey), signer, years, shown)
    writeFileSync(this.trusted, text)
    writeFileSync(this.own, `${privateKey.export({ type: 'pkcs8', format: 'pem' }).toString()}${text}`)
  }

  /** Writes a key store in PEM. @returns its path */
  issue(subject: string, options: CertificateOptions = {}): string {
    const { names = here, years = always, password, kind } = options
    const { publicKey, privateKey } = newKey(kind)
    const file = join(this.folder, `${this.name}-${options.file ?? subject}.pem`)
    const key = privateKey.export({
      type: 'pkcs8',
      format: 'pem',
      ...(password === undefined ? {} : { cipher: 'aes-256-cbc', passphrase: password }),
    })
    const extensions = options.extensions ?? [alternatives(names)]
    writeFileSync(file, `${String(key)}${certificate(subject, publicKey, this.issuer, years, extensions)}`)
    return file
  }

  /** Writes a trust store that revokes the certificate issued last. @returns its path */
  revokeLast(years: Years = [2021, 2100]): string {
    const file = join(this.folder, `${this.name}-revoked.pem`)
    const list = this.revocationList(sequence(serialNumber(), time(2021)), years)
    writeFileSync(file, readFileSync(this.trusted, 'utf8') + list)
    return file
  }

  /** A list in PEM. @param revoked an entry of it; none by default */
  revocationList(revoked?: Buffer, [from, to]: Years = [2021, 2100]): string {
    const version = der(0x02, Buffer.from([1]))
    const entries = revoked === undefined ? [] : [sequence(revoked)]
    const list = sequence(
      version,
      algorithmOf(this.issuer),
      this.issuer.name,
      time(from),
      time(to),
      ...entries,
    )
    return pem('X509 CRL', signed(this.issuer, list))
  }

  /** Writes the trust store as Java's keytool does. @returns its path */
  trustedAsJks(password: string): string {
    const utf = (value: string) => Buffer.concat([Buffer.from([0, value.length]), Buffer.from(value)])
    const number = (value: number) => Buffer.from(value.toString(16).padStart(8, '0'), 'hex')
    const { raw } = new X509Certificate(readFileSync(this.trusted))
    const entry = [number(2), utf(this.name), Buffer.alloc(8), utf('X.509'), number(raw.length), raw]
    const content = Buffer.concat([number(0xfeedfeed), number(2), number(1), ...entry])
    const secret = Buffer.from(password, 'utf16le').swap16()
    const digest = createHash('sha1').update(secret).update('Mighty Aphrodite').update(content).digest()
    const file = join(this.folder, `${this.name}.jks`)
    writeFileSync(file, Buffer.concat([content, digest]))
    return file
  }
}
