// runner: computes
import test from 'ava'
import { nodeDigestTools } from '../../../src/base/io/digest-tools.js'
import { clientService, DigestMd5Client, DigestMd5Server } from '../../../src/base/sasl/digest-md5.js'

const text = (token: Uint8Array | null): string => Buffer.from(token!).toString('latin1')
const bytes = (token: string): Uint8Array => Buffer.from(token, 'latin1')
const nothing = new Uint8Array(0)

/** The example of RFC 2831, section 4. */
const names = { service: 'imap', host: 'elwood.innosoft.com' }
const toolsWith = (nonce: string) => ({ ...nodeDigestTools, nonce: () => nonce })

test("a client answers the RFC's example as it does, and accepts its server", (t) => {
  const client = new DigestMd5Client(toolsWith('OA6MHXh6VqTrRk'), names, 'chris', 'secret')
  t.is(client.step(nothing).token!.length, 0)
  const challenge =
    'realm="elwood.innosoft.com",nonce="OA6MG9tEQGm2hh",qop="auth",algorithm=md5-sess,charset=utf-8'
  t.regex(text(client.step(bytes(challenge)).token), /response=d388dad90d4bbd760a152321f2143af7/)
  t.deepEqual(client.step(bytes('rspauth=ea40f60335c427b5527b84dbabcdfffd')), {
    token: null,
    identity: 'chris',
  })
})

test("a server accepts the RFC's example, and proves itself", (t) => {
  const server = new DigestMd5Server(toolsWith('OA6MG9tEQGm2hh'), names, () => 'secret')
  t.regex(text(server.step(nothing).token), /^realm="elwood.innosoft.com",nonce="OA6MG9tEQGm2hh",/)
  const { token, identity } = server.step(
    bytes(
      'charset=utf-8,username="chris",realm="elwood.innosoft.com",nonce="OA6MG9tEQGm2hh",nc=00000001,cnonce="OA6MHXh6VqTrRk",digest-uri="imap/elwood.innosoft.com",response=d388dad90d4bbd760a152321f2143af7,qop=auth',
    ),
  )
  t.is(text(token), 'rspauth=ea40f60335c427b5527b84dbabcdfffd')
  t.is(identity, 'chris')
})

const passwords = new Map([
  ['bob', 'bobsecret'],
  ['Jürgen "J"', 'pässword'],
  ['Ωmega', 'пароль'],
])

/** Whom the server and the client take the client for. */
function exchange(user: string, password: string): (string | undefined)[] {
  const client = new DigestMd5Client(nodeDigestTools, clientService, user, password)
  const server = new DigestMd5Server(nodeDigestTools, clientService, (name) => passwords.get(name))
  const greeting = server.step(client.step(nothing).token!)
  const { token, identity } = server.step(client.step(greeting.token!).token!)
  return [identity, client.step(token!).identity]
}

test('each user proves its own name, in any script', (t) => {
  for (const [user, password] of passwords) t.deepEqual(exchange(user, password), [user, user])
})

test('a wrong password and an unknown user are refused, and the message has no password', (t) => {
  t.throws(() => exchange('bob', 'bobSecret'), { message: 'wrong password for user "bob"' })
  t.throws(() => exchange('eve', ''), { message: 'there is no user "eve"' })
})

test('an exchange ends with its first failure', (t) => {
  const server = new DigestMd5Server(nodeDigestTools, clientService, () => 'x')
  server.step(nothing)
  t.throws(() => server.step(bytes('username="bob"')), { message: /lacks digest-uri/ })
  t.throws(() => server.step(nothing), { message: 'the SASL exchange has already ended' })
})

test('a client notices a server that does not know the password', (t) => {
  const client = new DigestMd5Client(nodeDigestTools, clientService, 'bob', 'bobsecret')
  const server = new DigestMd5Server(nodeDigestTools, clientService, () => 'bobsecret')
  client.step(nothing)
  server.step(client.step(server.step(nothing).token!).token!)
  t.throws(() => client.step(bytes(`rspauth=${'0'.repeat(32)}`)), {
    message: /failed to prove that it knows the password/,
  })
})

test('tokens that are no answer are refused, with what was expected', (t) => {
  const answers: [string, RegExp][] = [
    ['', /lacks username/],
    ['username', /byte 0 of the token begins no directive/],
    ['username="bob', /byte 0 of the token/],
    ['username="bob",digest-uri="a/b",realm="other"', /realm=other; expected zk-sasl-md5/],
    ['username="bob",digest-uri="a/b",realm="zk-sasl-md5",nonce="x"', /nonce=x/],
    ['username="bob",digest-uri="a/b",realm="zk-sasl-md5",nonce="n"', /digest-uri=a\/b; expected zookeeper/],
    ['username="bob",digest-uri="a/b",realm="zk-sasl-md5",nonce="n",qop=auth-conf', /qop=auth-conf/],
    ['username="bob",digest-uri="a/b",realm="zk-sasl-md5",nonce="n",nc=00000002', /nc=00000002/],
    ['username="bob",digest-uri="zookeeper/zk-sasl-md5",realm="zk-sasl-md5",nonce="n"', /lacks response/],
  ]
  for (const [answer, message] of answers) {
    const server = new DigestMd5Server(toolsWith('n'), clientService, () => 'x')
    server.step(nothing)
    t.throws(() => server.step(bytes(answer)), { name: 'SaslError', message }, answer)
  }
})

test('AUTHENTICATION-33: a user with a password who asks to act as somebody else stays the same user', (t) => {
  const server = new DigestMd5Server(toolsWith('n'), clientService, () => 'secret')
  server.step(nothing)
  const { identity } = server.step(
    bytes(
      'username="eve@X",realm="zk-sasl-md5",nonce="n",cnonce="c",digest-uri="zookeeper/zk-sasl-md5",authzid="super",response=8e293e9bbfb5eacc22ca80d6a8a8fbdd',
    ),
  )
  t.is(identity, 'eve@X')
})
