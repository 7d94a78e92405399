/** The suite's own connections may be at members that lag. */
import test from 'ava'
import { defaultSettings } from '../../../spec/tree/default-settings.js'
import { ErrorCode, type Request } from '../../../spec/vocabulary/index.js'
import type { Client } from '../../../src/client/recording-client.js'
import { SuiteRoot } from '../../../src/conform/suite/suite-root.js'
import type { Target } from '../../../src/conform/suite/target/target.js'

/** Creates a case's znode, which the second member shows at its nth read. No reply has a zxid or a Stat. */
async function countReads(nth: number, replyTimeout: number): Promise<number> {
  let reads = 0
  const request = async ({ op }: Request) => ({
    zxid: 0n,
    err: op === 'exists' && ++reads < nth ? ErrorCode.NoNode : ErrorCode.Ok,
  })
  const client = { events: [], request } as unknown as Client
  const target = { settings: defaultSettings } as Target
  await new SuiteRoot([client, client], '/root', replyTimeout).createCaseRoot(target, false)
  return reads
}

test('a case starts when each member shows its znode', async (t) => {
  t.is(await countReads(3, 60_000), 3)
})

test('no case starts if a member never shows its znode', async (t) => {
  await t.throwsAsync(countReads(Infinity, 10), { message: /behind the others/ })
})
