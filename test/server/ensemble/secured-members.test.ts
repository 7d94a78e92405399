/** Members that encrypt and authenticate their connections form an ensemble, and keep others out. */
import test, { type ExecutionContext } from 'ava'
import { Authority } from '../../support/certificates.js'
import { create } from '../../support/requests.js'
import { until } from '../../support/until.js'
import { temporaryFolder } from '../../support/folders.js'
import { logMessagesTo } from '../../support/loggers.js'
import { Members } from '../../support/members.js'
import { Secrets } from '../../support/secrets.js'
import { inGate } from '../../support/skips.js'

const demands = ['enableSasl', 'learnerRequireSasl', 'serverRequireSasl'].map(
  (key) => `quorum.auth.${key}=true`,
)
const jaas = 'java.security.auth.login.config'
/** A server with these lines tries to connect many times during one election of the others. */
const retryOften = ['min', 'max'].map((bound) => `fastleader.${bound}NotificationInterval=20`)

test('TLS-60, AUTHENTICATION-60, AUTHENTICATION-66: with certificates and passwords servers elect a leader and write', async (t) => {
  const secrets = new Secrets(temporaryFolder(t))
  const settings = ['sslQuorum=true', ...secrets.tls(), ...demands, `${jaas}=${secrets.jaas()}`]
  const members = await Members.serving(t, 3, { settings })
  const client = await members.client(1)
  const created = await client.request(create('/a'))
  t.is(created.err, 0)
  await client.close()
})

test('TLS-64: a certificate may have the name of a server.N line, whatever the address leads back to', async (t) => {
  const certified = new Secrets(temporaryFolder(t)).tls(undefined, ['DNS:localhost'])
  const settings = ['sslQuorum=true', ...certified, 'ssl.quorum.allowReverseDnsLookup=false']
  await t.notThrowsAsync(Members.serving(t, 3, { host: 'localhost', settings }))
})

/**
 * Server 1 has the wrong settings. It has the smallest sid, so that both sides open connections.
 * @param reasons what server 1 and the others must log
 */
async function keepOut(
  t: ExecutionContext,
  right: readonly string[],
  wrong: readonly string[],
  reasons: { readonly own: RegExp; readonly theirs: RegExp },
): Promise<void> {
  const members = await Members.make(t, 3)
  const logs: string[][] = [[], [], []]
  for (const [at, lines] of logs.entries()) {
    const logger = logMessagesTo(lines, 'info', 'warn', 'error')
    await members.start(at + 1, { settings: at === 0 ? [...wrong, ...retryOften] : right, logger })
  }
  await members.untilServing(2, 3)
  await until(`server 1 logs ${reasons.own}`, () => reasons.own.test(logs[0]!.join('\n')))
  await until(`the others log ${reasons.theirs}`, () => reasons.theirs.test(logs.slice(1).join('\n')))
  t.is((await (await members.client(2)).request(create('/a'))).err, 0)
  t.is(members.server(1).core, undefined)
  for (const lines of logs) {
    // On a busy machine servers look for a leader more than once.
    const others = lines.filter((line) => line !== 'looking' && !line.startsWith('role ended'))
    t.true(others.length <= 15, others.join('\n'))
  }
}

inGate(test)(
  'TLS-63: a server with an untrusted certificate is rejected, and all logs say why',
  async (t) => {
    const secrets = new Secrets(temporaryFolder(t))
    const strange = new Authority(temporaryFolder(t), 'stranger')
    await keepOut(t, ['sslQuorum=true', ...secrets.tls()], ['sslQuorum=true', ...secrets.tls(strange)], {
      theirs: /its certificate is not accepted/,
      own: /it may refuse this server's certificate; its log has the reason/,
    })
  },
)

test('AUTHENTICATION-63: a server with a wrong password is kept out, and all logs say why', async (t) => {
  const secrets = new Secrets(temporaryFolder(t))
  await keepOut(
    t,
    [...demands, `${jaas}=${secrets.jaas()}`],
    [...demands, `${jaas}=${secrets.jaas('wrong', 'wrong')}`],
    { theirs: /wrong password for user "zk"/, own: /refuses this server's user or password/ },
  )
})
