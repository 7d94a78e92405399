/** Packs the folders of an incident, without what only takes room or names the machine. */
import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'
import { logParts } from '../../src/cli/log/log-files.js'
import { readLine } from '../../src/postmortem/server-logs/read-line.js'
import { emptyLog } from '../../src/postmortem/server-logs/server-log.js'
import { zxidOf } from '../../src/server/storage/names.js'

export function packIncident(folder: string, archive: string): void {
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    const file = join(folder, name)
    if (!statSync(file).isFile()) continue
    const rewrite = (keeps: (line: string) => boolean) =>
      writeFileSync(file, `${readFileSync(file, 'utf8').split('\n').filter(keeps).join('\n')}\n`)
    if (zxidOf('log', basename(file)) !== undefined)
      truncateSync(file, 4096 + ([...logParts(file)].at(-1)?.end ?? 0))
    else if (name.endsWith('.log')) rewrite(tellsSomething)
    else if (name.includes('zoo.cfg')) rewrite((line) => !/^(dataDir|dynamicConfigFile)=/.test(line))
    else if (!/version-2|myid$/.test(name)) rmSync(file)
  }
  execFileSync('tar', [
    '--owner=0',
    '--group=0',
    '--numeric-owner',
    '-cJf',
    resolve(archive),
    '-C',
    folder,
    ...readdirSync(folder),
  ])
}

function tellsSomething(line: string): boolean {
  const log = emptyLog()
  readLine(log, line)
  return log.lines.length + log.releases.size + log.addresses.size > 0 || line.includes('Unreasonable length')
}
