/** Operations and slips that involve several histories, on simulated machines. Every step is compared with the spec's machines. */
// runner: computes
import test, { type ExecutionContext } from 'ava'
import { Random } from '../../../src/base/random/random.js'
import { chooseList, declareNew } from '../../../src/simulate/ensemble/data-folder.js'
import { create } from '../../support/requests.js'
import { seed } from '../../support/runs.js'
import { SimulatedMachines } from '../../support/simulation/simulated-machines.js'
import { Machine, sids } from '../../support/simulation/slips/machine.js'

const [three, five] = [sids.slice(0, 3), sids]
const files = { history: '/data/version-2/history', committed: '/data/version-2/committed' }

class Operated {
  private readonly machines = new SimulatedMachines(new Random(seed))
  private readonly all: readonly Machine[]

  constructor(t: ExecutionContext) {
    this.all = sids.map((sid) => new Machine(this.machines, sid, (error) => t.fail(String(error))))
  }

  at(sid: number): Machine {
    return this.all[sid - 1]!
  }

  /** Restarts servers together, and gives them time for an election. With an empty list, they run standalone. */
  async start(
    servers: readonly number[],
    list: readonly number[],
    observers?: readonly number[],
  ): Promise<void> {
    await this.stop(...servers)
    for (const sid of servers) this.at(sid).start(list, observers)
    await this.machines.pass(8000)
  }

  async stop(...servers: readonly number[]): Promise<void> {
    for (const sid of servers) await this.at(sid).stop()
  }

  /** Opens a session, which creates these znodes. */
  async visit(sid: number, ...paths: readonly string[]): Promise<void> {
    const client = await this.machines.client(sid)
    for (const path of paths) await this.machines.finish(client.request(create(path)))
    await this.machines.finish(client.close())
    await this.machines.pass(100)
  }

  /** The written znodes of each server; null for one that doesn't serve. */
  trees(...servers: readonly number[]): readonly (string | null)[] {
    return servers.map((sid) => {
      const { tree } = this.at(sid)
      return (
        tree
          ?.childNames(tree.get('')!)
          .filter((name) => name !== 'zookeeper')
          .sort()
          .join() ?? null
      )
    })
  }
}

async function threeWithWrite(t: ExecutionContext): Promise<Operated> {
  const servers = new Operated(t)
  await servers.start(three, three)
  await servers.visit(1, '/a')
  return servers
}

test('HISTORY-20: older copies of a standalone server vote for it', async (t) => {
  const servers = new Operated(t)
  await servers.start([1], [])
  await servers.visit(1, '/early')
  const copy = servers.at(1).copy()
  await servers.visit(1, '/late')
  for (const sid of [2, 3]) copy(servers.at(sid))
  await servers.start([1, 2], three)
  await servers.start([3], three)
  t.deepEqual(servers.trees(1, 2, 3), ['early,late', 'early,late', 'early,late'])
})

test('HISTORY-12: a killed standalone server refuses older copies, however recent its last write', async (t) => {
  const servers = new Operated(t)
  await servers.start([1], [])
  await servers.visit(1, '/early')
  const copy = servers.at(1).copy()
  await servers.visit(1, '/late')
  servers.at(1).kill()
  servers.at(1).remove(files.committed)
  for (const sid of [2, 3]) copy(servers.at(sid))
  await servers.start([2, 3], three)
  await servers.start([1], three)
  t.deepEqual(servers.trees(1, 2, 3), [null, 'early', 'early'])
})

test('HISTORY-23: a server that was only read gets the tree of a leader that has used its zxids for writes', async (t) => {
  const servers = new Operated(t)
  await servers.start(three, [])
  await servers.visit(1, '/a', '/b', '/c')
  await servers.visit(2)
  await servers.start(three, three)
  t.deepEqual(servers.trees(1, 2, 3), ['a,b,c', 'a,b,c', 'a,b,c'])
})

