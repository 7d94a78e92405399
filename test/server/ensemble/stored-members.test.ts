/** Servers that can't store their members, lack `reconfigEnabled`, or return to static lists. */
// runner: computes
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { ErrorCode } from '../../../spec/vocabulary/index.js'
import { silent } from '../../../src/base/platform/logger.js'
import { readConfigText } from '../../../src/server/config/dynamic-config.js'
import { configText } from '../../../src/server/config/ensemble-config.js'
import { Configuration } from '../../../src/server/ensemble/configuration.js'
import { formatListFile } from '../../../src/server/ensemble/list-file.js'
import { listsOnDisk } from '../../../src/server/io/disk/configuration-files.js'
import { replaceFileSync } from '../../../src/server/storage/replace-file.js'
import { ChangingMembers, line } from '../../support/changing-members.js'
import { temporaryFolder } from '../../support/folders.js'
import { logMessagesTo } from '../../support/loggers.js'
import { list } from '../../support/member-lists.js'
import { reconfigOf } from '../../support/reconfig-requests.js'
import { create } from '../../support/requests.js'
import { hostOf } from '../../support/simulation/simulated-machines.js'

class Operated extends ChangingMembers {
  constructor(readonly log: string[] = []) {
    super(1, {}, () => logMessagesTo(log, 'info', 'warn', 'error'))
  }

  /** Server 3 leads the voters 1 to 3, and server 4 is ready to join. */
  static async ready(...withoutKey: number[]): Promise<Operated> {
    const members = new Operated()
    for (const sid of [1, 2, 3]) members.boot(sid, '1 2 3', !withoutKey.includes(sid))
    await members.serve(1, 2, 3)
    members.boot(4, '1 2 3 4')
    await members.serve(4)
    return members
  }

  /** Starts a server with a new `zoo.cfg`, on its disk. */
  boot(sid: number, listed: string, reconfigEnabled = true): void {
    const old = this.members.get(sid)
    old?.crash('kill')
    const member = this.create(sid, list(listed), { reconfigEnabled })
    if (old !== undefined) member.disk = old.disk
    member.start()
  }

  async serve(...sids: number[]): Promise<void> {
    await this.pass(1000)
    await this.until(`${sids.join()} serve`, () =>
      sids.every((sid) => this.member(sid).server?.core !== undefined),
    )
  }

  /** Until the server's next start, one operation fails on a path. */
  block(sid: number, blocked: string): void {
    this.member(sid).disk.fault = (operation, path) => {
      if (`${operation} ${path}` === blocked) throw new Error('no space')
    }
  }

  /** Asks for a change, and returns the answer if one arrives. */
  async change(asked: Parameters<typeof reconfigOf>[0]): Promise<number | undefined> {
    const client = await this.client(3)
    const answer = await this.finish(client.request(reconfigOf(asked)).catch(() => undefined))
    await this.pass(1000)
    return answer?.err
  }

  sidsOf(sid: number): string {
    return this.shown(sid).split(' @')[0]!
  }
}

const addFour = { joiningServers: line(4) }

for (const [who, sid, blocked, asked] of [
  ['a follower', 2, 'create /data/ensemble.next.tmp', addFour],
  ['a follower', 2, 'fsyncFolder /data', addFour],
  ['a follower', 2, 'remove /data/ensemble.next', addFour],
  ['a joiner', 4, 'create /data/ensemble.active.tmp', addFour],
  [
    'a follower that changes its role',
    2,
    'rename /data/ensemble.active.tmp',
    { joiningServers: `${line(2, 'observer')},${line(4)}` },
  ],
  ['a leader', 3, 'sync /data/ensemble.active.tmp', addFour],
  ['a leader that hands over', 3, 'append /data/ensemble.active.tmp', { ...addFour, leavingServers: '3' }],
] as const)
  test(`RECONFIGURATION-22: ${who} stops if "${blocked}" fails, and returns when there is room`, async (t) => {
    const members = await Operated.ready()
    members.block(sid, blocked)
    t.is(await members.change(asked), sid === 3 ? undefined : ErrorCode.Ok)
    await members.until('it stops', () => !members.member(sid).isUp)
    t.regex(
      members.failures.pop()!.message,
      /can't store the ensemble's members \(no space\)\. Make room in \/data/,
    )
    members.member(sid).start()
    await members.serve(1, 2, 3, 4)
    t.regex(members.shown(sid), / 4 @100000002$/)
    t.deepEqual(members.failures, [])
  })

