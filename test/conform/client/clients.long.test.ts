/** `conform client` on released libraries: it finds their known faults, and no others. */
import { existsSync } from 'node:fs'
import test from 'ava'
import { ScratchFolder } from '../../../src/base/io/scratch-folder.js'
import { judgeLibrary } from '../../../tools/clients/judge-library.js'
import { libraries } from '../../../tools/clients/libraries.js'
import { atNight, ifInstalled, rotate } from '../../support/skips.js'

const folder = new ScratchFolder('adapters')
test.after.always(() => folder.remove())

const javaChooses = ['CLIENT-80', 'CLIENT-81', 'CLIENT-83', 'CLIENT-84']

/** The Debian packages of a library, and a file of each. npm's libraries are installed by their tests. */
const packages: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "Apache's for Java": {
    'default-jdk-headless': '/usr/bin/javac',
    'libzookeeper-java': '/usr/share/java/zookeeper.jar',
  },
  "Apache's for C": { gcc: '/usr/bin/cc', 'libzookeeper-mt-dev': '/usr/include/zookeeper/zookeeper.h' },
  kazoo: { 'python3-kazoo': '/usr/lib/python3/dist-packages/kazoo' },
  'go-zookeeper': {
    'golang-go': '/usr/bin/go',
    'golang-github-samuel-go-zookeeper-dev': '/usr/share/gocode/src/github.com/samuel/go-zookeeper',
  },
}

const [own, ...others] = libraries
const ofDebian = others.filter(({ name }) => name in packages)
// One of these compiles a C client when it is installed.
const ofNpm = others
  .filter(({ name }) => !(name in packages))
  .map((each) => [atNight(test.serial), each] as const)

for (const [declare, library] of [[test.serial, own!] as const, ...rotate(test.serial, ofDebian), ...ofNpm]) {
  const { name, broken } = library
  const needed = packages[name] ?? {}
  const isInstalled = Object.values(needed).every((file) => existsSync(file))
  ifInstalled(
    isInstalled,
    Object.keys(needed).join(', '),
    declare,
  )(`${name} breaks ${broken.join(', ') || 'no rule'}`, async (t) => {
    t.timeout(300_000)
    t.is(await library.prepare(folder.path), undefined)
    const { results, choices } = await judgeLibrary(library, folder.path)
    const failed = results.filter(({ outcome }) => outcome === 'broken')
    const rules = new Set(failed.map(({ rule }) => rule!))
    if (name === 'zoospec/client')
      t.deepEqual([results.filter(({ outcome }) => outcome !== 'kept'), choices], [[], []])
    if (name.includes('Java'))
      t.deepEqual([...new Set(choices.map(({ rule }) => rule))].toSorted(), javaChooses)
    t.deepEqual(
      [...rules].toSorted(),
      broken,
      failed.map((each) => JSON.stringify(each).slice(0, 600)).join('\n'),
    )
  })
}
