/** Other users of the machine can't read the files that contain znodes. */
// runner: large
import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { openTrace } from '../../src/server/io/trace-file.js'
import { runCli } from '../support/cli.js'
import { fill } from '../support/data-directory.js'
import { temporaryFolder } from '../support/folders.js'
import { onPosix } from '../support/skips.js'

onPosix(test)('logs, snapshots, traces, backups and recovered data give other users no access', async (t) => {
  const cwd = temporaryFolder(t)
  await fill(join(cwd, 'data'), [Array.from({ length: 12 }, (_, at) => `n${at}`)], { snapCount: 10 })
  openTrace(join(cwd, 'trace.ndjson')).close()
  for (const command of [
    'backup data --out whole.bak',
    'backup data --before 0x3 --out earlier.bak',
    'log recover data/version-2/log.1 --out log.recovered',
    'postmortem data --recover saved',
    'restore whole.bak restored --new',
  ])
    t.is(runCli(command.split(' '), { cwd }).status, 0, command)
  const files = readdirSync(cwd, { recursive: true, encoding: 'utf8' }).filter((path) =>
    statSync(join(cwd, path)).isFile(),
  )
  t.true(files.length > 10)
  t.deepEqual(
    files.filter((path) => (statSync(join(cwd, path)).mode & 0o007) !== 0),
    [],
  )
})
