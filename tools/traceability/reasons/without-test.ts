/** Rules that no test is about. Most of them are covered by a broader test, which the reason names. */
import type { Reason } from './reason.js'

const rows: readonly (readonly [because: string, family: string, numbers: string])[] = [
  ['it tells applications what not to rely on, so no server can break it', 'SESSION', '15'],
  ["it describes Apache 3.8, and zoospec's server follows 3.9", 'WATCHER', '90 91 92'],
  ['it allows faults, and requires nothing of a server', 'ENSEMBLE', '30 31 32 33'],
  ['test/simulate/restoring.test.ts restores entire ensembles', 'RESTORATION', '20 21'],
  ['it is obsolete', 'ELECTION', '29 59'],
  ['it binds changes of these rules, which handle every notification in every state', 'ELECTION', '88'],
  ['test/server/every-key.test.ts shows the effect of each of its settings', 'WIRE', '82 83'],
  ['test/server/every-member-key.test.ts shows the effect of its setting', 'TLS', '65'],
  [
    'test/interop/data-directory.test.ts exchanges entire directories with Apache',
    'FILES',
    '11 20 22 23 40 41 42 43 44 45 50',
  ],
  [
    'it defines the composed model, which test/spec/ensemble/composed.long.test.ts explores',
    'ENSEMBLE',
    '40 41 42 43 44 45 46 47',
  ],
  ['it is an invariant of the spec, which test/check/models checks', 'LOCK', '48'],
  ['it is an invariant of the spec, which test/check/models checks', 'TOPIC', '32'],
  ['leases are right without it, only not in order', 'SEMAPHORE', '15'],
  [
    'it is a part of the proof, which test/check/proof checks as a whole',
    'PROOF',
    '10 20 21 22 24 25 26 27 28 30 31 32 33 34 35 36 37 38 39 40 41 51 70 72 73 80 81 82 86 89 90 91 ' +
      '100 101 102 103 104 105 106 107 108 109 110 111 112 113 114 115 116 117 131',
  ],
]

export const withoutTest: readonly Reason[] = rows.map(([because, family, numbers]) => ({
  rules: numbers.split(' ').map((number) => `${family}-${number}`),
  forms: ['test'],
  because,
}))
