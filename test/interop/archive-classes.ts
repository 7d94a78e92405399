/** Archives the classes that the release under test loads, which saves a third of each later start. `.ci/run` calls it. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, renameSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { apacheClassPath, apacheRelease, classArchive, isApacheInstalled, java, wholeTree } from './apache.js'
import { MixedEnsemble } from './mixed-ensemble.js'

if (isApacheInstalled) {
  const ensemble = await MixedEnsemble.of(
    ['apache', 'apache'],
    [],
    [],
    ['-XX:DumpLoadedClassList={dir}/classes'],
  )
  try {
    ensemble.startAll()
    const leader = await ensemble.untilServing(1, 2)
    await wholeTree(ensemble.clientPort(leader))
    const list = join(ensemble.folder, String(leader), 'classes')
    const archive = classArchive(apacheRelease)
    const unfinished = `${archive}.tmp`
    mkdirSync(dirname(archive), { recursive: true })
    const files = [`-XX:SharedClassListFile=${list}`, `-XX:SharedArchiveFile=${unfinished}`]
    execFileSync(java, ['-Xshare:dump', ...files, '-cp', apacheClassPath])
    renameSync(unfinished, archive)
  } finally {
    await ensemble.stop()
  }
}
