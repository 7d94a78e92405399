/** What a server answers to right and wrong SASL exchanges: this one and, where it is installed, Apache ZooKeeper. */
import test, { type ExecutionContext } from 'ava'
import { ErrorCode, type Request } from '../../spec/vocabulary/index.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { create, get } from '../support/requests.js'
import { digestModule, jaasFile, login } from '../support/sasl-login.js'
import { allowsDigestMd5, isApacheInstalled, startApache } from './apache.js'
import { ifInstalled } from '../support/skips.js'

const createFor = (path: string, scheme: string, id: string) =>
  create(path, 0, [{ perms: 31, id: { scheme, id } }])

const { AuthFailed, InvalidACL, NoAuth, Ok, SessionClosedRequireSaslAuth } = ErrorCode

type Step = readonly [user: string, password: string] | Request
const ann = ['ann', 'annsecret'] as const
const bob = ['bob', 'bobsecret'] as const
const wrong = ['ann', 'wrong'] as const
const authBy = (scheme: string): Request => ({ op: 'auth', authType: 0, scheme, auth: Buffer.from('ann:x') })

/** Steps of one connection each, and the errors that they get; `closed` for none. */
type Exchanges = readonly (readonly [steps: readonly Step[], answers: readonly (number | string)[]])[]

const exchanges: Readonly<Record<string, Exchanges>> = {
  '': [
    [
      [ann, createFor('/own', 'auth', ''), get('/own')],
      [Ok, Ok, Ok, Ok],
    ],
    [
      [bob, get('/own')],
      [Ok, Ok, Ok],
    ], // a super user
    [[get('/own')], [NoAuth]],
    [
      [ann, createFor('/bad', 'sasl', 'a@b@c')],
      [Ok, Ok, InvalidACL],
    ],
    [
      [ann, createFor('/all', 'sasl', 'all'), get('/all')],
      [Ok, Ok, Ok, Ok],
    ],
    [
      [wrong, get('/')],
      [Ok, AuthFailed, 'closed'],
    ],
    [[['eve', 'x']], [Ok, AuthFailed]],
    [
      [ann, ann],
      [Ok, Ok, AuthFailed],
    ],
    [[authBy('sasl')], [AuthFailed]],
  ],
  'allowSaslFailedClients=true': [
    [
      [wrong, get('/'), ann],
      [Ok, Ok, 'no token', Ok, Ok, 'no token'],
    ],
  ],
  'sessionRequireClientSASLAuth=true': [
    [[get('/')], [SessionClosedRequireSaslAuth]],
    [[wrong], [Ok, SessionClosedRequireSaslAuth]],
    [
      [authBy('digest'), get('/')],
      [Ok, SessionClosedRequireSaslAuth],
    ],
    [
      [ann, get('/')],
      [Ok, Ok, Ok],
    ],
  ],
  'DigestAuthenticationProvider.enabled=false': [
    [[createFor('/d', 'digest', 'ann:x')], [InvalidACL]],
    [[authBy('digest')], [AuthFailed]],
  ],
}

async function compare(t: ExecutionContext, port: number, expected: Exchanges): Promise<void> {
  for (const [steps, answers] of expected) {
    const client = await connectClient({ port })
    const found: (number | string)[] = []
    for (const step of steps) {
      if ('op' in step)
        found.push(
          await client.request(step).then(
            ({ err }) => err,
            () => 'closed',
          ),
        )
      else found.push(...(await login(client, ...step)))
    }
    t.deepEqual(found, answers, JSON.stringify(steps))
    client.destroy()
  }
}

const common = [
  'authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
  ...['superUser=nobody', 'superUser.2=bob', 'letAnySaslUserDoX=all'],
]
const users = { Server: `${digestModule} user_ann="annsecret" user_bob="bobsecret"` }

for (const [line, expected] of Object.entries(exchanges)) {
  const lines = [...common, ...(line === '' ? [] : [line])]
  const title = line === '' ? 'by default' : `with ${line}`

  test(`AUTHENTICATION-20, AUTHENTICATION-23, AUTHENTICATION-24, AUTHENTICATION-42: the answers of zoospec ${title}`, async (t) => {
    const config = Object.fromEntries(lines.map((each) => each.split('=') as [string, string]))
    const file = { 'java.security.auth.login.config': jaasFile(t, users) }
    const server = await startServer({ config: { ...config, ...file } })
    t.teardown(() => server.stop())
    await compare(t, server.port, expected)
  })

  const apache = ifInstalled(isApacheInstalled, 'zookeeper', test)
  apache(`the SASL answers of Apache ZooKeeper ${title}`, async (t) => {
    const server = await startApache(undefined, lines, [
      `-Djava.security.auth.login.config=${jaasFile(t, users)}`,
      allowsDigestMd5,
    ])
    t.teardown(() => server.stop())
    await compare(t, server.port, expected)
  })
}
