/** In ensembles: a session moves to another server before its unanswered write is committed (SERVICE-55, CLIENT-37). */
// runner: alone
import { setTimeout as sleep } from 'node:timers/promises'
import test from 'ava'
import { ErrorCode, openAcl } from '../../spec/vocabulary/index.js'
import type { Client } from '../../src/client/recording-client.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { execCommand } from '../../src/base/io/server-process.js'
import { cliPath } from '../support/cli.js'
import { apacheCommand, isApacheInstalled } from './apache.js'
import { HeldWrites } from './held-writes.js'
import { ifInstalled } from '../support/skips.js'

const zoospecCommand = execCommand(process.execPath, cliPath, 'serve', '{config}')
const timeOut = 20_000
/** The lost request's. */
const lostXid = 77
/** Milliseconds in which a server answers what needs no other server's ACK. */
const moment = 1000

const create = (client: Client, path: string, xid?: number) =>
  client.request({ op: 'create', path, data: Buffer.alloc(0), acl: openAcl, flags: 0 }, xid)

async function childrenOf(client: Client, path: string): Promise<readonly string[]> {
  const { result } = await client.request({ op: 'getChildren', path, watch: false })
  return result?.op === 'getChildren' ? result.children : []
}

/** Loses the answer to `create FOLDER/own` through the first follower, and continues the session on another server. */
async function move(writes: HeldWrites, to: number, folder: string): Promise<Client> {
  const lost = await connectClient({ port: writes.port(writes.first), timeOut })
  await create(lost, folder)
  writes.hold(folder)
  create(lost, `${folder}/own`, lostXid).catch(() => {}) // its connection ends first
  await writes.untilHeld()
  lost.destroy()
  const { sessionId, passwd } = lost
  return connectClient({ port: writes.port(to), timeOut, sessionId, passwd })
}

/** What a session reads on another server while its write is uncommitted, and what it reads there after a `sync`. */
async function readsAfterMove(writes: HeldWrites, to: number) {
  const folder = `/on-${to}`
  const moved = await move(writes, to, folder)
  const early = await Promise.race([childrenOf(moved, folder), sleep(moment, 'not answered')])
  void moved.request({ op: 'sync', path: folder })
  const synced = childrenOf(moved, folder)
  await sleep(moment)
  writes.release()
  const reads = { early, synced: await synced }
  await moved.close()
  return reads
}

/** The error of a `delete` that must fail. By default it has the xid of the write that was lost. */
async function errorAfterMove(writes: HeldWrites, xid = lostXid): Promise<number> {
  const folder = `/xid-${xid}`
  const moved = await move(writes, writes.second, folder)
  const reply = moved.request({ op: 'delete', path: `${folder}/missing`, version: -1 }, xid)
  await sleep(moment)
  writes.release()
  const { err } = await reply
  await moved.close()
  return err
}

async function withWrites(command: string, run: (writes: HeldWrites) => Promise<void>): Promise<void> {
  const writes = await HeldWrites.start(command)
  try {
    await run(writes)
  } finally {
    await writes.stop()
  }
}

const ifApache = ifInstalled(isApacheInstalled, 'zookeeper', test.serial)

ifApache('SERVICE-55, CLIENT-36: Apache’s followers show an unanswered write only after a sync', (t) =>
  withWrites(apacheCommand(), async (writes) => {
    t.deepEqual(await readsAfterMove(writes, writes.second), { early: [], synced: ['own'] })
    t.deepEqual(await readsAfterMove(writes, writes.leader), { early: 'not answered', synced: ['own'] })
    // CLIENT-37: the answer is that of the lost `create`.
    t.is(await errorAfterMove(writes), ErrorCode.Ok)
    // Advice: Use a client that continues its xids on the next connection (CLIENT-37). kazoo 2.11 doesn't.
    t.is(await errorAfterMove(writes, lostXid + 1), ErrorCode.NoNode)
  }),
)

ifApache('SERVICE-55: an Apache leader that forwards less answers a sync too early', (t) => {
  const option = '-Dzookeeper.forward_learner_requests_to_commit_processor_disabled=true'
  return withWrites(apacheCommand(option), async (writes) => {
    t.deepEqual(await readsAfterMove(writes, writes.leader), { early: [], synced: [] })
  })
})

test.serial('SERVICE-55: zoospec’s servers answer a sync after the session’s unanswered writes', (t) =>
  withWrites(zoospecCommand, async (writes) => {
    for (const to of [writes.second, writes.leader])
      t.deepEqual((await readsAfterMove(writes, to)).synced, ['own'])
  }),
)

test.serial('WIRE-32, ANSWERS-15: a write gets its own answer, even if its xid is that of a lost one', (t) =>
  withWrites(zoospecCommand, async (writes) => {
    t.is(await errorAfterMove(writes), ErrorCode.NoNode)
  }),
)

ifApache('ANSWERS-15: so it does at zoospec’s follower of Apache’s leader', (t) =>
  withWrites(`if [ {sid} = 3 ]; then ${apacheCommand()}; else ${zoospecCommand}; fi`, async (writes) => {
    t.is(writes.leader, 3)
    t.is(await errorAfterMove(writes), ErrorCode.NoNode)
  }),
)
