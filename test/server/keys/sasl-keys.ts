/** Keys for clients that authenticate by SASL. */
import type { ExecutionContext } from 'ava'
import { ErrorCode, type Acl } from '../../../spec/vocabulary/index.js'
import { get } from '../../support/requests.js'
import { digestModule, jaasFile, login } from '../../support/sasl-login.js'
import { create, type Effects, errOf, run } from './keyed-server.js'

const { AuthFailed, NoAuth, Ok, SessionClosedRequireSaslAuth } = ErrorCode
const ofUser = (id: string): readonly Acl[] => [{ perms: 31, id: { scheme: 'sasl', id } }]

const users = `${digestModule} user_super="first" user_ann="annsecret" user_bob="bobsecret" "user_eve@X"="eve" "user_eve/h@X"="eve"`

/** A server with users, and a client that has authenticated as one of them. */
async function loggedIn(
  t: ExecutionContext,
  lines: readonly string[],
  user = 'ann',
  password = `${user}secret`,
) {
  const file = jaasFile(t, { Server: users })
  const { client, ...rest } = await run(t, [`java.security.auth.login.config=${file}`, ...lines])
  return { client, answers: await login(client, user, password), ...rest }
}

/** The id that a user has in an ACL. */
async function idOf(
  t: ExecutionContext,
  lines: readonly string[],
  user: string,
): Promise<string | undefined> {
  const { client } = await loggedIn(t, lines, user, 'eve')
  await client.request(create('/mine', 0, [{ perms: 31, id: { scheme: 'auth', id: '' } }]))
  const { result } = await client.request({ op: 'getACL', path: '/mine' })
  return result?.op === 'getACL' ? result.acl[0]!.id.id : undefined
}

/** What a client gets that has not authenticated. */
async function unproved(t: ExecutionContext, lines: readonly string[]): Promise<number> {
  const file = jaasFile(t, { Server: users })
  const { client } = await run(t, [`java.security.auth.login.config=${file}`, ...lines])
  return errOf(client, get('/'))
}

export const saslKeys: Effects = {
  async 'java.security.auth.login.config'(t) {
    const { client, answers } = await loggedIn(t, [])
    t.deepEqual(answers, [Ok, Ok])
    t.is(await errOf(client, create('/ann', 0, ofUser('ann'))), Ok)
    t.is(await errOf(client, get('/ann')), Ok)
    t.is(await errOf(client, create('/bob', 0, ofUser('bob'))), Ok)
    t.is(await errOf(client, get('/bob')), NoAuth)
    t.deepEqual((await loggedIn(t, [], 'ann', 'wrong')).answers, [Ok, AuthFailed])
    t.deepEqual(await login((await run(t, [])).client, 'ann', 'annsecret'), [Ok, 'no token'])
  },
  async 'sasl.serverconfig'(t) {
    const file = jaasFile(t, { Server: users, Mine: `${digestModule} user_ann="other"` })
    const lines = [`java.security.auth.login.config=${file}`, 'sasl.serverconfig=Mine']
    t.deepEqual(await login((await run(t, lines)).client, 'ann', 'other'), [Ok, Ok])
  },
  async sessionRequireClientSASLAuth(t) {
    t.is(await unproved(t, []), Ok)
    const lines = ['sessionRequireClientSASLAuth=true']
    t.is(await unproved(t, lines), SessionClosedRequireSaslAuth)
    t.is(await errOf((await loggedIn(t, lines)).client, get('/')), Ok)
    const tolerant = [...lines, 'allowSaslFailedClients=true']
    t.deepEqual((await loggedIn(t, tolerant, 'ann', 'wrong')).answers, [Ok, SessionClosedRequireSaslAuth])
  },
  async requireClientAuthScheme(t) {
    t.is(await unproved(t, ['requireClientAuthScheme=none']), Ok)
    t.is(await unproved(t, ['requireClientAuthScheme=sasl']), SessionClosedRequireSaslAuth)
  },
  async allowSaslFailedClients(t) {
    const { client, answers } = await loggedIn(t, ['allowSaslFailedClients=true'], 'ann', 'wrong')
    t.deepEqual(answers, [Ok, Ok, 'no token'])
    t.is(await errOf(client, get('/')), Ok)
    t.deepEqual(await login(client, 'ann', 'annsecret'), [Ok, 'no token']) // AUTHENTICATION-24
  },
  async superUser(t) {
    const { client } = await loggedIn(t, ['superUser=ann'])
    await client.request(create('/bob', 0, ofUser('bob')))
    t.is(await errOf(client, get('/bob')), Ok)
  },
  async 'superUser.*'(t) {
    const { client } = await loggedIn(t, ['superUser=bob', 'superUser.2=ann'])
    await client.request(create('/bob', 0, ofUser('bob')))
    t.is(await errOf(client, get('/bob')), Ok)
  },
  async 'SASLAuthenticationProvider.superPassword'(t) {
    const lines = ['SASLAuthenticationProvider.superPassword=second']
    t.deepEqual((await loggedIn(t, lines, 'super', 'first')).answers, [Ok, AuthFailed])
    const { client, answers } = await loggedIn(t, lines, 'super', 'second')
    t.deepEqual(answers, [Ok, Ok])
    await client.request(create('/bob', 0, ofUser('bob')))
    t.is(await errOf(client, get('/bob')), Ok)
  },
  async letAnySaslUserDoX(t) {
    const { client } = await loggedIn(t, ['letAnySaslUserDoX=everybody'])
    await client.request(create('/all', 0, ofUser('everybody')))
    t.is(await errOf(client, get('/all')), Ok)
  },
  async 'security.auth_to_local'(t) {
    t.is(await idOf(t, [], 'eve@X'), 'eve@X')
    t.is(await idOf(t, ['security.auth_to_local=RULE:[1:$1-$0]s/-X/-of-x/'], 'eve@X'), 'eve-of-x@X')
  },
  async 'kerberos.removeHostFromPrincipal'(t) {
    const rule = 'security.auth_to_local=RULE:[2:$1]'
    t.is(await idOf(t, [rule], 'eve/h@X'), 'eve/h@X')
    t.is(await idOf(t, [rule, 'kerberos.removeHostFromPrincipal=true'], 'eve/h@X'), 'eve@X')
  },
  async 'kerberos.removeRealmFromPrincipal'(t) {
    const rule = 'security.auth_to_local=RULE:[1:$1]'
    t.is(await idOf(t, [rule, 'kerberos.removeRealmFromPrincipal=true'], 'eve@X'), 'eve')
  },
}
