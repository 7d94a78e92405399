/** Wrong decisions about a server's lists, which the simulation's operator must expose. */
import type { Mutant } from '../mutant.js'

const mistakes = [
  {
    id: 'respelled-list-taken-for-a-copy',
    find: 'if (!isNewestOwn)',
    replace:
      "if (stored.length > 0 && !isStoredOwn) return override('edited', found, data); if (!isNewestOwn)",
    rules: ['RECONFIGURATION-52', 'RECONFIGURATION-56'],
  },
  {
    id: 'copied-reconfig-taken-for-its-own',
    find: 'agrees(sid, stored, [logged])',
    replace: 'true',
    rules: ['RECONFIGURATION-52', 'RECONFIGURATION-56'],
  },
  {
    id: 'static-list-with-a-foreign-observer',
    find: 'knowsOtherServers(sid, listed, all)',
    replace: 'true',
    rules: ['RECONFIGURATION-52', 'RECONFIGURATION-56'],
  },
  {
    id: 'maintained-zoo-cfg-refused',
    find: 'if (!isNewestOwn)',
    replace: 'if (true)',
    rules: ['RECONFIGURATION-52'],
  },
]

export const operatorMutants: readonly Mutant[] = mistakes.map((mistake) => ({
  file: 'src/server/ensemble/starting-lists.ts',
  tests: ['dist/test/simulate/operator.test.js'],
  ...mistake,
}))