test('RECONFIGURATION-22: a configuration that a needed voter can’t store isn’t committed', async (t) => {
  const members = await Operated.ready()
  members.crash(1)
  members.block(2, 'create /data/ensemble.next.tmp')
  t.is(await members.change(addFour), undefined)
  members.member(2).start()
  await members.until('it has read its log', () => members.server(2).isStarted)
  t.is(members.server(2).tree.lastProcessedZxid, 0x1_0000_0001n)
})

test('RECONFIGURATION-22, ELECTION-77: a looking server that can’t store a newer configuration stops', async (t) => {
  const members = await Operated.ready()
  members.crash(1)
  await members.change(addFour)
  members.member(1).start()
  members.block(1, 'create /data/ensemble.active.tmp')
  await members.until('it looks', () => members.server(1).isStarted)
  await members.until('it stops', () => !members.member(1).isUp)
  t.regex(members.failures.join(), /^StorageError: \/data\/ensemble\.active: can't store/)
})

test('RECONFIGURATION-11: a leader that can’t write the new configuration refuses it, and still leads', async (t) => {
  const members = await Operated.ready()
  members.block(3, 'create /data/ensemble.next.tmp')
  t.is(await members.change(addFour), ErrorCode.SystemError)
  t.is((await members.ask(await members.client(1), create('/a'))).err, ErrorCode.Ok)
  t.is(members.shown(3), '1 2 3 @100000000')
  t.deepEqual(members.failures, [])
})

test('RECONFIGURATION-22: a leader stops if a refused configuration may stay on its disk', async (t) => {
  const members = await Operated.ready()
  members.block(3, 'fsyncFolder /data')
  t.is(await members.change(addFour), undefined)
  await members.until('it stops', () => !members.member(3).isUp)
})

for (const restarts of [false, true])
  test(`RECONFIGURATION-54: a voter without the key counts by the new list${restarts ? ', after a restart too' : ''}`, async (t) => {
    const members = await Operated.ready(2)
    members.boot(5, '1 2 3 5')
    await members.serve(5)
    members.crash(1)
    for (const sid of [4, 5]) t.is(await members.change({ joiningServers: line(sid) }), ErrorCode.Ok)
    t.is(members.sidsOf(2), '1 2 3 4 5')
    members.member(1).start()
    if (restarts) members.boot(2, '1 2 3', false)
    for (const sid of [1, 2]) members.cut(sid, [3, 4, 5])
    await members.pass(20_000)
    t.deepEqual(
      [1, 2].map((sid) => members.server(sid).serving),
      [undefined, undefined],
    )
    t.deepEqual(members.failures, [])
  })

test('RECONFIGURATION-54: a server without the key takes over, and accepts reconfig once it has the advised key', async (t) => {
  const members = await Operated.ready(2)
  t.is(await members.change({ joiningServers: line(1, 'observer') }), ErrorCode.Ok)
  const weights = ['group.1=2:3', 'weight.3=0']
  await members.change({ newMembers: [line(1, 'observer'), line(2), line(3), ...weights].join() })
  members.boot(3, '1 2 3')
  await members.serve(1, 2, 3, 4)
  const three = { newMembers: [2, 3, 4].map((sid) => line(sid)).join() }
  t.is(await members.change(three), ErrorCode.ReconfigDisabled)
  t.regex(members.log.join(), /set reconfigEnabled=true, or this server refuses reconfig/)
  members.boot(2, '1 2 3')
  await members.serve(1, 2, 3, 4)
  t.is(await members.change(three), ErrorCode.Ok)
  t.deepEqual(members.failures, [])
})

for (const order of ['234', '243', '324', '342', '423', '432'])
  test(`RECONFIGURATION-46, RECONFIGURATION-55: servers return to static lists in the order ${order}, and change by restarts`, async (t) => {
    const members = await Operated.ready()
    await members.change({ ...addFour, leavingServers: '1' })
    members.crash(1)
    const sids = order.split('').map(Number)
    for (const sid of sids) {
      members.crash(sid)
      await members.serve(...sids.filter((other) => other !== sid))
      members.boot(sid, '2 3 4', false)
      await members.serve(2, 3, 4)
    }
    members.crash(4)
    await members.serve(2, 3)
    for (const sid of [5, 2, 3, 5]) {
      members.boot(sid, '2 3 5', false)
      await members.serve(sid)
      t.is(members.shown(sid), '2 3 5 @0')
    }
    t.deepEqual(members.failures, [])
  })

test('RECONFIGURATION-55: a server that has missed a reconfig finds it in the history of a static leader', async (t) => {
  const members = await Operated.ready()
  members.crash(1)
  members.boot(1, '1 2 3', false)
  await members.serve(1)
  members.crash(1)
  await members.change(addFour)
  for (const sid of [2, 3, 4]) members.crash(sid)
  for (const sid of [2, 3]) members.boot(sid, '1 2 3 4', false)
  members.boot(1, '1 2 3')
  await members.serve(1, 2, 3)
  t.is(members.sidsOf(1), '1 2 3 4')
  t.deepEqual(members.failures, [])
})

test('RECONFIGURATION-55: an old reconfig from a static leader’s history doesn’t keep a static server from restarting', async (t) => {
  const members = await Operated.ready(1)
  await members.client(1)
  await members.pass(1000)
  members.crash(1)
  await members.change(addFour)
  for (const sid of [2, 3, 4]) members.boot(sid, '1 2 3 4', false)
  await members.serve(2, 3, 4)
  members.crash(4)
  for (const sid of [2, 3]) members.boot(sid, '1 2 3', false)
  for (let starts = 0; starts < 2; starts++) {
    members.boot(1, '1 2 3', false)
    await members.serve(1, 2, 3)
  }
  t.is(members.shown(1), '1 2 3 @0')
})

for (const [advice, listed, key] of [
  ["put these lines into this server's zoo.cfg", '1 2 3 4', false],
  ['set reconfigEnabled=true there', '1 2 3', true],
] as const)
  test(`RECONFIGURATION-46: a static list with other votes establishes no leader; ${advice}`, async (t) => {
    const members = await Operated.ready()
    await members.change(addFour)
    for (const sid of [1, 2, 3, 4]) members.crash(sid)
    replaceFileSync(members.member(1).disk, '/data', 'ensemble.override', '')
    members.boot(1, '1 2 3', false)
    for (const sid of [2, 3]) members.member(sid).start()
    await members.pass(5000)
    t.is(members.server(3).serving, undefined)
    t.true(members.log.join().includes(advice))
    members.boot(1, listed, key)
    await members.serve(1, 2, 3)
    t.deepEqual(members.failures, [])
  })

test('RECONFIGURATION-52: a client’s setData of /zookeeper/config is no reconfig', async (t) => {
  const members = await Operated.ready(1)
  const data = Buffer.from(`${line(1)}\nversion=100000002`)
  t.like(
    await members.ask(await members.client(1), {
      op: 'setData',
      path: '/zookeeper/config',
      data,
      version: -1,
    }),
    { err: 0, zxid: 0x1_0000_0002n },
  )
  await members.pass(1000)
  members.boot(1, '1 2 3', false)
  await members.serve(1)
  t.is(members.sidsOf(1), '1 2 3')
})

test('RECONFIGURATION-55: a joiner doesn’t activate the reconfig of the ensemble from which its leader’s data was copied', (t) => {
  const activeAfter = (logged: string) => {
    const configuration = new Configuration(list('1x 2x 4x'), { isVersioned: true, logger: silent })
    configuration.reconcile(4n, list(logged), configText(list('1x 2x 3x')))
    return configuration.active
  }
  t.deepEqual(activeAfter('1 2 3 @1.5'), list('1x 2x 4x'))
  t.deepEqual(activeAfter('1x 2x 3x @1.5'), list('1x 2x 3x @1.5'))
})

test('RECONFIGURATION-57: when two of three servers have moved, each refusal names the procedure that works', async (t) => {
  const members = await Operated.ready()
  t.is(await members.change({ joiningServers: line(1) }), ErrorCode.Ok)
  for (const sid of [1, 2, 3, 4]) members.crash(sid)
  const lines = [line(1), ...[2, 3].map((sid) => `server.${sid}=server${sid}:4888:4889;2181`)]
  const moved = [1, 2, 3].map((sid) => {
    const { disk } = members.member(sid)
    return Object.assign(members.create(sid, readConfigText(lines.join('\n'), 'moved')), { disk })
  })
  for (const sid of [2, 3])
    await members.network.of(hostOf(sid)).listen({ host: hostOf(sid), port: 3888 }, (link) => {
      link.close()
      return { received() {}, drained() {}, ended() {} }
    })
  for (const member of moved) member.start()
  await members.until('all refuse', () => members.failures.length === 3)
  for (const { message } of members.failures.splice(0)) {
    t.regex(message, /stop all servers/)
    t.regex(message, /ensemble\.override/)
  }
  for (const member of moved) replaceFileSync(member.disk, '/data', 'ensemble.override', '')
  for (const member of moved) member.start()
  await members.serve(1, 2, 3)
  for (const { kept } of moved) t.regex(configText(kept.active), /server2:4888[^]*server3:4888/)
})

test('RECONFIGURATION-57: an elected server that has moved without a reconfig stops, so that the others can lead', async (t) => {
  const members = await Operated.ready()
  t.is(await members.change({ joiningServers: line(1) }), ErrorCode.Ok)
  for (const sid of [1, 2, 3, 4]) members.crash(sid)
  const { disk } = members.member(3)
  const moved = members.create(
    3,
    readConfigText([line(1), line(2), 'server.3=server3:4888:4889;2181'].join('\n'), 'moved'),
  )
  moved.disk = disk
  for (const sid of [2, 3]) members.member(sid).start()
  await members.network.of(hostOf(3)).listen({ host: hostOf(3), port: 2888 }, (link) => {
    link.close()
    return { received() {}, drained() {}, ended() {} }
  })
  await members.until('it stops', () => !moved.isUp)
  t.regex(
    members.failures.pop()!.message,
    /still has its old address; start it when the others have a leader/,
  )
  members.member(1).start()
  await members.serve(1, 2)
  moved.start()
  await members.serve(3)
  t.deepEqual(members.failures, [])
})

test('RECONFIGURATION-57: a wildcard doesn’t let a copy listen on a machine that the ensemble has left', (t) => {
  const listensEverywhere = (stored: string) => {
    const dataDir = temporaryFolder(t)
    const history = { earlier: [list('1 2')], overridden: 0n, wasEnabled: true }
    writeFileSync(
      join(dataDir, 'ensemble.active'),
      formatListFile({ owner: '', list: list(stored), history }),
    )
    const files = listsOnDisk(1n, list('1w 2'), undefined, { dataDir, reconfigEnabled: true }, silent)
    const configuration = new Configuration(list('1w 2'), { isVersioned: true, logger: silent, files })
    configuration.open({ logged: undefined, acceptedEpoch: 1 })
    return configuration.listensEverywhere(1n)
  }
  t.true(listensEverywhere('1 2 3 @1.5'))
  t.false(listensEverywhere('1x 2x @1.5'))
})

test('RECONFIGURATION-57: a start keeps the zoo.cfg of a server that has moved', (t) => {
  const keepsSettings = (listed: string) => {
    const dataDir = temporaryFolder(t)
    const [file, settings] = [join(dataDir, 'zoo.cfg'), configText(list(listed))]
    writeFileSync(file, settings)
    writeFileSync(join(dataDir, 'ensemble.active'), formatListFile({ owner: '', list: list('1 2 3 @1.5') }))
    const files = listsOnDisk(1n, list(listed), file, { dataDir, reconfigEnabled: true }, silent)
    files.open({ logged: undefined, acceptedEpoch: 1 })
    return readFileSync(file, 'utf8') === settings
  }
  t.deepEqual(['1x 2 3', '1w 2 3', '1 2 3'].map(keepsSettings), [true, false, false])
})
