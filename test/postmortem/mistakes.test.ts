/** `postmortem` names operators' mistakes. `mistakes/` has the folders that Apache 3.8.0 left after each. */
// runner: large
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { temporaryFolder } from '../support/folders.js'
import { reportOf, run } from './run-postmortem.js'

const archiveOf = (name: string): string => `test/postmortem/mistakes/${name}.tar.xz`

/** The first sentence, and a step of the advice. */
const mistakes = {
  'accepted-epoch-high': [
    /server 1 can't join the leader of epoch 4: its acceptedEpoch is 9/,
    /Move the data of server 1 away/,
  ],
  'all-logs-deleted-running': [/^log\.100000001 is missing.*deleted/, /in memory only/],
  'datalogdir-changed-both': [
    /49 znodes: lost.*Cause: dataLogDir was changed.*datalog/,
    /Keep the saved snapshot\.100000087/,
  ],
  'duplicate-myid': [/zk2 and zk3 have the same myid 2/, /No \w+ has the id 3/],
  'empty-log': [/server 1 can't start: log\.3000000cc is empty/, /^rm \S+log\.3000000cc'?$/m],
  'epoch-file-empty': [
    /server 1 can't start: its file currentEpoch has no number/,
    /^echo 3 > \S+currentEpoch'?$/m,
  ],
  'foreign-folder-won': [/^\/app, 61 znodes: lost.*0x200000027.*another ensemble/, /Stop all purging/],
  'log-deleted-on-all': [
    /^\/cfg, 6 znodes: missing on servers 1 and 2.*log\.200000001 was deleted/,
    /Start server 3, which has the right data/,
  ],
  'old-logs-deleted': [
    /^\/cfg, 6 znodes: missing on servers 1 and 2/,
    /Start server 3, which has the right data/,
  ],
  'split-member-lists': [/^\/left, 6 znodes: lost.*different lists of members/, /one list of members/],
  'standalone-written': [/^\/solo, 6 znodes: lost.*server 1 ran standalone/, /Keep server 1 away/],
  'two-wiped-overtaken': [/^\/orders, 201 znodes: lost.*servers 2 and 3 were emptied/, /Keep server 1 away/],
  'vm-rollback': [/^\/paid, 101 znodes: lost.*Possible causes: .*rolled back/, /Keep server 1 away/],
  'hole-and-only-copy': [/^\/orders, 93 znodes: missing on server 3/, /^cp DIR\/snapshot\.300000013 /m],
  'maxbuffer-all': [/^servers 1, 2 and 3 can't serve.*jute\.maxbuffer/, /-Djute\.maxbuffer=6000176/],
  'newest-log-removed': [/^writes are lost: servers 2 and 3 wrote log\.300000001/, /in backups/],
  'restore-kept-datalog': [
    /^\/orders, 255 to 421 znodes: missing.*Cause: servers 1, 2 and 3 started from an old snapshot/,
    /Keep the saved snapshot/,
  ],
  'scale-3-1-3': [/\/solo, 13 znodes: only on server 1.*Cause: server 1 formed a quorum alone/, /Empty no/],
  'snapshot0-trick': [/644 znodes in all.*Cause: server 3 started from an old snapshot/, /^Stop server 3\./m],
} as const

for (const [name, [sentence, step]] of Object.entries(mistakes))
  test.serial(`${name} is a fault, with its cause and its repair`, async (t) => {
    const report = await reportOf(archiveOf(name))
    t.regex(report.sentence, sentence)
    t.is(report.verdict, 'fault')
    t.regex(report.advice[0]!.text, /^Don't start or restart any server yet/)
    t.regex(report.advice.flatMap(({ text, commands }) => [text, ...commands]).join('\n'), step)
  })

test.serial('without reconfig, zoo.cfg says who the members are', async (t) => {
  t.like(await reportOf(archiveOf('shrunk-to-three')), { verdict: 'clean', absent: [] })
})

const healthy = ['h-busy-15s', 'h-quiet-probes', 'rot-repaired']

for (const name of healthy)
  test.serial(`${name} raises no alarm`, async (t) => {
    const { code, text } = await run(archiveOf(name))
    t.is(code, 0)
    t.notRegex(text, /lost|stop|fault/i)
  })

test.serial('forceSync=no is a candidate for writes that a quorum may have lost', async (t) => {
  const { sentence } = await reportOf(archiveOf('forcesync-power'))
  t.regex(sentence, /^\/paid, 15 znodes: perhaps lost.*Possible causes: .*forceSync=no/)
})

/** A znode that only one side has, and the folder of its tree below that of `--recover`. */
const sides = [
  ['foreign-folder-won', '/app', 'overwritten-1'],
  ['forcesync-power', '/paid', 'server-1'],
  ['two-wiped-overtaken', '/orders/n0', 'server-1'],
  ['vm-rollback', '/paid', 'server-1'],
] as const

for (const [name, path, folder] of sides)
  test.serial(
    `${name}: the advice empties no server, and --recover saves the tree with ${path}`,
    async (t) => {
      const saved = temporaryFolder(t)
      const { text } = await run(archiveOf(name), '--recover', saved)
      t.notRegex(text, /\bmv /)
      t.regex(text, /^The trees\n.*znodes.*last write.*\n.*znodes.*last write/m)
      const snapshots = readdirSync(join(saved, folder)).filter((file) => file.startsWith('snapshot.'))
      t.true(snapshots.some((file) => readFileSync(join(saved, folder, file)).includes(path)))
    },
  )

test('every kept mistake is tested', (t) => {
  const tested = [...Object.keys(mistakes), ...healthy, 'shrunk-to-three', 'forcesync-power'].map(
    (name) => `${name}.tar.xz`,
  )
  t.deepEqual(readdirSync('test/postmortem/mistakes').sort(), tested.sort())
})

test.serial('the ends of an overwritten history are not reported as writes that no file has', async (t) => {
  t.deepEqual((await reportOf(archiveOf('foreign-folder-won'))).lost, [])
})
