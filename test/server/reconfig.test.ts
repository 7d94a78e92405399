/** What a leader answers to `reconfig`, and the transaction that it proposes. */
// runner: computes
import test from 'ava'
import { createHash } from 'node:crypto'
import { ErrorCode, EventType, OpCode, Xid } from '../../spec/vocabulary/index.js'
import { readConfigText } from '../../src/server/config/dynamic-config.js'
import { type EnsembleConfig, verifierOf } from '../../src/server/config/ensemble-config.js'
import { LocalReplication } from '../../src/server/replication/local-replication.js'
import type { Reconfiguration } from '../../src/server/replication/reconfiguration.js'
import { JuteReader, readReplyHeader, readResult, readWatcherEvent } from '../../src/core/wire/index.js'
import { Bench } from '../support/bench.js'
import {
  type ReconfigCase,
  type Places,
  reconfigOf,
  requests,
  requestsToOne,
} from '../support/reconfig-requests.js'

const places: Places = {
  at: (sid, host = '127.0.0.1') => `${host}:${2880 + sid}:${3880 + sid}`,
  outside: '192.0.2.9',
}
const textOf = (version: bigint, ...sids: readonly number[]): string =>
  [
    ...sids.map((sid) => `server.${sid}=${places.at(sid)}:participant`),
    `version=${version.toString(16)}`,
  ].join('\n')
const path = '/zookeeper/config'
const superDigest = `super:${createHash('sha1').update('super:test').digest('base64')}`

/** A leader that is in sync with all servers of its configuration, and a client. */
class LeaderFixture {
  isPending = false
  readonly proposed: EnsembleConfig[] = []
  readonly bench: Bench

  constructor(sids: readonly number[], standaloneEnabled = true, groups = '') {
    const isPending = (): boolean => this.isPending
    const leader: Reconfiguration = {
      active: readConfigText(groups + textOf(0x1_0000_0000n, ...sids), 'the text'),
      get isPending() {
        return isPending()
      },
      standaloneEnabled,
      isQuorumSynced: (next) => verifierOf(next).isQuorum(new Set(sids.map(BigInt))),
      propose: (next) => {
        this.proposed.push(next)
        return ErrorCode.Ok
      },
    }
    this.bench = new Bench(
      { reconfigEnabled: true, superDigest },
      (journal, parts) => new LocalReplication(journal, { ...parts, reconfiguration: leader }),
    )
    this.bench.connect(1)
  }

  becomeSuper(): void {
    this.bench.send(1, Xid.auth, {
      op: 'auth',
      authType: 0,
      scheme: 'digest',
      auth: Buffer.from('super:test'),
    })
  }
}

/** The reply to a `reconfig`, read from behind its header if it succeeded. */
function reply(bench: Bench, asked: Parameters<typeof reconfigOf>[0]) {
  bench.sent.delete(1)
  bench.send(1, 7, reconfigOf(asked))
  bench.durable()
  const reader = new JuteReader(bench.frames(1).find((frame) => frame.readInt32BE(0) === 7)!)
  const { err, zxid } = readReplyHeader(reader)
  return err === ErrorCode.Ok ? { err, zxid, result: readResult('reconfig', reader) } : { err, zxid }
}

function answers(fixture: LeaderFixture, all: readonly ReconfigCase[]) {
  const names = new Map(Object.entries(ErrorCode).map(([name, code]) => [code as number, name]))
  return all.map(({ title, ask }) => [title, names.get(reply(fixture.bench, ask(places)).err)])
}

test('RECONFIGURATION-10, RECONFIGURATION-11, RECONFIGURATION-12, RECONFIGURATION-13, RECONFIGURATION-14, RECONFIGURATION-15: good and bad requests', (t) => {
  const expected = (all: readonly ReconfigCase[]) =>
    all.map(({ title, apache, ours = apache }) => [title, ours])
  const two = new LeaderFixture([1, 2])
  t.deepEqual(answers(two, requests), expected(requests))
  t.deepEqual(answers(new LeaderFixture([1], false), requestsToOne), expected(requestsToOne))
  t.deepEqual(two.proposed, [])
})

