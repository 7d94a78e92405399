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
