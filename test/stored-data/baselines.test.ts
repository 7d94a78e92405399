/** Earlier reports still serve as baselines, also those without codes. Each was printed by its release, for the cases and the mistake of this test. */
// runner: large
import test, { type ExecutionContext } from 'ava'
import { ErrorCode } from '../../spec/vocabulary/index.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { startAlteringProxy } from '../conform/suite/altering-proxy.js'
import { runConform } from '../conform/suite/run-conform.js'
import { temporaryFile } from '../support/folders.js'

/** Tests a server that returns another error for BadVersion. */
async function conformWith(t: ExecutionContext, err: ErrorCode, ...flags: readonly string[]) {
  const server = await startServer({ config: { release: '3.8', maxClientCnxns: 0 } })
  const proxy = await startAlteringProxy(server.port, (reply) => {
    if (reply.readInt32BE(12) === ErrorCode.BadVersion) reply.writeInt32BE(err, 12)
  })
  t.teardown(() => {
    proxy.close()
    return server.stop()
  })
  return runConform(`${proxy.port}`, '--only', 'a deletion with a wrong version fails', ...flags)
}

async function acceptsOnlyItsOwn(t: ExecutionContext, baseline: string): Promise<void> {
  const same = await conformWith(t, ErrorCode.NotEmpty, '--baseline', baseline)
  t.is(same.code, 0, same.text)
  const other = await conformWith(t, ErrorCode.NoNode, '--baseline', baseline)
  t.is(other.code, 1)
  t.regex(other.text, /failed in another way in the baseline/)
}

for (const release of ['fecbd58d', 'e7f3c532', '557b43db', 'df7baa61', '94b87f46', '45775178'])
  test(`a report of ${release} accepts its own failure, and no other`, (t) =>
    acceptsOnlyItsOwn(t, `test/stored-data/files/${release}/baseline.json`))

test('a report with codes does so in any wording', async (t) => {
  const { text } = await conformWith(t, ErrorCode.NotEmpty, '--json')
  t.regex(text, /"code": "wrong-error delete NotEmpty BadVersion"/)
  const reworded = text.replaceAll(/"(why|cause)": "/g, '$&in other words, ')
  await acceptsOnlyItsOwn(t, temporaryFile(t, 'baseline.json', reworded))
})
