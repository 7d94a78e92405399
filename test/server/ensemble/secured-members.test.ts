/** Members that encrypt and authenticate their connections form an ensemble, and keep others out. */
import { setTimeout as sleep } from 'node:timers/promises'
import test from 'ava'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { Authority } from '../../support/certificates.js'
import { create } from '../../support/requests.js'
import { SecuredMembers } from '../../support/secured-members.js'
import { until } from '../../support/until.js'

const demands = ['enableSasl', 'learnerRequireSasl', 'serverRequireSasl'].map(
  (key) => `quorum.auth.${key}=true`,
)
const jaas = 'java.security.auth.login.config'

test('TLS-60, AUTHENTICATION-60, AUTHENTICATION-66: with certificates and passwords servers elect a leader and write', async (t) => {
  const members = await SecuredMembers.make(t, 3)
  const { secrets } = members
  const settings = ['sslQuorum=true', ...secrets.tls(), ...demands, `${jaas}=${secrets.jaas()}`]
  await Promise.all([1, 2, 3].map((sid) => members.start(sid, settings)))
  await until('all serve', () => members.isServing(1, 2, 3))
  const client = await connectClient({ port: members.clientPort(1) })
  const created = await client.request(create('/a'))
  t.is(created.err, 0)
  await client.close()
})

test('TLS-64: a certificate may have the name of a server.N line, whatever the address leads back to', async (t) => {
  const members = await SecuredMembers.make(t, 3, 'localhost')
  const certified = members.secrets.tls(undefined, ['DNS:localhost'])
  const settings = ['sslQuorum=true', ...certified, 'ssl.quorum.allowReverseDnsLookup=false']
  await Promise.all([1, 2, 3].map((sid) => members.start(sid, settings)))
  await t.notThrowsAsync(until('all serve', () => members.isServing(1, 2, 3)))
})

/** Server 1 is the stranger: it has the smallest sid, so that both sides open connections. */
async function keepOut(
  members: SecuredMembers,
  others: readonly string[],
  stranger: readonly string[],
): Promise<{ readonly own: string; readonly theirs: string }> {
  await Promise.all([1, 2, 3].map((sid) => members.start(sid, sid === 1 ? stranger : others)))
  await until('the others serve', () => members.isServing(2, 3))
  await sleep(500)
  if (members.isServing(1)) throw new Error('the stranger serves')
  const [own, ...theirs] = [1, 2, 3].map((sid) => members.lines.get(sid)!)
  for (const lines of [own!, ...theirs]) {
    // On a busy machine servers look for a leader more than once.
    const others = lines.filter((line) => line !== 'looking' && !line.startsWith('role ended'))
    if (others.length > 15) throw new Error(`${others.length} lines: ${others.join('\n')}`)
  }
  return { own: own!.join('\n'), theirs: theirs.flat().join('\n') }
}

test('TLS-63: a server with an untrusted certificate is rejected, and all logs say why', async (t) => {
  const members = await SecuredMembers.make(t, 3)
  const { secrets } = members
  const strange = new Authority(members.folder, 'stranger')
  const { own, theirs } = await keepOut(
    members,
    ['sslQuorum=true', ...secrets.tls()],
    ['sslQuorum=true', ...secrets.tls(strange)],
  )
  t.regex(theirs, /its certificate is not accepted/)
  t.regex(own, /it may refuse this server's certificate; its log has the reason/)
})

test('AUTHENTICATION-63: a server with a wrong password is kept out, and all logs say why', async (t) => {
  const members = await SecuredMembers.make(t, 3)
  const { secrets } = members
  const { own, theirs } = await keepOut(
    members,
    [...demands, `${jaas}=${secrets.jaas()}`],
    [...demands, `${jaas}=${secrets.jaas('wrong', 'wrong')}`],
  )
  t.regex(theirs, /wrong password for user "zk"/)
  t.regex(own, /refuses this server's user or password/)
})
