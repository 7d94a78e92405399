/** Servers that authenticate before they speak, on real sockets. */
import test, { type ExecutionContext } from 'ava'
import { silent } from '../../../../src/base/platform/logger.js'
import type { Link, PeerAddress } from '../../../../src/base/platform/peer-network.js'
import { nodeDigestTools } from '../../../../src/base/io/digest-tools.js'
import { freePort } from '../../../../src/base/io/free-ports.js'
import { SocketPeerNetwork } from '../../../../src/server/io/peers/socket-peer-network.js'
import { SystemClock } from '../../../../src/base/io/system-clock.js'
import { DigestMd5Client, DigestMd5Server, quorumService } from '../../../../src/base/sasl/digest-md5.js'
import {
  AuthenticatedNetwork,
  type AuthenticationOptions,
} from '../../../../src/server/ensemble/authentication/authenticated-network.js'
import { initialMessageBytes } from '../../../../src/core/wire/peer/initial-message.js'
import { Ear } from '../../../support/ear.js'
import { logMessagesTo } from '../../../support/loggers.js'
import { waitFor } from '../../../support/until.js'

type Setup = Partial<AuthenticationOptions> & { readonly password?: string | undefined }

/** A server's network; without a password it doesn't prove who it is. */
function networkOf({ password, ...options }: Setup): AuthenticatedNetwork {
  return new AuthenticatedNetwork(new SocketPeerNetwork(), {
    port: 'quorum',
    prove:
      password === undefined
        ? undefined
        : () => new DigestMd5Client(nodeDigestTools, quorumService, 'zk', password),
    demand: () =>
      new DigestMd5Server(nodeDigestTools, quorumService, (user) => (user === 'zk' ? 'right' : undefined)),
    isRequired: true,
    timeout: 5000,
    clock: new SystemClock(),
    logger: silent,
    ...options,
  })
}

/** A listening server. */
async function listening(t: ExecutionContext, options: Setup = {}) {
  const warnings: string[] = []
  const links: Link[] = []
  const ears: Ear[] = []
  const at: PeerAddress = { host: '127.0.0.1', port: await freePort() }
  const logger = logMessagesTo(warnings, 'warn')
  const port = await networkOf({ logger, ...options }).listen(at, (link) => {
    links.push(link)
    const ear = new Ear()
    ears.push(ear)
    return ear
  })
  t.teardown(() => port.close())
  return { at, warnings, links, ears }
}

const greeting = initialMessageBytes({ sid: 2n, addresses: [{ host: 'b', port: 3888 }] })
const greetingText = greeting.toString('latin1')

test('AUTHENTICATION-61: a server with the right password is let in, and both then speak as without it', async (t) => {
  const { at, links, ears } = await listening(t)
  const ear = new Ear()
  const link = await networkOf({ password: 'right' }).connect(at, 5000, () => ear)
  link.send(Buffer.from('from the learner'))
  await waitFor(() => ears.length === 1)
  await ears[0]!.until('from the learner')
  links[0]!.send(Buffer.from('from the leader'))
  await ear.until('from the leader')
  link.close()
  await ears[0]!.end
  t.pass()
})

test('AUTHENTICATION-63: a wrong password is refused, and both sides know why', async (t) => {
  const { at, links, warnings } = await listening(t)
  const connecting = networkOf({ password: 'wrong' }).connect(at, 5000, () => new Ear())
  await t.throwsAsync(connecting, { name: 'PeerRefusal', message: /refuses this server's user or password/ })
  t.deepEqual(warnings, ['a server was refused on the quorum port: wrong password for user "zk"'])
  t.is(links.length, 0)
})

test('AUTHENTICATION-64: a server that does not authenticate is let in only where that is not required', async (t) => {
  const strict = await listening(t)
  const ear = new Ear()
  const link = await networkOf({}).connect(strict.at, 5000, () => ear)
  link.send(Buffer.from('FOLLOWERINFO'))
  await ear.end
  t.regex(strict.warnings.join(), /doesn't authenticate, and quorum\.auth\.serverRequireSasl demands it/)
  t.is(strict.links.length, 0)

  const lenient = await listening(t, { isRequired: false })
  const other = await networkOf({}).connect(lenient.at, 5000, () => new Ear())
  other.send(Buffer.from('FOLLOWERINFO'))
  await waitFor(() => lenient.ears.length === 1)
  await lenient.ears[0]!.until('FOLLOWERINFO')
  other.close()
})

for (const isRequired of [true, false])
  test(`AUTHENTICATION-62: on the election port the initial message comes before the authentication (required: ${isRequired})`, async (t) => {
    const { at, links, ears } = await listening(t, { port: 'election', isRequired })
    const ear = new Ear()
    const link = await networkOf({ port: 'election', password: 'right' }).connect(at, 5000, () => ear)
    link.send(greeting)
    t.true(link.unsent > 0, 'a notification waits for the authentication')
    await ear.next()
    t.deepEqual([ear.drains, link.unsent], [1, 0])
    link.send(Buffer.from('a notification'))
    await waitFor(() => ears.length === 1)
    await ears[0]!.until(`${greetingText}a notification`)
    links[0]!.send(Buffer.from('another'))
    await ear.until('another')
    link.end()
    await ears[0]!.end
  })

test('AUTHENTICATION-62: a server that only introduces itself authenticates before it ends the connection', async (t) => {
  const { at, ears } = await listening(t, { port: 'election' })
  const ear = new Ear()
  const link = await networkOf({ port: 'election', password: 'right' }).connect(at, 5000, () => ear)
  link.send(greeting)
  link.end()
  await waitFor(() => ears.length === 1)
  await ears[0]!.until(greetingText)
  t.is(await ear.end, undefined)
})

test('AUTHENTICATION-64: without the requirement a server that only introduces itself is heard at once', async (t) => {
  const { at, ears } = await listening(t, { port: 'election', isRequired: false })
  const link = await networkOf({ port: 'election' }).connect(at, 5000, () => new Ear())
  link.send(greeting)
  link.end()
  await waitFor(() => ears.length === 1)
  await ears[0]!.until(greetingText)
  t.pass()
})

test('AUTHENTICATION-63: the election port refuses a wrong password, and the connection ends', async (t) => {
  const { at, links, warnings } = await listening(t, { port: 'election' })
  const own: string[] = []
  const logger = logMessagesTo(own, 'warn')
  const ear = new Ear()
  const connecting = networkOf({ port: 'election', password: 'wrong', logger })
  const link = await connecting.connect(at, 5000, () => ear)
  link.send(greeting)
  await ear.end
  t.deepEqual(warnings, ['a server was refused on the election port: wrong password for user "zk"'])
  t.regex(own.join(), /refuses this server's user or password/)
  t.is(links.length, 0)
})

test('AUTHENTICATION-65: neither side waits for ever', async (t) => {
  const { at, warnings } = await listening(t, { timeout: 50 })
  const ear = new Ear()
  await new SocketPeerNetwork().connect(at, 5000, () => ear)
  await ear.end
  t.regex(warnings.join(), /doesn't authenticate/)

  const mute = { host: '127.0.0.1', port: await freePort() }
  const port = await new SocketPeerNetwork().listen(mute, () => new Ear())
  const connecting = networkOf({ password: 'right', timeout: 50 }).connect(mute, 5000, () => new Ear())
  await t.throwsAsync(connecting, { message: 'no authentication within 50 ms' })
  await port.close()
})
