/** The benchmark of faults. A busy machine only adds time, so the assertions are lower bounds. */
// runner: alone
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import test from 'ava'
import { canSlowDisks, SlowDisk } from '../../../tools/bench/disks/slow-disk.js'
import { benchFaults, faultTable } from '../../../tools/bench/faults/bench-faults.js'
import { temporaryFolder } from '../../support/folders.js'
import { ifInstalled } from '../../support/skips.js'

const withGcc = ifInstalled(canSlowDisks(), 'gcc', test)

withGcc('a killed leader costs its followers’ clients a gap, and no session', async (t) => {
  const plan = { contenders: ['zoospec'] as const, jobs: 1, progress: () => {} }
  const [row] = await benchFaults(plan, (name) => name === 'killed leader')
  t.like(row!.zoospec, { hasRecovered: true, lostSessions: 0 })
  t.true(row!.zoospec!.gapMs >= 200)
})

withGcc('the slow disk delays writes to a transaction log', (t) => {
  const folder = temporaryFolder(t)
  const disk = new SlowDisk(folder)
  disk.setWriteMs(300)
  const program =
    "const began = Date.now(); fs.writeFileSync(process.argv[1], 'x'); String(Date.now() - began)"
  const ms = execFileSync(process.execPath, ['-p', program, join(folder, 'log.1')], { env: disk.variables })
  t.true(Number(ms) >= 299)
})

test('a fault’s target allows one tick more than Apache’s gap, and no further loss', (t) => {
  const apache = { gapMs: 1000, hasRecovered: true, lostSessions: 0 }
  const rows = [{ gapMs: 3000 }, { gapMs: 3001 }, { lostSessions: 1 }, { hasRecovered: false }].map(
    (change) => ({
      name: 'fault',
      limits: [2000, 10, 5] as const,
      apache,
      zoospec: { ...apache, ...change },
    }),
  )
  t.is(
    faultTable(rows)
      .match(/(met|MISSED)$/gm)!
      .join(),
    'met,MISSED,MISSED,MISSED',
  )
})
