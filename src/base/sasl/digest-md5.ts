/** AUTHENTICATION-30: DIGEST-MD5 (RFC 2831) without protection of later messages, as ZooKeeper's clients and servers speak it: both sides. */
import { type SaslExchange, SaslError, type SaslStep } from './exchange.js'

/** What the exchange needs from outside. */
export interface DigestTools {
  md5(bytes: Uint8Array): Uint8Array
  /** An unpredictable text of ASCII letters and digits. */
  nonce(): string
}

/** The names that both sides have to agree on; `host` is the realm, too. */
interface DigestService {
  readonly service: string
  readonly host: string
}

/** Between clients and servers. */
export const clientService: DigestService = { service: 'zookeeper', host: 'zk-sasl-md5' }
/** Between servers. */
export const quorumService: DigestService = { service: 'zookeeper-quorum', host: 'zk-quorum-sasl-md5' }

const empty = new Uint8Array(0)
const nonceCount = '00000001'

/** Everything that a response is made of. Characters are bytes, except in the password. */
interface Proof {
  readonly user: string
  readonly realm: string
  readonly password: string
  readonly nonce: string
  readonly cnonce: string
  readonly uri: string
  /** Whom the client wants to act as, if it says so. */
  readonly authzid?: string | undefined
}

export class DigestMd5Server implements SaslExchange {
  private nonce: string | undefined
  private isOver = false

  /** `passwordOf`: undefined for an unknown user. */
  constructor(
    private readonly tools: DigestTools,
    private readonly names: DigestService,
    private readonly passwordOf: (user: string) => string | undefined,
  ) {}

  /** The first token is ignored. It is empty, unless the client tries to reuse an earlier authentication. */
  step(token: Uint8Array): SaslStep {
    if (this.isOver) throw new SaslError('the SASL exchange has already ended')
    if (this.nonce !== undefined) {
      this.isOver = true
      return this.validate(token, this.nonce)
    }
    this.nonce = this.tools.nonce()
    const realm = quoted(this.names.host)
    return { token: bytesOf(`realm=${realm},nonce="${this.nonce}",charset=utf-8,algorithm=md5-sess`) }
  }

  private validate(token: Uint8Array, nonce: string): SaslStep {
    const directives = readDirectives(token)
    const user = need(directives, 'username')
    const name = Buffer.from(user, 'latin1').toString('utf8')
    const uri = need(directives, 'digest-uri')
    const realm = directives.get('realm') ?? ''
    expect('realm', realm, this.names.host)
    expect('nonce', need(directives, 'nonce'), nonce)
    expect('nc', directives.get('nc') ?? nonceCount, nonceCount)
    expect('qop', directives.get('qop') ?? 'auth', 'auth')
    expect('digest-uri', uri.toLowerCase(), uriOf(this.names))
    const response = need(directives, 'response')
    const password = this.passwordOf(name)
    const authzid = directives.get('authzid')
    const cnonce = need(directives, 'cnonce')
    const proof = { user: asHashed(name), realm, password: password ?? '', nonce, cnonce, uri, authzid }
    // AUTHENTICATION-33: authzid is hashed, but doesn't change the client's identity.
    // An unknown user takes as long as a wrong password.
    const isRight = isSame(response, responseOf(this.tools, 'AUTHENTICATE', proof))
    if (password === undefined) throw new SaslError(`there is no user ${JSON.stringify(name)}`)
    if (!isRight) throw new SaslError(`wrong password for user ${JSON.stringify(name)}`)
    return { token: bytesOf(`rspauth=${responseOf(this.tools, '', proof)}`), identity: name }
  }
}

export class DigestMd5Client implements SaslExchange {
  private state: 'silent' | 'greeting' | 'answered' | 'over' = 'silent'
  private expected = ''

  constructor(
    private readonly tools: DigestTools,
    private readonly names: DigestService,
    private readonly username: string,
    private readonly password: string,
  ) {}

  step(token: Uint8Array): SaslStep {
    switch (this.state) {
      case 'silent':
        this.state = 'greeting'
        return { token: empty }
      case 'greeting':
        this.state = 'answered'
        return { token: this.answer(token) }
      case 'answered':
        this.state = 'over'
        if (!isSame(need(readDirectives(token), 'rspauth'), this.expected))
          throw new SaslError('the server failed to prove that it knows the password')
        return { token: null, identity: this.username }
      case 'over':
        throw new SaslError('the SASL exchange has already ended')
    }
  }

