/** The effects of the keys that `ssl.` and `ssl.quorum.` have in common, shown by handshakes. */
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { connect, createServer, type Socket } from 'node:net'
import { join } from 'node:path'
import { TLSSocket } from 'node:tls'
import type { ExecutionContext } from 'ava'
import { silent } from '../../../src/base/platform/logger.js'
import { PeerTls } from '../../../src/server/io/peers/peer-tls.js'
import { TlsContext } from '../../../src/server/io/tls/tls-context.js'
import { Authority } from '../../support/certificates.js'
import { temporaryFolder } from '../../support/folders.js'
import { logMessagesTo } from '../../support/loggers.js'
import { listenFor } from '../../support/sockets.js'
import { configOf, type Effects } from './keyed-server.js'

type Prefix = 'ssl.' | 'ssl.quorum.'
type Lines = readonly string[]

/** What came of a connection: its properties, or why one of the two refused the other. */
interface HandshakeOutcome {
  readonly protocol?: string | null
  readonly cipher?: string
  readonly refusal?: string
}

/** Two sides that trust each other, except for what additional lines change. */
class Sides {
  readonly path: string
  readonly authority: Authority
  readonly stranger: Authority
  private readonly lines: Lines

  constructor(
    private readonly t: ExecutionContext,
    private readonly prefix: Prefix,
  ) {
    this.path = temporaryFolder(t)
    this.authority = new Authority(this.path)
    this.stranger = new Authority(this.path, 'stranger')
    this.lines = [
      `keyStore.location=${this.authority.issue('server')}`,
      `trustStore.location=${this.authority.trusted}`,
    ]
  }

  /** A side with these lines, without their prefix. `refusals` gets what it reports. */
  async side(lines: Lines, refusals: string[] = []): Promise<PeerTls> {
    const config = configOf(['dataDir=/d', ...[...this.lines, ...lines].map((line) => this.prefix + line)])
    const settings = this.prefix === 'ssl.' ? config.tls : config.quorumTls
    return new PeerTls({
      context: await TlsContext.load(settings, silent),
      isEncrypted: true,
      acceptsPlain: false,
      reloads: false,
      hosts: () => [],
      suspect: async () => undefined,
      timeout: settings.handshakeTimeoutMs,
      logger: logMessagesTo(refusals, 'warn'),
    })
  }

  async meet(accepting: Lines, connecting: Lines): Promise<HandshakeOutcome> {
    const refusals: string[] = []
    const [acceptor, connector] = [await this.side(accepting, refusals), await this.side(connecting)]
    const { accepted, socket } = await this.connect(acceptor)
    const connected = connector.connect(socket, '127.0.0.1').catch((error: Error) => {
      refusals.push(error.message)
      socket.destroy()
    })
    const [secured] = await Promise.all([accepted, connected])
    if (refusals.length > 0) return { refusal: refusals.join('; ') }
    if (!(secured instanceof TLSSocket)) throw new Error('not encrypted')
    return { protocol: secured.getProtocol(), cipher: secured.getCipher().standardName }
  }

  /** A plain connection to a side, and what that makes of it. */
  async connect(acceptor: PeerTls): Promise<{ socket: Socket; accepted: Promise<Socket | undefined> }> {
    const server = createServer()
    const port = await listenFor(this.t, server)
    const accepted = once(server, 'connection').then(([socket]) => acceptor.accept(socket as Socket))
    const socket = connect({ port, host: '127.0.0.1' })
    socket.on('error', () => {})
    this.t.teardown(() => socket.destroy())
    await once(socket, 'connect')
    return { socket, accepted }
  }
}

type SideEffects = Readonly<Record<string, (t: ExecutionContext, sides: Sides) => Promise<void>>>

const keyStoreEffects = (store: string): SideEffects => ({
  async [`${store}.password`](t, sides) {
    const location = `${store}.location=${sides.authority.issue('secret', { password: 'hush' })}`
    await t.throwsAsync(sides.side([location]), { message: /its password is missing/ })
    await t.throwsAsync(sides.side([location, `${store}.password=loud`]), { message: /password is wrong/ })
    const lines = [location, `${store}.password=hush`]
    t.is((await sides.meet(lines, lines)).refusal, undefined)
  },
  async [`${store}.passwordPath`](t, sides) {
    const file = join(sides.path, 'password')
    writeFileSync(file, 'hush\n')
    const location = `${store}.location=${sides.authority.issue('secret', { password: 'hush' })}`
    await t.notThrowsAsync(sides.side([location, `${store}.passwordPath=${file}`, `${store}.password=loud`]))
  },
  async [`${store}.type`](t, sides) {
    const location = `${store}.location=${sides.authority.issue('plain')}`
    await t.throwsAsync(sides.side([location, `${store}.type=JKS`]), { message: /the content is PEM/ })
  },
})

const trustStoreEffects = (store: string): SideEffects => ({
  async [`${store}.password`](t, sides) {
    const location = `${store}.location=${sides.authority.trustedAsJks('hush')}`
    await t.throwsAsync(sides.side([location, `${store}.password=loud`]), { message: /password/ })
    t.is((await sides.meet([location, `${store}.password=hush`], [])).refusal, undefined)
  },
  async [`${store}.passwordPath`](t, sides) {
    const file = join(sides.path, 'password')
    writeFileSync(file, 'hush')
    const location = `${store}.location=${sides.authority.trustedAsJks('hush')}`
    await t.notThrowsAsync(sides.side([location, `${store}.passwordPath=${file}`, `${store}.password=loud`]))
  },
  async [`${store}.type`](t, sides) {
    const location = `${store}.location=${sides.authority.trusted}`
    await t.throwsAsync(sides.side([location, `${store}.type=PKCS12`]), { message: /the content is PEM/ })
  },
})

