/** The crash-recovery tests of `zoospec conform`: the clients' workloads, and when the server is killed. `run-crashes.ts` runs them. */
import type { CrashCase } from '../case.js'
import { headingOf } from '../scripted-cases.js'
import { purging, rolling } from '../storage/settings.js'
import type { Crashes } from './crashes.js'

interface Workload extends Crashes {
  readonly rules: string
  readonly title: string
}

/** Numbers of replies before each crash: some early, while the first replies arrive, and some later, with more data to write to disk. */
const after = [2, 25, 90]

const cases: readonly Workload[] = [
  {
    rules: 'SERVICE-70, SERVICE-26, SERVICE-23',
    title: 'a crash during writes loses no answered write, and only the last of each client’s others',
    after,
    writes: (client, nth) => [
      `create /${client}/${nth} data=${client}${nth}`,
      `setData /${client}/${nth} data=${client}${nth}-again`,
      `create /${client}/${nth}/below data=${client}${nth}-below`,
    ],
  },
  {
    rules: 'SERVICE-21, SERVICE-70, TREE-80',
    title: 'a crash during multis leaves no partial multi',
    after,
    writes: (client, nth) => {
      const [path, data] = [`/${client}/${nth}`, `${client}${nth}`]
      return [
        `multi create ${path}; create ${path}/one data=${data}-1; create ${path}/two data=${data}-2; setData ${path} data=${data}`,
      ]
    },
  },
  {
    rules: 'SERVICE-20, SERVICE-70, TREE-42',
    title: 'zxids and sequence numbers continue after a crash during writes',
    after,
    writes: (client, nth) => [`create /n- mode=persistentSequential data=${client}${nth}`],
  },
  {
    rules: 'SESSION-70, SERVICE-70, SERVICE-59',
    title: 'sessions and their ephemerals survive a crash during writes',
    after,
    writes: (client, nth) => [
      `create /n- mode=ephemeralSequential data=${client}${nth}-numbered`,
      `create /${client}/${nth} mode=ephemeral data=${client}${nth}`,
    ],
  },
  {
    rules: 'SERVICE-70, SERVICE-21, FILES-12',
    title: 'a crash loses no answered write while the server begins new logs, takes snapshots and purges',
    // A crash tests only the last change of logs, and a write meets that by chance.
    after: [40, 20, 60, 30, 90, 50],
    settings: [...rolling, ...purging],
    needsSnapshot: true,
    isSteady: true,
    writes: (client, nth) => {
      const [path, data] = [`/${client}/${nth}`, `${client}${nth}`]
      return [`create ${path} data=${data}`, `multi create ${path}/one; create ${path}/two`]
    },
  },
  {
    rules: 'SERVICE-26, SERVICE-70, SERVICE-55',
    title: 'without a quorum no write is answered, and all answered writes are there afterwards',
    after,
    leavesOne: true,
    writes: (client, nth) => [`create /${client}/${nth} data=${client}${nth}`],
  },
]

export function crashCases(): readonly CrashCase[] {
  const file = 'src/conform/suite/crashes/crash-cases.ts'
  return cases.map(({ rules, title, ...crashes }) => ({
    ...headingOf({ name: `${rules}: ${title}`, rules: rules.split(', '), file }),
    kind: 'crashes',
    crashes,
  }))
}
