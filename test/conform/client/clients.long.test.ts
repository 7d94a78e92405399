/** `conform client` on released libraries: it finds their known faults, and no others. */
// runner: alone
import { existsSync } from 'node:fs'
import test from 'ava'
import { ScratchFolder } from '../../../src/base/io/scratch-folder.js'
import { validateLibrary } from '../../../tools/clients/validate-library.js'
import { libraries, type Library } from '../../../tools/clients/libraries.js'
import { apacheJars, currentRelease } from '../../../tools/install/apache-releases.js'
import { curatorFolder, goModules, python } from '../../../tools/install/client-libraries.js'
import { atNight, ifInstalled, rotate } from '../../support/skips.js'

const folder = new ScratchFolder('adapters')
test.after.always(() => folder.remove())

/** It chooses CLIENT-84 too, unless the pause of that case ends its session. */
const javaChooses = ['CLIENT-80', 'CLIENT-81', 'CLIENT-83', 'CLIENT-85']

/** What `.ci/install` brings for a library, and a file of each part. The other libraries are installed by their tests. */
const packages: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "Apache's for Java": {
    'default-jdk-headless': '/usr/bin/javac',
    zookeeper: apacheJars(currentRelease)[0]!,
  },
  Curator: { 'default-jdk-headless': '/usr/bin/javac', Curator: curatorFolder },
  "Apache's for C": { gcc: '/usr/bin/cc', 'libzookeeper-mt-dev': '/usr/include/zookeeper/zookeeper.h' },
  kazoo: { kazoo: python },
  aiozk: { aiozk: python },
  'go-zookeeper/zk': { 'golang-go': '/usr/bin/go', 'go-zookeeper/zk': goModules },
}

const [own, ...others] = libraries
// Rust's client takes minutes to compile, and so does one of npm's. aiozk fails many cases by timeouts.
const isQuick = ({ name }: Library) => name in packages && name !== 'aiozk'
const slow = others.filter((each) => !isQuick(each)).map((each) => [atNight(test.serial), each] as const)

for (const [declare, library] of [
  [test.serial, own!] as const,
  ...rotate(test.serial, others.filter(isQuick), 5),
  ...slow,
]) {
  const { name, broken, racy = [] } = library
  const needed = packages[name] ?? {}
  const isInstalled = Object.values(needed).every((file) => existsSync(file))
  ifInstalled(
    isInstalled,
    Object.keys(needed).join(', '),
    declare,
  )(`${name} breaks ${broken.join(', ') || 'no rule'}`, async (t) => {
    t.timeout(900_000)
    t.is(await library.prepare(folder.path), undefined)
    const { results, choices } = await validateLibrary(library, folder.path)
    const failed = results.filter(({ outcome }) => outcome === 'broken')
    const rules = new Set(failed.map(({ rule }) => rule!))
    if (name === 'zoospec/client')
      t.deepEqual([results.filter(({ outcome }) => outcome !== 'kept'), choices], [[], []])
    if (name.includes('Java'))
      t.deepEqual(
        [...new Set(choices.map(({ rule }) => rule))].filter((rule) => rule !== 'CLIENT-84').toSorted(),
        javaChooses,
      )
    t.deepEqual(
      [...rules].filter((rule) => !racy.includes(rule)).toSorted(),
      broken,
      failed.map((each) => JSON.stringify(each).slice(0, 600)).join('\n'),
    )
  })
}
