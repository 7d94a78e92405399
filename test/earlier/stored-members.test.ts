/**
 * The stored members of 94b87f46 open without an override. Server 1 of `grown` began alone, and reconfigs added two servers. The
 * others are copies of its folder, which that version started at other addresses by itself.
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

const pins = 'test/earlier/files/94b87f46/members'
const read = (file: string) => readFileSync(file, 'utf8')
const storedIn = (name: string) => readConfigText(read(join(pins, name, 'ensemble.active')), name)
/** Every copy still has the original's last reconfig in its log. */
const logged = storedIn('grown')

for (const name of readdirSync(pins)) {
  const dynamic = readdirSync(join(pins, name)).find((file) => file.startsWith('zoo.cfg.dynamic'))
  for (const kept of new Set([undefined, dynamic]))
    for (const reconfigEnabled of [true, false])
      test(`RECONFIGURATION-52: ${name} of 94b87f46 keeps its members, with ${kept ?? 'its first list'} and reconfigEnabled=${reconfigEnabled}`, (t) => {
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