  private answer(challenge: Uint8Array): Uint8Array {
    const directives = readDirectives(challenge)
    expect('algorithm', need(directives, 'algorithm'), 'md5-sess')
    const qop = directives.get('qop') ?? 'auth'
    if (!qop.split(/\s*,\s*/).includes('auth'))
      throw new SaslError(`the server asks for qop=${qop}; expected auth`)
    const realm = directives.get('realm') ?? this.names.host
    const nonce = need(directives, 'nonce')
    const cnonce = this.tools.nonce()
    const uri = uriOf(this.names)
    const proof = { user: asHashed(this.username), realm, password: this.password, nonce, cnonce, uri }
    this.expected = responseOf(this.tools, '', proof)
    const user = Buffer.from(this.username, 'utf8').toString('latin1')
    return bytesOf(
      [
        'charset=utf-8',
        `username=${quoted(user)}`,
        `realm=${quoted(realm)}`,
        `nonce=${quoted(nonce)}`,
        `nc=${nonceCount}`,
        `cnonce="${cnonce}"`,
        `digest-uri="${uri}"`,
        `response=${responseOf(this.tools, 'AUTHENTICATE', proof)}`,
        'qop=auth',
      ].join(','),
    )
  }
}

function uriOf({ service, host }: DigestService): string {
  return `${service}/${host}`
}

function expect(name: string, found: string, expected: string): void {
  if (found !== expected) throw new SaslError(`the token has ${name}=${found}; expected ${expected}`)
}

function bytesOf(text: string): Uint8Array {
  return Buffer.from(text, 'latin1')
}

/** A name or password as it is hashed, each character a byte: in ISO 8859-1 if that has all its characters, else in UTF-8. */
function asHashed(text: string): string {
  return /^[\0-\xff]*$/.test(text) ? text : Buffer.from(text, 'utf8').toString('latin1')
}

function responseOf({ md5 }: DigestTools, method: string, proof: Proof): string {
  const { user, realm, password, nonce, cnonce, uri, authzid } = proof
  const hash = (text: string): string => Buffer.from(md5(bytesOf(text))).toString('latin1')
  const hex = (text: string): string => Buffer.from(hash(text), 'latin1').toString('hex')
  const secret = hash(`${user}:${realm}:${asHashed(password)}`)
  const session = [secret, nonce, cnonce, ...(authzid === undefined ? [] : [authzid])].join(':')
  return hex([hex(session), nonce, nonceCount, cnonce, 'auth', hex(`${method}:${uri}`)].join(':'))
}

/** Takes the same time wherever two texts differ. */
function isSame(a: string, b: string): boolean {
  if (a.length !== b.length) return false
  let difference = 0
  for (let i = 0; i < a.length; i++) difference |= a.charCodeAt(i) ^ b.charCodeAt(i)
  return difference === 0
}

// The text of DIGEST-MD5's tokens: `name="value",name=value` (RFC 2831, section 7.1).

/** Directives by name. A name that occurs more than once keeps its first value, as a client chooses among realms. */
type Directives = ReadonlyMap<string, string>

const directive = /[\s,]*([\w-]+)\s*=\s*(?:"((?:[^"\\]|\\[^])*)"|([^\s",]*))\s*(?=,|$)/y

/** Reads a token. Each character of a value is a byte. */
function readDirectives(token: Uint8Array): Directives {
  const text = Buffer.from(token).toString('latin1')
  const found = new Map<string, string>()
  let at = 0
  while (!/^[\s,]*$/.test(text.slice(at))) {
    directive.lastIndex = at
    const [all, name, quoted, plain] = directive.exec(text) ?? []
    if (all === undefined)
      throw new SaslError(`byte ${at} of the token begins no directive; expected name=value`)
    if (!found.has(name!)) found.set(name!, quoted?.replace(/\\([^])/g, '$1') ?? plain!)
    at += all.length
  }
  return found
}

/** A directive that the exchange can't do without. */
function need(directives: Directives, name: string): string {
  const value = directives.get(name)
  if (value === undefined) throw new SaslError(`the token lacks ${name}`)
  return value
}

/** A value between quotes; its characters are bytes. */
function quoted(value: string): string {
  return `"${value.replace(/["\\]/g, '\\$&')}"`
}
