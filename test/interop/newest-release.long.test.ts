/** Apache 3.9.7 refuses three kinds of requests that 3.9.6 accepts. The rules allow both, and their notes say which release does what. */
import { createHash } from 'node:crypto'
import test from 'ava'
import { ErrorCode, openAcl } from '../../spec/vocabulary/index.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import type { Client } from '../../src/client/recording-client.js'
import { create } from '../support/requests.js'
import { digestModule, jaasFile } from '../support/sasl-login.js'
import { ifInstalled } from '../support/skips.js'
import { allowsDigestMd5, canRun, startApache } from './apache.js'

const md5 = (...parts: readonly (string | Buffer)[]) =>
  parts.reduce((hash, part) => hash.update(part), createHash('md5')).digest()

/** Our client never sends an authzid, so this computes the response of RFC 2831 itself. @returns the reply's error */
async function logInAs(client: Client, authzid: string): Promise<number> {
  const { result } = await client.request({ op: 'sasl', token: new Uint8Array(0) })
  const challenge = result?.op === 'sasl' ? Buffer.from(result.token!).toString() : ''
  const nonce = /nonce="([^"]*)"/.exec(challenge)![1]
  const [realm, uri] = ['zk-sasl-md5', 'zookeeper/zk-sasl-md5']
  const session = md5(md5(`ann:${realm}:secret`), `:${nonce}:c:${authzid}`).toString('hex')
  const method = md5(`AUTHENTICATE:${uri}`).toString('hex')
  const response = md5(`${session}:${nonce}:00000001:c:auth:${method}`).toString('hex')
  const token = `charset=utf-8,username="ann",realm="${realm}",nonce="${nonce}",nc=00000001,cnonce="c",digest-uri="${uri}",response=${response},qop=auth,authzid="${authzid}"`
  return (await client.request({ op: 'sasl', token: Buffer.from(token) })).err
}

for (const release of ['3.9.6', '3.9.7'] as const)
  ifInstalled(
    canRun(release),
    'zookeeper',
    test.serial,
  )(
    `TREE-78, TREE-94, TREE-95, AUTHENTICATION-33: the notes are right about Apache ${release}`,
    async (t) => {
      t.timeout(120_000)
      const jaas = jaasFile(t, { Server: `${digestModule} user_ann="secret"` })
      const server = await startApache(
        undefined,
        ['authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider'],
        [allowsDigestMd5, `-Djava.security.auth.login.config=${jaas}`],
        release,
      )
      t.teardown(() => server.stop())
      const open = async () => {
        const opened = await connectClient({ port: server.port })
        t.teardown(() => opened.destroy())
        return opened
      }
      const client = await open()
      const refusal = (error: number) => (release === '3.9.7' ? error : ErrorCode.Ok)

      const read = async (parts: number) => {
        const ops = Array.from({ length: parts }, () => ({ op: 'getData', path: '/', watch: false }) as const)
        return (await client.request({ op: 'multiRead', ops })).err
      }
      t.deepEqual([await read(1000), await read(1001)], [ErrorCode.Ok, refusal(ErrorCode.BadArguments)])

      const write = async (path: string, data: string) =>
        (await client.request(create(`/zookeeper/quota${path}`, 0, openAcl, Buffer.from(data)))).err
      t.is(await write('/zookeeper_stats', 'count=0,bytes=0'), refusal(ErrorCode.BadArguments))
      t.deepEqual(
        [await write('/a', ''), await write('/a/zookeeper_stats', '')],
        [ErrorCode.Ok, ErrorCode.Ok],
      )
      if (release === '3.9.7') t.is(await write('/a/zookeeper_limits', 'count=many'), ErrorCode.BadArguments)

      t.is(await logInAs(await open(), 'ann'), ErrorCode.Ok)
      t.is(await logInAs(await open(), 'bob'), refusal(ErrorCode.AuthFailed))
    },
  )
