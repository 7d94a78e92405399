/**
 * The stored members of earlier releases open without an override. Server 1 of `grown` began alone, and reconfigs added two servers.
 * The others are copies of its directory, started at other addresses: 94b87f46 did that by itself, and 45775178 with an override.
 */
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { silent } from '../../src/base/platform/logger.js'
import { readConfigText } from '../../src/server/config/dynamic-config.js'
import { serversText } from '../../src/server/config/ensemble-config.js'
import { readConfig } from '../../src/server/config/read-config.js'
import { listsOnDisk } from '../../src/server/io/disk/configuration-files.js'
import { temporaryFolder } from '../support/folders.js'

const read = (file: string) => readFileSync(file, 'utf8')
const pinsOf = (release: string) => `test/stored-data/files/${release}/members`
const directories = ['94b87f46', '45775178'].flatMap((release) =>
  readdirSync(pinsOf(release)).map((name) => ({ release, name })),
)

for (const { release, name } of directories) {
  const pins = pinsOf(release)
  const storedIn = (each: string) => readConfigText(read(join(pins, each, 'ensemble.active')), each)
  // Every copy still has the original's last reconfig in its log.
  const logged = storedIn('grown')
  const dynamic = readdirSync(join(pins, name)).find((file) => file.startsWith('zoo.cfg.dynamic'))
  for (const kept of new Set([undefined, dynamic]))
    for (const reconfigEnabled of [true, false])
      test(`RECONFIGURATION-52: ${name} of ${release} keeps its members, with ${kept ?? 'its first list'} and reconfigEnabled=${reconfigEnabled}`, (t) => {
        const dataDir = temporaryFolder(t)
        cpSync(join(pins, name), dataDir, { recursive: true })
        const file = join(dataDir, 'zoo.cfg')
        const members =
          kept === undefined
            ? read(join(dataDir, 'first-list.txt'))
            : `dynamicConfigFile=${join(dataDir, kept).replaceAll('\\', '/')}`
        writeFileSync(file, `dataDir=/data\ninitLimit=5\nsyncLimit=5\nstandaloneEnabled=false\n${members}\n`)
        // The second start reads what the first has written.
        for (const start of ['first', 'second']) {
          const { ensemble } = readConfig(read(file), file, read)
          const lists = listsOnDisk(1n, ensemble!, file, { dataDir, reconfigEnabled }, silent)
          lists.open({ logged, acceptedEpoch: 2 })
          t.is(serversText(lists.active), serversText(storedIn(name)), start)
          t.is(lists.pending, undefined, start)
        }
      })
}
