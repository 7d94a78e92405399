/** `postmortem` names operators' mistakes. `mistakes/` has the folders that Apache 3.8.0 left after each. */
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
  'datalogdir-changed-both': [/is lost.*likely dataLogDir was changed.*datalog/, /Empty no server/],
  'duplicate-myid': [/zk2 and zk3 have the same myid 2/, /No folder has the id 3/],
  'empty-log': [/can't start on server 1: log\.3000000cc is empty/, /^rm \S+log\.3000000cc$/m],
  'epoch-file-empty': [
    /server 1 can't start: its file currentEpoch has no number/,
    /^echo 3 > \S+currentEpoch$/m,
  ],
  'foreign-folder-won': [
    /\/app is lost.*0x200000027; likely server 3 got the folder of another ensemble/,
    /Stop all purging/,
  ],
  'log-deleted-on-all': [
    /^\/cfg is missing on servers 1 and 2.*log\.200000001 was deleted/,
    /Start server 3, which has the right data/,
  ],
  'old-logs-deleted': [/^\/cfg is missing on servers 1 and 2/, /Start server 3, which has the right data/],
  'split-member-lists': [/\/left is lost.*the lists of members differ/, /one list of members/],
  'standalone-written': [/\/solo is lost.*server 1 ran standalone/, /Keep server 1 away/],
  'two-wiped-overtaken': [/\/orders.* is lost.*servers 2 and 3 were emptied/, /Keep server 1 away/],
  'vm-rollback': [/\/paid is lost.*servers 2 and 3 were rolled back/, /Keep server 1 away/],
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

/** A znode that only one side has, and the folder of its tree below that of `--recover`. */
const sides = [
  ['foreign-folder-won', '/app', 'overwritten-1'],
  ['datalogdir-changed-both', '/app/n129', 'former-1'],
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
  const tested = [...Object.keys(mistakes), 'shrunk-to-three'].map((name) => `${name}.tar.xz`)
  t.deepEqual(readdirSync('test/postmortem/mistakes').sort(), tested.sort())
})

test.serial('the ends of an overwritten history are not reported as writes that no file has', async (t) => {
  t.deepEqual((await reportOf(archiveOf('foreign-folder-won'))).lost, [])
})
