/** Keys for the kinds of znodes and their lifetime. */
import { ErrorCode, openAcl, type Request } from '../../../spec/vocabulary/index.js'
import { eventually } from '../../support/until.js'
import { create, type Effects, errOf, type StartedServer, run } from './keyed-server.js'

const ttl: Request = { op: 'createTTL', path: '/ttl', data: null, acl: openAcl, flags: 5, ttl: 1000n }

const container = (path: string): Request => ({
  op: 'createContainer',
  path,
  data: null,
  acl: openAcl,
  flags: 4,
})

/** Makes containers that are empty and have had a child. */
async function emptied({ client }: StartedServer, paths: readonly string[]): Promise<void> {
  for (const path of paths) {
    await client.request(container(path))
    await client.request(create(`${path}/c`))
    await client.request({ op: 'delete', path: `${path}/c`, version: -1 })
  }
}

export const znodeKeys: Effects = {
  async enforceQuota(t) {
    const { client } = await run(t, ['enforceQuota=true'])
    const limits = Buffer.from('count=-1,bytes=-1=;byteHardLimit=10')
    await client.request(create('/q', 0, openAcl, Buffer.alloc(0)))
    await client.request(create('/zookeeper/quota/q'))
    await client.request(create('/zookeeper/quota/q/zookeeper_limits', 0, openAcl, limits))
    await client.request(
      create('/zookeeper/quota/q/zookeeper_stats', 0, openAcl, Buffer.from('count=1,bytes=0')),
    )
    t.is(await errOf(client, create('/q/a')), ErrorCode.QuotaExceeded)
  },
  async extendedTypesEnabled(t) {
    t.is(await errOf((await run(t, [])).client, ttl), ErrorCode.Unimplemented)
    t.is(await errOf((await run(t, ['extendedTypesEnabled=true'])).client, ttl), ErrorCode.Ok)
  },
  async emulate353TTLNodes(t) {
    const ttlNodes = async (line: string) => {
      const { tree } = (await run(t, ['extendedTypesEnabled=true', line])).server.core.state
      const header = {
        clientId: -(1n << 63n) + 1000n,
        cxid: 0,
        zxid: tree.lastProcessedZxid,
        time: 0,
        type: 1,
      }
      const txn = {
        op: 'create',
        path: '/old',
        data: null,
        acl: openAcl,
        ephemeral: true,
        parentCVersion: -1,
      } as const
      tree.apply({ header, txn }, () => {})
      return [...tree.ttlNodes]
    }
    t.deepEqual(await ttlNodes('emulate353TTLNodes=false'), [])
    t.deepEqual(await ttlNodes('emulate353TTLNodes=true'), ['/old'])
  },
  async 'znode.container.checkIntervalMs'(t) {
    const running = await run(t, ['znode.container.checkIntervalMs=20'])
    await emptied(running, ['/box'])
    t.true(await eventually(() => running.server.core.state.tree.get('/box') === undefined))
  },
  async 'znode.container.maxPerMinute'(t) {
    const running = await run(t, ['znode.container.maxPerMinute=2'])
    await emptied(running, ['/a', '/b', '/c'])
    running.server.core.reap()
    running.server.core.flush()
    const { tree } = running.server.core.state
    const left = () => ['/a', '/b', '/c'].filter((path) => tree.get(path) !== undefined)
    // This write is ordered behind all deletions.
    await running.client.request({ op: 'setData', path: '/', data: null, version: -1 })
    t.is(left().length, 1)
  },
  async 'znode.container.maxNeverUsedIntervalMs'(t) {
    const { client, server } = await run(t, ['znode.container.maxNeverUsedIntervalMs=1'])
    await client.request(container('/box'))
    server.core.reap(Date.now() + 20)
    server.core.flush()
    t.true(await eventually(() => server.core.state.tree.get('/box') === undefined))
  },
  async reconfigEnabled(t) {
    const reconfig: Request = {
      op: 'reconfig',
      joiningServers: null,
      leavingServers: null,
      newMembers: null,
      curConfigId: -1n,
    }
    t.is(await errOf((await run(t, [])).client, reconfig), ErrorCode.ReconfigDisabled)
    t.is(await errOf((await run(t, ['reconfigEnabled=true'])).client, reconfig), ErrorCode.Unimplemented)
  },
}