test('RECONFIGURATION-14: if there are groups, only a whole list changes the members', (t) => {
  const { bench } = new LeaderFixture([1, 2], true, 'group.1=1:2\n')
  t.is(reply(bench, { leavingServers: '7' }).err, ErrorCode.BadArguments)
  const newMembers = textOf(0n, 1, 2)
  t.is(reply(bench, { newMembers }).err, ErrorCode.NoAuth)
})

test('RECONFIGURATION-11: nothing else is looked at while a change is pending, and a moved session comes first', (t) => {
  const fixture = new LeaderFixture([1, 2])
  fixture.isPending = true
  t.is(reply(fixture.bench, { curConfigId: 5n }).err, ErrorCode.ReconfigInProgress)
  fixture.bench.core.context.parts.sessions.claim(fixture.bench.sessionOf(1), 2n)
  fixture.bench.send(1, 8, reconfigOf({}))
  t.deepEqual(fixture.bench.logged.at(-1)!.txn, { op: 'error', err: ErrorCode.SessionMoved })
})

test('RECONFIGURATION-20, RECONFIGURATION-60, RECONFIGURATION-61, RECONFIGURATION-62, RECONFIGURATION-63: a change is proposed with its zxid as version, and clients see it', (t) => {
  const fixture = new LeaderFixture([1, 2])
  const { bench } = fixture
  const refused = reply(bench, {})
  t.is(refused.err, ErrorCode.NoAuth)
  fixture.becomeSuper()
  bench.connect(2)
  bench.send(2, 1, { op: 'addWatch', path, mode: 0 })
  bench.sent.delete(2)
  const joiningServers = `server.3=${places.at(3)}:participant;5003`
  const { zxid, result } = reply(bench, { joiningServers })

  const [next] = fixture.proposed
  t.is(fixture.proposed.length, 1)
  t.is(next!.version, zxid)
  t.deepEqual([...next!.members.keys()], [1n, 2n, 3n])
  const text = textOf(zxid, 1, 2, 3).replace('\nversion', ';0.0.0.0:5003\nversion')
  const { header, txn } = bench.logged.at(-1)!
  t.is(header.type, OpCode.reconfig)
  t.deepEqual(txn, { op: 'setData', path, data: Buffer.from(text), version: -1 })
  t.true(result?.op === 'getData')
  if (result?.op !== 'getData') return
  t.is(Buffer.from(result.data!).toString(), text)
  t.like(result.stat, { mzxid: zxid, version: -1, aversion: -1, dataLength: text.length })

  bench.send(2, 2, { op: 'getData', path, watch: false })
  const [event, read, ...others] = bench.frames(2).map((frame) => new JuteReader(frame))
  t.is(others.length, 0)
  t.is(readReplyHeader(event!).xid, Xid.notification)
  t.like(readWatcherEvent(event!), { type: EventType.NodeDataChanged, path })
  readReplyHeader(read!)
  t.deepEqual(readResult('getData', read!), result)
})

test('RECONFIGURATION-64: a client that comes back is notified of a configuration that no transaction has set', (t) => {
  const bench = new Bench()
  const watches = {
    op: 'setWatches',
    relativeZxid: 5n,
    dataWatches: [path],
    existWatches: [],
    childWatches: [],
  } as const
  const notifications = (id: number) => bench.xids(id).filter((xid) => xid === Xid.notification)
  const text = Buffer.from(textOf(5n, 1, 2))
  bench.core.state.tree.setConfig(text, 5n, 1000)
  bench.connect(1)
  bench.send(1, 1, watches)
  t.is(notifications(1).length, 0)
  bench.core.state.tree.setConfig(text, 6n, 1000)
  bench.connect(2)
  bench.send(2, 1, watches)
  t.is(notifications(2).length, 1)
})

test('WIRE-56: a standalone server refuses with a zxid, after it has checked the session', (t) => {
  const bench = new Bench({ reconfigEnabled: true })
  bench.connect(1)
  const before = bench.logged.at(-1)!.header.zxid
  t.deepEqual(reply(bench, {}), { err: ErrorCode.Unimplemented, zxid: before + 1n })
})
