/** The suite's own connection may be at a server that lags behind that of a case's client. */
import test from 'ava'
import { ErrorCode, type Request } from '../../../spec/vocabulary/index.js'
import type { Client } from '../../../src/client/recording-client.js'
import { SuiteRoot } from '../../../src/conform/suite/suite-root.js'

test('SERVICE-25: a znode that has not reached a server yet does not count as deleted', async (t) => {
  const stat = { version: 0 }
  let hasSynced = false
  const request = async ({ op }: Request) => {
    hasSynced ||= op === 'sync'
    return hasSynced ? { err: ErrorCode.Ok, result: { op, stat } } : { err: ErrorCode.NoNode }
  }
  const lagging = { events: [], request } as unknown as Client
  t.like(await new SuiteRoot([lagging, lagging], '/root', 60_000).statOf('/root/new'), stat)
})

/** Reads a subtree from a server that answers `sync` at once, and applies one write for each ping, up to `lastZxid`. */
function readAfterWrite3(lastZxid: bigint, replyTimeout: number) {
  let zxid = 0n
  const request = async ({ op }: Request) => {
    if (op === 'ping' && zxid < lastZxid) zxid++
    return { err: ErrorCode.Ok, zxid, result: { op, data: null, stat: { mzxid: zxid }, children: [] } }
  }
  const lagging = { events: [], request } as unknown as Client
  return new SuiteRoot([lagging, lagging], '/root', replyTimeout).readSubtree('/root', 3n)
}

test('BROADCAST-74: trees are compared after the last write, even if sync is answered early', async (t) => {
  t.is((await readAfterWrite3(3n, 60_000)).get('/root')!.stat.mzxid, 3n)
})

test('BROADCAST-74: a server that never applies the last write shows its older tree', async (t) => {
  t.is((await readAfterWrite3(1n, 50)).get('/root')!.stat.mzxid, 1n)
})
