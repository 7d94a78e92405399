/** Apache's reactions to the requests and transactions of a later version, which are the defaults of the model `replicas`. */
// runner: alone
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { apacheReactions } from '../../spec/files/replicas/release.js'
import { ErrorCode, OpCode } from '../../spec/vocabulary/index.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { PacketType } from '../../src/core/wire/peer/quorum-packet.js'
import { adler32 } from '../../src/server/storage/adler32.js'
import { temporaryFolder } from '../support/folders.js'
import { recordStarts } from '../support/log-files.js'
import { create, exists } from '../support/requests.js'
import { ifInstalled } from '../support/skips.js'
import { until } from '../support/until.js'
import { ApacheRefuses, isApacheInstalled, startApache } from './apache.js'
import { ask, buffer, headerOf, hello, int, talk } from './bytes.js'
import { ChangingEnsemble } from './changing-ensemble.js'

const withApache = ifInstalled(isApacheInstalled, 'zookeeper', test.serial)
const [unknownType, marked] = [900, '/marked']

/** Gives the creation of `marked` another type. In a request and in a transaction, the type precedes the path. */
function retype(bytes: Buffer, type = unknownType): boolean {
  const at = bytes.indexOf(Buffer.concat([int(OpCode.create), buffer(Buffer.from(marked))]))
  if (at >= 0) bytes.writeInt32BE(type, at)
  return at >= 0
}

/** Server 3 leads. The packets of one type between it and server 1 are retyped. */
async function startRetyping(t: ExecutionContext, type: number) {
  t.timeout(180_000)
  const ensemble = await ChangingEnsemble.dividedAt(['apache', 'apache', 'apache'], [1])
  t.teardown(() => ensemble.stop())
  let retyped = 0
  ensemble.network!.edit = ({ what, bytes }) => void (what.type === type && retype(bytes) && retyped++)
  for (const sid of [3, 2]) ensemble.start(sid, [1, 2, 3])
  t.is(await ensemble.untilServing(2, 3), 3)
  ensemble.start(1, [1, 2, 3])
  await ensemble.untilServing(1, 2, 3)
  async function connect(sid: number) {
    const client = await connectClient({ port: ensemble.clientPort(sid) })
    t.teardown(() => client.destroy())
    return client
  }
  return { ensemble, connect, retyped: () => retyped }
}

withApache('WIRE-41: Apache refuses an unknown request of its client', async (t) => {
  const server = await startApache()
  t.teardown(server.stop)
  const { frames } = await talk(server.port, [hello(), ask(1, unknownType)], 2)
  t.is(headerOf(frames[1]!).err, ErrorCode.Unimplemented)
  t.is(apacheReactions.request, 'refuse')
})

withApache("Apache's leader never answers an unknown request of a follower", async (t) => {
  const { connect, retyped } = await startRetyping(t, PacketType.REQUEST)
  const [client, reader, writer] = [await connect(1), await connect(1), await connect(3)]
  const reply = client.request(create(marked)).catch(() => 'closed')
  await until('the request is forwarded', () => retyped() === 1)
  // A follower gets its leader's packets in order, so an answer would precede this later write.
  await writer.request(create('/later'))
  await until(
    'the later write arrives',
    async () => (await reader.request(exists('/later'))).err === ErrorCode.Ok,
  )
  t.is((await reader.request(exists(marked))).err, ErrorCode.NoNode)
  t.is(await Promise.race([reply, Promise.resolve('ignore')]), apacheReactions.forwarded)
})

withApache(
  "Apache's follower leaves at an unknown transaction, and again at each synchronization",
  async (t) => {
    const { ensemble, connect, retyped } = await startRetyping(t, PacketType.PROPOSAL)
    t.is((await (await connect(3)).request(create(marked))).err, ErrorCode.Ok)
    await until('the leader has sent it three times', () => retyped() >= 3)
    t.is(await ensemble.mode(1), undefined)
    t.is(apacheReactions.transaction, 'fail')
  },
)

withApache("Apache's server doesn't start with an unknown transaction in its log", async (t) => {
  t.timeout(120_000)
  const dataDir = temporaryFolder(t)
  const first = await startApache(dataDir, ['preAllocSize=64'])
  const client = await connectClient({ port: first.port })
  await client.request(create(marked))
  await client.close()
  await first.stop()

  const file = join(dataDir, 'version-2', 'log.1')
  const log = readFileSync(file)
  const [, start, end] = recordStarts(log) as [number, number, number]
  function startWith(type: number) {
    const bytes = Buffer.from(log)
    t.true(retype(bytes, type))
    bytes.writeUInt32BE(adler32(bytes, start + 12, end - 1), start + 4)
    writeFileSync(file, bytes)
    return startApache(dataDir)
  }
  await t.throwsAsync(startWith(unknownType), { instanceOf: ApacheRefuses })
  // With a known type, the same edit leaves a valid log.
  await (await startWith(OpCode.create2)).stop()
})
