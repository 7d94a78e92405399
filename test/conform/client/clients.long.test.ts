/** `conform client` on released libraries: it finds their known faults, and no others. */
// runner: alone
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import test from 'ava'
import { ScratchFolder } from '../../../src/base/io/scratch-folder.js'
import { allClientCases } from '../../../src/conform/client/cases/index.js'
import { runClientSuite } from '../../../src/conform/client/run-client-suite.js'
import { libraries, type Library } from '../../../tools/clients/libraries.js'
import { apacheJars, currentRelease } from '../../../tools/install/apache-releases.js'
import { curatorFolder, goModules, python } from '../../../tools/install/client-libraries.js'
import { isNight } from '../../support/runs.js'
import { atNight, ifInstalled, rotate } from '../../support/skips.js'
import { findProgram } from '../../support/find-program.js'

const folder = new ScratchFolder('adapters')
test.after.always(() => folder.remove())

const javaChooses = ['CLIENT-80', 'CLIENT-81', 'CLIENT-83', 'CLIENT-85']

/** What `.ci/install` brings for a library, and a file of each part. The other libraries are installed by their tests. */
const packages: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "Apache's for Java": {
    JDK: findProgram('javac'),
    zookeeper: apacheJars(currentRelease)[0]!,
  },
  Curator: { JDK: findProgram('javac'), Curator: curatorFolder },
  "Apache's for C": { gcc: findProgram('cc'), 'libzookeeper-mt-dev': '/usr/include/zookeeper/zookeeper.h' },
  kazoo: { kazoo: python },
  aiozk: { aiozk: python },
  'go-zookeeper/zk': { Go: findProgram('go'), 'go-zookeeper/zk': goModules },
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
    // The pause of CLIENT-26 can end the session of Java's client before it chooses CLIENT-84.
    const measured = name.includes('Java') ? ['CLIENT-26'] : racy
    // Random programs have no rules. Whether one meets a library's mistake is a matter of timing.
    const cases = allClientCases.filter(
      ({ rules }) => rules.length > 0 && (isNight || !rules.some((rule) => measured.includes(rule))),
    )
    const command = library.command(folder.path).replaceAll('{adapters}', resolve('adapters'))
    const results = await runClientSuite(cases, { command, replyTimeout: 15_000, atOnce: 8 })
    const failed = results.filter(({ outcome }) => outcome === 'failed')
    const details = results
      .filter(({ outcome }) => outcome !== 'passed')
      .map((each) => `${each.case.name}: ${each.deviation?.why ?? each.why}`)
      .join('\n')
    const violated = new Set(failed.map(({ deviation }) => deviation!.rule))
    const chosen = new Set(results.flatMap(({ choices = [] }) => choices.map(({ rule }) => rule)))
    if (name === 'zoospec/client')
      t.deepEqual([results.filter(({ outcome }) => outcome !== 'passed'), [...chosen]], [[], []], details)
    if (isNight) {
      for (const rule of racy) t.log(`${rule}: ${violated.delete(rule) ? 'violated' : 'not seen'}`)
      if (chosen.delete('CLIENT-84')) t.log('CLIENT-84: chosen')
    }
    if (name.includes('Java')) t.deepEqual([...chosen].toSorted(), javaChooses)
    t.deepEqual([...violated].toSorted(), broken, details)
  })
}
