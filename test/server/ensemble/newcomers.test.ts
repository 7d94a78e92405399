/** Servers that join an ensemble for the first time, on real files: what they refuse, and what their logs advise. */
// runner: large
import { renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { fill } from '../../support/data-directory.js'
import { logMessagesTo } from '../../support/loggers.js'
import { Members } from '../../support/members.js'
import { until } from '../../support/until.js'

async function threeMembers(t: ExecutionContext) {
  const warnings: string[] = []
  const logger = logMessagesTo(warnings, 'warn')
  const members = await Members.make(t, 3, { logger })
  const serve = (...sids: number[]) => members.untilServing(...sids)
  const warns = (pattern: RegExp) =>
    until(String(pattern), () => warnings.some((message) => pattern.test(message)))
  return { members, serve, warns }
}

test('HISTORY-22, HISTORY-24: a standalone server refuses the leader of two empty ones, and the advice of its log keeps its data', async (t) => {
  const { members, serve, warns } = await threeMembers(t)
  await fill(members.dataDir(1), [['kept']])
  for (const sid of [2, 3]) await members.start(sid)
  await serve(2, 3)
  await members.start(1)
  await warns(/lacks the change 0x2, .*of another history.*move their version-2/)
  t.is(members.server(1).core, undefined)
  for (const sid of [2, 3]) await members.stop(sid)
  for (const sid of [2, 3])
    renameSync(join(members.dataDir(sid), 'version-2'), join(members.dataDir(sid), 'away'))
  await members.start(2)
  await serve(1, 2)
  await members.start(3)
  await serve(3)
  for (const { tree } of members.servers.values()) t.truthy(tree.get('/kept'))
})

test('ELECTION-22: a new server completes an existing quorum only with the file that its log names', async (t) => {
  const { members, serve, warns } = await threeMembers(t)
  for (const sid of [1, 2]) await members.start(sid)
  await serve(1, 2)
  for (const sid of [1, 2]) await members.stop(sid)
  for (const sid of [1, 3]) await members.start(sid)
  await warns(/this server is empty.*touch .*initialize/)
  await warns(/server 3 is empty and doesn't vote/)
  await members.stop(3)
  writeFileSync(join(members.dataDir(3), 'initialize'), '')
  await members.start(3)
  await t.notThrowsAsync(serve(1, 3))
})

test('RECONFIGURATION-52: the data of a member with a static list runs standalone only with an override', async (t) => {
  const { members, serve } = await threeMembers(t)
  for (const sid of [1, 2]) await members.start(sid)
  await serve(1, 2)
  for (const sid of [1, 2]) await members.stop(sid)
  const dataDir = members.dataDir(1)
  await t.throwsAsync(startServer({ dataDir }), {
    message: /has the data of an ensemble's member.*ensemble\.override/,
  })
  writeFileSync(join(dataDir, 'ensemble.override'), '')
  await (await startServer({ dataDir })).stop()
})
