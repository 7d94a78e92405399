/** The notes of the rules say what Apache 3.9.7 and 3.10.0 have changed. These tests run the releases before and after each change. */
import { createHash } from 'node:crypto'
import { appendFileSync, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { ErrorCode, OpCode, openAcl } from '../../spec/vocabulary/index.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import type { Client } from '../../src/client/recording-client.js'
import { DataTree } from '../../src/core/tree/data-tree.js'
import type { Txn } from '../../src/core/tree/txn.js'
import { fileName } from '../../src/server/storage/names.js'
import { writeSnapshot } from '../../src/server/storage/snapshot/snapshot-format.js'
import { temporaryFolder } from '../support/folders.js'
import { create } from '../support/requests.js'
import { digestModule, jaasFile } from '../support/sasl-login.js'
import { ifInstalled } from '../support/skips.js'
import { waitFor } from '../support/until.js'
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

/** Writes a snapshot with znodes that would take too long to make by requests: old containers, and versions that are about to wrap. */
function writeAgedData(dataDir: string): void {
  const tree = new DataTree()
  const apply = (txn: Txn, minutesAgo = 0) => {
    const header = {
      clientId: 1n,
      cxid: 1,
      zxid: tree.lastProcessedZxid + 1n,
      time: Date.now() - minutesAgo * 60_000,
      type: OpCode[txn.op],
    }
    tree.apply({ header, txn }, () => {})
  }
  const znode = { data: null, acl: openAcl, parentCVersion: -1 }
  for (const minutes of [3, 6])
    apply({ op: 'createContainer', path: `/unused-${minutes}`, ...znode }, minutes)
  apply({ op: 'create', path: '/wraps', ephemeral: false, ...znode })
  apply({ op: 'setData', path: '/wraps', data: null, version: -2 })
  apply({ op: 'setACL', path: '/wraps', acl: openAcl, version: -2 })
  mkdirSync(join(dataDir, 'version-2'))
  const file = join(dataDir, 'version-2', fileName('snapshot', tree.lastProcessedZxid))
  for (const chunk of writeSnapshot(tree, [])) appendFileSync(file, chunk)
}

for (const release of ['3.9.7', '3.10.0'] as const)
  ifInstalled(
    canRun(release),
    'zookeeper',
    test.serial,
  )(`TREE-24, TREE-86: the notes are right about Apache ${release}`, async (t) => {
    t.timeout(120_000)
    const dataDir = temporaryFolder(t)
    writeAgedData(dataDir)
    const server = await startApache(dataDir, [], ['-Dznode.container.checkIntervalMs=100'], release)
    t.teardown(() => server.stop())
    const client = await connectClient({ port: server.port })
    t.teardown(() => client.destroy())
    const exists = async (path: string) =>
      (await client.request({ op: 'exists', path, watch: false })).err === ErrorCode.Ok

    await client.request({ op: 'setData', path: '/wraps', data: null, version: -2 })
    const { result } = await client.request({ op: 'setACL', path: '/wraps', acl: openAcl, version: -2 })
    const version = release === '3.10.0' ? 0 : -1
    t.like(result, { stat: { version, aversion: version } })

    // When the second of these containers is gone, an entire search has passed the unused ones.
    for (const path of ['/first', '/second']) {
      await client.request({ op: 'createContainer', path, data: null, acl: openAcl, flags: 4 })
      await client.request(create(`${path}/child`))
      await client.request({ op: 'delete', path: `${path}/child`, version: -1 })
      await waitFor(async () => !(await exists(path)))
    }
    t.deepEqual([await exists('/unused-3'), await exists('/unused-6')], [true, release !== '3.10.0'])
  })
