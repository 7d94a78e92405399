/** Which certificates admit a server whose host no member lists. */
import test, { type ExecutionContext } from 'ava'
import { createServer, connect, type Socket } from 'node:net'
import { once } from 'node:events'
import { silent } from '../../../../src/base/platform/logger.js'
import { readConfig } from '../../../../src/server/config/read-config.js'
import { PeerTls } from '../../../../src/server/io/peers/peer-tls.js'
import { suspectClients } from '../../../../src/server/io/tls/client-certificates.js'
import { TlsContext } from '../../../../src/server/io/tls/tls-context.js'
import { Authority } from '../../../support/certificates.js'
import { temporaryFolder } from '../../../support/folders.js'
import { listenFor } from '../../../support/sockets.js'
import { logMessagesTo } from '../../../support/loggers.js'
import { withSlashes } from '../../../support/with-slashes.js'

const addresses: Readonly<Record<string, string[]>> = { zk1: ['10.0.0.1'], '10.0.0.2': ['10.0.0.2'] }
const names = {
  resolve: async (host: string) => addresses[host] ?? [],
  reverse: async (address: string) => (address === '10.0.0.2' ? ['zk2'] : []),
}

async function member(lines: readonly string[], refusals: string[] = []): Promise<PeerTls> {
  const { config } = readConfig(withSlashes(['dataDir=/d', ...lines].join('\n')), 'zoo.cfg')
  return new PeerTls({
    context: await TlsContext.load(config.quorumTls, silent),
    isEncrypted: true,
    acceptsPlain: false,
    reloads: false,
    hosts: () => Object.keys(addresses),
    suspect: suspectClients(config),
    names,
    timeout: 60_000,
    logger: logMessagesTo(refusals, 'warn'),
  })
}

/** Why a member with these lines refuses a server on this machine with that key store; '' if it accepts it. */
async function refusalOf(t: ExecutionContext, servers: Authority, shown: string, ...lines: string[]) {
  const stores = (own: string) => [
    `ssl.quorum.keyStore.location=${own}`,
    `ssl.quorum.trustStore.location=${servers.trusted}`,
  ]
  const refusals: string[] = []
  const acceptor = await member([...stores(servers.issue('member')), ...lines], refusals)
  const server = createServer()
  const socket = connect(await listenFor(t, server), '127.0.0.1').on('error', () => {})
  const [[inbound]] = await Promise.all([once(server, 'connection'), once(socket, 'connect')])
  const accepted = acceptor.accept(inbound as Socket)
  await Promise.allSettled([accepted, (await member(stores(shown))).connect(socket, '127.0.0.1')])
  ;(await accepted)?.destroy()
  socket.destroy()
  return refusals.join()
}

test('TLS-66: an unlisted server is admitted only if its certificate can’t be a client’s', async (t) => {
  const folder = temporaryFolder(t)
  const root = new Authority(folder, 'root')
  const [servers, clients] = [
    new Authority(folder, 'servers', { issuer: root }),
    new Authority(folder, 'clients'),
  ]
  const shown = servers.issue('new')
  const revoking = servers.revokeLast()
  const trusting = (file: string, key = 'trustStore') => `ssl.${key}.location=${file}`
  const apart = trusting(clients.trusted)
  t.is(await refusalOf(t, servers, shown, apart), '')
  for (const [reason, ...lines] of [
    [/no host in the list of members, and no ssl\.trustStore/],
    [/no ssl\.trustStore/, 'ssl.quorum.hostnameVerification=false'],
    [/ssl\.trustStore accepts it from clients/, trusting(servers.trusted)],
    [/ssl\.trustStore accepts it from clients/, trusting(root.trusted)],
    [/ssl\.trustStore accepts it from clients/, trusting(revoking), 'ssl.crl=true'],
    [/ssl\.server\.trustStore accepts it/, apart, trusting(servers.trusted, 'server.trustStore')],
    [
      /the admin server accepts it/,
      apart,
      'admin.serverPort=0',
      'admin.forceHttps=true',
      'admin.needClientAuth=true',
    ],
    [/missing\.pem/, trusting(`${folder}/missing.pem`)],
  ] as const)
    t.regex(await refusalOf(t, servers, shown, ...lines), reason, lines.join())
})

test('TLS-66: with one authority, a certificate may name a member by its host, its address or the name of that', async (t) => {
  const authority = new Authority(temporaryFolder(t))
  const shared = `ssl.trustStore.location=${authority.trusted}`
  for (const name of ['DNS:zk1', 'IP:10.0.0.1', 'IP:10.0.0.2', 'DNS:zk2', 'DNS:zk3']) {
    const shown = authority.issue('other', { names: ['IP:127.0.0.1', name] })
    t.is((await refusalOf(t, authority, shown, shared)) === '', name !== 'DNS:zk3', name)
  }
})
