/** The effects of the keys that encrypt and authenticate connections between servers. */
import type { ExecutionContext } from 'ava'
import { freePort } from '../../../src/base/io/free-ports.js'
import { peerNetworks } from '../../../src/server/io/peers/peer-security.js'
import { SystemClock } from '../../../src/base/io/system-clock.js'
import { Authority } from '../../support/certificates.js'
import { Ear } from '../../support/ear.js'
import { temporaryFile, temporaryFolder } from '../../support/folders.js'
import { startKdc } from '../../support/kdc.js'
import { logMessagesTo } from '../../support/loggers.js'
import { eventually } from '../../support/until.js'
import { configOf, type Effects } from './keyed-server.js'

type Lines = readonly string[]

const passwords = `
QuorumServer { org.apache.zookeeper.server.auth.DigestLoginModule required user_zk="right"; };
OtherServer { org.apache.zookeeper.server.auth.DigestLoginModule required user_zk="other"; };
QuorumLearner { org.apache.zookeeper.server.auth.DigestLoginModule required username="zk" password="right"; };
OtherLearner { org.apache.zookeeper.server.auth.DigestLoginModule required username="zk" password="other"; };
`

/** The network of a server with these lines, for its quorum port. */
async function quorumNetwork(
  t: ExecutionContext,
  lines: Lines,
  { reports = [], jaas = passwords }: { reports?: string[]; jaas?: string | undefined } = {},
) {
  const jaasFile = temporaryFile(t, 'jaas.conf', jaas)
  const config = { ...configOf(['dataDir=/d', 'syncLimit=5', ...lines]), jaasFile }
  const logger = logMessagesTo(reports, 'info', 'warn')
  return (await peerNetworks(config, () => ['127.0.0.1'], new SystemClock(), logger)).quorum
}

/** Connects one server to another. @returns why that failed; undefined if they can speak */
async function refusal(
  t: ExecutionContext,
  accepting: Lines,
  connecting: Lines,
  jaas?: string,
): Promise<string | undefined> {
  const reasons: string[] = []
  const at = { host: '127.0.0.1', port: await freePort() }
  const ear = new Ear()
  const port = await (await quorumNetwork(t, accepting, { reports: reasons, jaas })).listen(at, () => ear)
  t.teardown(() => port.close())
  const network = await quorumNetwork(t, connecting, { jaas })
  const link = await network
    .connect(at, 5000, () => new Ear())
    .catch((error: Error) => {
      reasons.push(error.message)
      return undefined
    })
  link?.send(Buffer.from('FOLLOWERINFO'))
  await eventually(() => ear.bytes === 'FOLLOWERINFO' || reasons.length > 0)
  return reasons.length === 0 ? undefined : reasons.join('; ')
}

function certified(t: ExecutionContext): Lines {
  const authority = new Authority(temporaryFolder(t))
  return [
    `ssl.quorum.keyStore.location=${authority.issue('server')}`,
    `ssl.quorum.trustStore.location=${authority.trusted}`,
  ]
}

const sasl = 'quorum.auth.enableSasl=true'
const proves = [sasl, 'quorum.auth.learnerRequireSasl=true']
const demands = [...proves, 'quorum.auth.serverRequireSasl=true']

export const peerSecurityEffects: Effects = {
  async sslQuorum(t) {
    const files = certified(t)
    const encrypted = ['sslQuorum=true', ...files]
    t.is(await refusal(t, encrypted, encrypted), undefined)
    t.regex((await refusal(t, encrypted, [])) ?? '', /it speaks plain text, and sslQuorum demands TLS/)
  },
  async portUnification(t) {
    const files = certified(t)
    const encrypted = ['sslQuorum=true', ...files]
    for (const line of ['sslQuorum=true', 'sslQuorum=false'])
      for (const connecting of [encrypted, []])
        t.is(await refusal(t, ['portUnification=true', line, ...files], connecting), undefined)
  },
  async sslQuorumReloadCertFiles(t) {
    const authority = new Authority(temporaryFolder(t))
    const own = authority.issue('server')
    const reports: string[] = []
    const lines = [
      `ssl.quorum.keyStore.location=${own}`,
      `ssl.quorum.trustStore.location=${authority.trusted}`,
    ]
    const network = await quorumNetwork(t, ['sslQuorum=true', 'sslQuorumReloadCertFiles=true', ...lines], {
      reports,
    })
    const port = await network.listen({ host: '127.0.0.1', port: 0 }, () => new Ear())
    t.teardown(() => port.close())
    const isRead = () => reports.some((line) => line.includes('were read again'))
    // The first change can come before the first look at the file.
    for (let left = 30; left > 0 && !isRead(); left--) {
      authority.issue('server')
      await new Promise((resolve) => setTimeout(resolve, 300))
    }
    t.true(isRead())
  },
  async 'quorum.auth.enableSasl'(t) {
    t.is(await refusal(t, [sasl], proves), undefined)
    const hasty = [...proves, 'quorumCnxnTimeoutMs=200']
    t.regex((await refusal(t, [], hasty)) ?? '', /no authentication within 200 ms/)
  },
  async 'quorum.auth.learnerRequireSasl'(t) {
    t.is(await refusal(t, demands, proves), undefined)
    t.regex((await refusal(t, demands, [sasl])) ?? '', /doesn't authenticate/)
  },
  async 'quorum.auth.serverRequireSasl'(t) {
    t.regex((await refusal(t, demands, [])) ?? '', /doesn't authenticate/)
    t.is(await refusal(t, proves, []), undefined)
  },
  async 'quorum.auth.learner.saslLoginContext'(t) {
    const other = [...proves, 'quorum.auth.learner.saslLoginContext=OtherLearner']
    t.regex((await refusal(t, demands, other)) ?? '', /wrong password for user "zk"/)
  },
  async 'quorum.auth.server.saslLoginContext'(t) {
    const other = [...demands, 'quorum.auth.server.saslLoginContext=OtherServer']
    t.regex((await refusal(t, other, proves)) ?? '', /wrong password for user "zk"/)
  },
  async 'quorum.auth.kerberos.servicePrincipal'(t) {
    const kdc = await startKdc(t)
    process.env['KRB5_CONFIG'] = kdc.config
    const jaas = `QuorumServer { ${kdc.login('zkquorum/127.0.0.1')}; };\nQuorumLearner { ${kdc.login('zk/127.0.0.1')}; };`
    const named = [...proves, 'quorum.auth.kerberos.servicePrincipal=zkquorum/_HOST']
    t.is(await refusal(t, demands, named, jaas), undefined)
    t.regex((await refusal(t, demands, proves, jaas)) ?? '', /zkquorum\/localhost/)
  },
}