export function sslEffects(prefix: Prefix): Effects {
  const elsewhere = { names: ['DNS:elsewhere.example'] }
  const notAccepted = /its certificate is not accepted/
  const effects: SideEffects = {
    async 'keyStore.location'(t, sides) {
      const strange = `keyStore.location=${sides.stranger.issue('server')}`
      t.regex((await sides.meet([], [strange])).refusal ?? '', notAccepted)
      t.regex((await sides.meet([strange], [])).refusal ?? '', notAccepted)
    },
    async 'trustStore.location'(t, sides) {
      const strange = `trustStore.location=${sides.stranger.trusted}`
      t.regex((await sides.meet([strange], [])).refusal ?? '', notAccepted)
    },
    async 'client.keyStore.location'(t, sides) {
      const strange = `client.keyStore.location=${sides.stranger.issue('server')}`
      t.regex((await sides.meet([], [strange])).refusal ?? '', notAccepted)
      t.is((await sides.meet([strange], [])).refusal, undefined)
    },
    async 'server.trustStore.location'(t, sides) {
      const strange = `server.trustStore.location=${sides.stranger.trusted}`
      t.regex((await sides.meet([strange], [])).refusal ?? '', notAccepted)
      t.is((await sides.meet([], [strange])).refusal, undefined)
      const certified = `client.keyStore.location=${sides.stranger.issue('server')}`
      t.is((await sides.meet([strange], [certified])).refusal, undefined)
    },
    ...keyStoreEffects('keyStore'),
    ...keyStoreEffects('client.keyStore'),
    ...trustStoreEffects('trustStore'),
    ...trustStoreEffects('server.trustStore'),
    async clientAuth(t, sides) {
      const strange = [`keyStore.location=${sides.stranger.issue('client')}`]
      for (const value of ['need', 'want'])
        t.regex((await sides.meet([`clientAuth=${value}`], strange)).refusal ?? '', notAccepted)
      t.is((await sides.meet(['clientAuth=none'], strange)).refusal, undefined)
    },
    async protocol(t, sides) {
      t.is((await sides.meet(['protocol=TLSv1.2'], [])).protocol, 'TLSv1.2')
      t.is((await sides.meet([], [])).protocol, 'TLSv1.3')
    },
    async enabledProtocols(t, sides) {
      t.is((await sides.meet(['enabledProtocols=TLSv1.2'], [])).protocol, 'TLSv1.2')
      const { refusal } = await sides.meet(['enabledProtocols=TLSv1.3'], ['enabledProtocols=TLSv1.2'])
      t.regex(refusal ?? '', /no TLS connection/)
    },
    async ciphersuites(t, sides) {
      const suite = 'TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384'
      const { cipher } = await sides.meet([`ciphersuites=${suite}`, 'protocol=TLSv1.2'], [])
      t.is(cipher, suite)
    },
    async hostnameVerification(t, sides) {
      const lines = [`keyStore.location=${sides.authority.issue('elsewhere', elsewhere)}`]
      t.regex((await sides.meet(lines, [])).refusal ?? '', /is for DNS:elsewhere\.example, and not for 127/)
      t.is((await sides.meet(lines, ['hostnameVerification=false'])).refusal, undefined)
    },
    async clientHostnameVerification(t, sides) {
      const lines = [`keyStore.location=${sides.authority.issue('elsewhere', elsewhere)}`]
      const { refusal } = await sides.meet(['clientHostnameVerification=true'], lines)
      t.regex(refusal ?? '', /is for DNS:elsewhere\.example, and not for 127/)
      t.is((await sides.meet(['clientHostnameVerification=false'], lines)).refusal, undefined)
    },
    async allowReverseDnsLookup(t, sides) {
      const lines = [`keyStore.location=${sides.authority.issue('named', { names: ['DNS:localhost'] })}`]
      const { refusal } = await sides.meet(lines, ['allowReverseDnsLookup=false'])
      t.regex(refusal ?? '', /is for DNS:localhost, and not for 127/)
      t.is((await sides.meet(lines, ['allowReverseDnsLookup=true'])).refusal, undefined)
    },
    async crl(t, sides) {
      const revoked = [`keyStore.location=${sides.authority.issue('client')}`]
      const list = `trustStore.location=${sides.authority.revokeLast()}`
      t.is((await sides.meet([list], revoked)).refusal, undefined)
      t.regex((await sides.meet([list, 'crl=true'], revoked)).refusal ?? '', /CN=client is revoked/)
    },
    // TLS-65
    async handshakeDetectionTimeoutMillis(t, sides) {
      const refusals: string[] = []
      const { accepted } = await sides.connect(
        await sides.side(['handshakeDetectionTimeoutMillis=50'], refusals),
      )
      t.is(await accepted, undefined)
      t.regex(refusals.join(), /within 50 ms/)
    },
  }
  return Object.fromEntries(
    Object.entries(effects).map(([key, shows]) => [
      `${prefix}${key}`,
      (t: ExecutionContext) => shows(t, new Sides(t, prefix)),
    ]),
  )
}
