/** The rules of the history, each switched off. The operator's slips must expose that. */
import type { Mutant } from '../mutant.js'

export const historyMutants: readonly Mutant[] = [
  {
    id: 'start-without-the-marked-change',
    file: 'src/server/storage/mark-file.ts',
    find: 'last >= this.mark.zxid',
    replace: 'true',
    rules: ['HISTORY-21'],
  },
  {
    id: 'leader-without-the-marked-change',
    file: 'src/server/ensemble/member-history.ts',
    find: 'this.stored.accepts(history ?? unnamedHistory)',
    replace: 'true',
    rules: ['HISTORY-22'],
  },
  {
    id: 'diverged-learner-gets-a-diff',
    file: 'src/server/ensemble/member-history.ts',
    find: 'diverges(this.own, leader)',
    replace: 'false',
    rules: ['HISTORY-23'],
  },
  {
    id: 'remembered-lists-ignored',
    file: 'src/server/ensemble/configuration.ts',
    find: 'isAlike ? noLists : this.remembered',
    replace: 'noLists',
    rules: ['HISTORY-31'],
  },
].map((mutant) => ({ ...mutant, tests: ['dist/test/simulate/slips.test.js'] }))