test('HISTORY-15, HISTORY-22: a member with a restored backup wins no election', async (t) => {
  const servers = await threeWithWrite(t)
  await servers.stop(1)
  await servers.at(1).restore(servers.at(2).backup!)
  await servers.start(three, three)
  t.deepEqual(servers.trees(1, 2, 3), [null, 'a', 'a'])
})

test('HISTORY-22: a survivor stays out of a newly founded ensemble', async (t) => {
  const servers = await threeWithWrite(t)
  await servers.stop(1, 2, 3)
  for (const sid of [2, 3]) servers.at(sid).empty()
  await servers.start([2, 3], three)
  await servers.visit(2, '/x', '/y')
  await servers.start([1], three)
  t.deepEqual(servers.trees(1, 2, 3), [null, 'x,y', 'x,y'])
})

test('HISTORY-11, HISTORY-13: files that another server has outdated are forgotten', async (t) => {
  const servers = await threeWithWrite(t)
  const { disk } = servers.at(3).member
  const earlier = Object.values(files).map((path) => [path, disk.read(path)] as const)
  await servers.start([4, 5], five)
  await servers.start(five, five)
  await servers.start(five, five)
  await servers.visit(1, '/b')
  await servers.stop(...five)
  for (const [path, bytes] of earlier) disk.create(path).append(bytes)
  // With the remembered list of three, server 3 would wait for server 1 or 2.
  await servers.start([3, 4, 5], five)
  t.deepEqual(servers.trees(3, 4, 5), ['a,b', 'a,b', 'a,b'])
})

test('HISTORY-30, HISTORY-31: three servers grow to five in the order of a StatefulSet, and have one leader throughout', async (t) => {
  const servers = await threeWithWrite(t)
  await servers.start([4, 5], five)
  await servers.stop(1, 2)
  await servers.start([3], five)
  t.deepEqual(servers.trees(3, 4, 5), [null, null, null], 'they are no quorum of the earlier list')
  await servers.start([1, 2], three)
  for (const sid of [3, 2, 1]) {
    await servers.start([sid], five)
    await servers.visit(sid, `/via${sid}`)
  }
  t.deepEqual(new Set(servers.trees(...five)), new Set(['a,via1,via2,via3']))
})

test('HISTORY-33: a survivor continues alone only with an override', async (t) => {
  const servers = await threeWithWrite(t)
  await servers.stop(1, 2, 3)
  await servers.start([1], [1])
  t.deepEqual(servers.trees(1), [null])
  chooseList(servers.at(1).member.disk)
  await servers.start([1], [1])
  t.deepEqual(servers.trees(1), ['a'])
})

for (const [how, isOverridden, trees] of [
  ['stays out of their new ensemble', false, [null, '', '']],
  ['gives them its data if it has an override', true, ['a', 'a', 'a']],
] as const)
  test(`HISTORY-31: an observer that becomes a voter beside emptied servers ${how}`, async (t) => {
    const servers = new Operated(t)
    await servers.start(three, [2, 3], [1])
    await servers.visit(1, '/a')
    await servers.stop(...three)
    if (isOverridden) chooseList(servers.at(1).member.disk)
    await servers.start([1], three)
    for (const sid of [2, 3]) {
      servers.at(sid).empty()
      declareNew(servers.at(sid).member.disk)
    }
    await servers.start([2, 3], three)
    t.deepEqual(servers.trees(...three), trees)
  })

test('HISTORY-32: an empty server votes for a sole voter, and for the other one of two, but for none of three', async (t) => {
  const servers = new Operated(t)
  await servers.start([1], [1])
  await servers.visit(1, '/a')
  await servers.start([1, 2], [1, 2])
  t.deepEqual(servers.trees(1, 2), ['a', 'a'])
  await servers.stop(1)
  servers.at(1).empty()
  await servers.start([1], [1, 2])
  t.deepEqual(servers.trees(1, 2), ['a', 'a'])
  await servers.start(three, three)
  await servers.stop(1, 3)
  servers.at(1).empty()
  await servers.start([1], three)
  t.deepEqual(servers.trees(1, 2), [null, null])
})
