/** Following the advice loses no write. */
import { execFileSync } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import type { Report } from '../../src/postmortem/report.js'
import { temporaryFolder } from '../support/folders.js'
import { type Made, makeFolders, writes } from './made-files.js'
import { reportOf } from './run-postmortem.js'

function emptiesNothing(t: ExecutionContext, { advice }: Report): void {
  t.regex(advice[0]!.text, /^Don't start or restart any server yet.* Save every dataDir and dataLogDir/)
  const all = advice.flatMap(({ text, commands }) => [text, ...commands]).join('\n')
  t.notRegex(all, /\bmv |move |^(then )?start /im)
  t.regex(all, /empty no/i)
}

const agreed = [...writes(1, 1, 4), ...writes(2, 1, 3)]
const odd: Readonly<Record<string, Made>> = {
  'its snapshot has writes that the next epoch lacks': { snapshot: writes(1, 1, 6), log: writes(2, 1, 3) },
  'its log has writes that the next epoch lacks': { log: [...writes(1, 1, 6), ...writes(2, 1, 3)] },
  'its log has a hole, and the newest writes': { log: [...agreed.toSpliced(1, 1), ...writes(2, 4, 5)] },
}
for (const [what, server] of Object.entries(odd))
  test.serial(`a server isn't emptied if ${what}`, async (t) => {
    const report = await reportOf(makeFolders(temporaryFolder(t), { log: agreed }, { log: agreed }, server))
    emptiesNothing(t, report)
    t.regex(report.advice.map(({ text }) => text).join(), /server 3 has writes up to 0x/)
  })

test.serial('the first command saves the files of every server', async (t) => {
  const servers = [{ log: agreed }, { log: agreed }, { log: agreed.toSpliced(1, 1) }]
  const { advice } = await reportOf(makeFolders(join(temporaryFolder(t), "an operator's copy"), ...servers))
  const cwd = temporaryFolder(t)
  execFileSync('sh', ['-c', advice[0]!.commands[0]!], { cwd, stdio: 'ignore' })
  const saved = execFileSync('tar', ['-tf', readdirSync(cwd)[0]!], { cwd, encoding: 'utf8' })
  for (const sid of [1, 2, 3]) t.true(saved.includes(`zk${sid}/data/version-2/log.100000001`), saved)
})
