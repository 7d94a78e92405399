/** Keys for access control. */
import { createHash } from 'node:crypto'
import { ErrorCode, type Acl, type Request } from '../../../spec/vocabulary/index.js'
import { get } from '../../support/requests.js'
import { create, type Effects, errOf, run } from './keyed-server.js'
import { ensembleProvider } from '../../../src/server/config/settings/server-settings.js'

const expecting = (name: string) => ({ ...auth(name), scheme: 'ensemble' })

const nobody: readonly Acl[] = [{ perms: 31, id: { scheme: 'digest', id: 'nobody:x' } }]

const auth = (text: string): Request => ({
  op: 'auth',
  authType: 0,
  scheme: 'digest',
  auth: Buffer.from(text),
})

export const accessKeys: Effects = {
  async release(t) {
    const answers = async (lines: readonly string[]) => {
      const { client } = await run(t, lines)
      await client.request(create('/closed', 0, nobody))
      await client.request({ op: 'addWatch', path: '/', mode: 0 })
      return [
        await errOf(client, { op: 'exists', path: '/closed', watch: false }), // TREE-72
        await errOf(client, { op: 'checkWatches', path: '/', type: 2 }), // WATCHER-53
        await errOf(client, { op: 'check', path: '/', version: -1 }), // WIRE-54
      ]
    }
    t.deepEqual(await answers(['release=3.8']), [ErrorCode.Ok, ErrorCode.Ok, ErrorCode.Ok])
    t.deepEqual(await answers([]), [ErrorCode.NoAuth, ErrorCode.NoWatcher, ErrorCode.Unimplemented])
  },
  async 'DigestAuthenticationProvider.superDigest'(t) {
    const digest = createHash('sha1').update('super:secret').digest('base64')
    const { client } = await run(t, [`DigestAuthenticationProvider.superDigest=super:${digest}`])
    await client.request(create('/closed', 0, nobody))
    t.is(await errOf(client, get('/closed')), ErrorCode.NoAuth)
    await client.request(auth('super:secret'), -4)
    t.is(await errOf(client, get('/closed')), ErrorCode.Ok)
  },
  async 'authProvider.*'(t) {
    const answer = async (provider: string) =>
      errOf((await run(t, [`authProvider.1=${provider}`])).client, expecting('east'))
    t.is(await answer(ensembleProvider), ErrorCode.Ok)
    t.is(await answer(ensembleProvider.replace('Ensemble', 'IP')), ErrorCode.AuthFailed)
  },
  async ensembleAuthName(t) {
    const { client } = await run(t, [`authProvider.1=${ensembleProvider}`, 'ensembleAuthName=east, west'])
    t.is(await errOf(client, expecting('west')), ErrorCode.Ok)
    await t.throwsAsync(client.request(expecting('north'), -4))
  },
  async 'DigestAuthenticationProvider.digestAlg'(t) {
    const { client } = await run(t, ['DigestAuthenticationProvider.digestAlg=SHA-512'])
    await client.request(auth('ann:secret'), -4)
    await client.request(create('/mine', 0, [{ perms: 31, id: { scheme: 'auth', id: '' } }]))
    const { result } = await client.request({ op: 'getACL', path: '/mine' })
    const id = `ann:${createHash('sha512').update('ann:secret').digest('base64')}`
    t.deepEqual(result?.op === 'getACL' && result.acl[0]!.id, { scheme: 'digest', id })
  },
  async 'DigestAuthenticationProvider.enabled'(t) {
    const { client } = await run(t, ['DigestAuthenticationProvider.enabled=false'])
    t.is(await errOf(client, create('/closed', 0, nobody)), ErrorCode.InvalidACL)
    t.is(await errOf(client, auth('ann:secret')), ErrorCode.AuthFailed)
  },
  async skipACL(t) {
    const { client } = await run(t, ['skipACL=yes'])
    await client.request(create('/closed', 0, nobody))
    t.is(await errOf(client, get('/closed')), ErrorCode.Ok)
  },
  async 'enforce.auth.enabled'(t) {
    const lines = ['enforce.auth.schemes=digest']
    t.is(await errOf((await run(t, lines)).client, get('/')), ErrorCode.Ok)
    const { client } = await run(t, [...lines, 'enforce.auth.enabled=true'])
    t.is(await errOf(client, get('/')), ErrorCode.SessionClosedRequireSaslAuth)
    await client.closed
  },
  async 'enforce.auth.schemes'(t) {
    const asked = async (schemes: string, ...before: Request[]) => {
      const { client } = await run(t, ['enforce.auth.enabled=true', `enforce.auth.schemes=${schemes}`])
      for (const request of before) await client.request(request)
      return errOf(client, get('/'))
    }
    t.is(await asked('digest'), ErrorCode.SessionClosedRequireSaslAuth)
    t.is(await asked('digest', auth('ann:secret')), ErrorCode.Ok)
    t.is(await asked('digest, ip'), ErrorCode.Ok)
  },
}
