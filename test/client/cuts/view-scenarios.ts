/** Scenarios for the caches and watch loops. Each ends by comparing its view with the server. */
import assert from 'node:assert/strict'
import type { Client } from '../../../src/client/io/connect.js'
import type { Scenario, Stage } from './cut-stage.js'
import { childrenAt, dataAt, readTree } from './server-tree.js'

/** Only these children are members. */
const ephemeral = { ephemeral: true }

const textsOf = (map: ReadonlyMap<string, Buffer>) =>
  Object.fromEntries(Array.from(map, ([name, data]) => [name, data.toString()]))

/** The client's view of `/v` must end as the server's, although the other client changes it before and during the outage. */
const viewing =
  (
    open: (stage: Stage) => Promise<() => Promise<void>>,
    outage: (other: Client) => Promise<unknown>,
  ): Scenario =>
  async (stage) => {
    const { other } = stage
    await other.multi(['/v', '/v/a', '/v/a/x'].map((create) => ({ create, data: 'old' })))
    await other.create('/v/b', 'old', ephemeral)
    let changes: Promise<unknown> = Promise.resolve()
    stage.begin({ outage: () => (changes = changes.then(() => outage(other))) })
    const compare = await open(stage)
    await stage.sleep(30)
    await (changes = changes.then(async () => {
      await other.create('/v/c/y', 'new', { parents: true })
      await other.multi([
        { setData: '/v', data: 'new' },
        { create: '/v/e', options: ephemeral },
      ])
    }))
    await stage.end()
    await compare()
  }

const outages: Readonly<Record<string, (other: Client) => Promise<unknown>>> = {
  changed: (other) =>
    other.multi([
      ...['/v', '/v/a', '/v/a/x', '/v/b'].map((setData) => ({ setData, data: 'changed' })),
      ...['/v/d', '/v/a/z'].map((create) => ({ create, options: ephemeral })),
    ]),
  deleted: (other) => other.delete('/v', { recursive: true }),
  recreated: async (other) => {
    await other.delete('/v', { recursive: true })
    await other.create('/v/a/w', 'again', { parents: true })
    await other.create('/v/b', 'again', ephemeral)
  },
}

const views: Readonly<Record<string, Parameters<typeof viewing>[0]>> = {
  async tree(stage) {
    const tree = await stage.client.tree('/v')
    const changes = stage.collect(tree.changes())
    return async () => {
      const shown = [...new Map(changes.flatMap((changed) => [...changed]))]
      const expected = await readTree(stage, '/v')
      assert.ok(tree.isCurrent)
      assert.equal(tree.size, Object.keys(expected).length)
      for (const path of Object.keys(expected))
        assert.deepEqual(tree.children(path), await childrenAt(stage, path))
      const existing = shown.flatMap(([path, znode]) => (znode === null ? [] : [[path, znode.data] as const]))
      assert.deepEqual(textsOf(new Map(existing)), expected)
    }
  },
  async members(stage) {
    const lists = stage.collect(stage.client.members('/v'))
    return async () => {
      const names = (await childrenAt(stage, '/v')).filter((name) => !['a', 'c'].includes(name))
      const expected = await Promise.all(names.map(async (name) => [name, await dataAt(stage, `/v/${name}`)]))
      assert.deepEqual(textsOf(lists.at(-1)!), Object.fromEntries(expected))
    }
  },
  // The loops share one watch at the server, which the last one makes recursive.
  async 'watchData, watchChildren and watch'(stage) {
    const { client } = stage
    const [values, lists] = [stage.collect(client.watchData('/v')), stage.collect(client.watchChildren('/v'))]
    const events = stage.collect(client.watch('/v', { recursive: true }))
    return async () => {
      assert.equal(values.at(-1)?.data.toString(), await dataAt(stage, '/v'))
      assert.deepEqual(lists.at(-1) ?? [], await childrenAt(stage, '/v'))
      await stage.other.create('/v/last/one', '', { parents: true })
      await stage.sleep(100)
      assert.deepEqual(events.at(-1), { type: 'NodeCreated', path: '/v/last/one' })
      assert.deepEqual(lists.at(-1), await childrenAt(stage, '/v'))
    }
  },
}

export const viewScenarios: Readonly<Record<string, Scenario>> = Object.fromEntries(
  Object.entries(views).flatMap(([view, open]) =>
    Object.entries(outages).map(([change, outage]) => [`${view}, ${change}`, viewing(open, outage)]),
  ),
)
