/** Mistakes with the lists of members, which simulated ensembles must notice with kept seeds. */
import type { Mutant } from '../mutant.js'

/** Only a fault of a server's configuration shows these. */
const underFaults: readonly Mutant[] = [
  {
    id: 'regenerated-zoo-cfg-replaces-the-members',
    file: 'src/server/ensemble/starting-lists.ts',
    find: "keep('stored', kept, found, data)",
    replace: "override('edited', found, data)",
    rules: ['RECONFIGURATION-52'],
  },
  {
    id: 'server-continues-with-an-unstored-list',
    file: 'src/server/ensemble/stored-lists.ts',
    find: 'throw new StorageError(this.pathOf(name),',
    replace: 'new StorageError(this.pathOf(name),',
    rules: ['RECONFIGURATION-22'],
  },
  {
    id: 'reconfig-ignored-without-the-key',
    file: 'src/server/ensemble/configuration.ts',
    find: '(isFromReconfig(sent) && versionOf(sent) > this.overridden)',
    replace: 'false',
    rules: ['RECONFIGURATION-54'],
  },
  {
    id: 'overridden-reconfig-adopted-in-an-election',
    file: 'src/server/ensemble/configuration.ts',
    find: '!isLooking || versionOf(sent) < this.overridden',
    replace: '!isLooking',
    rules: ['RECONFIGURATION-52'],
  },
  {
    id: 'start-drops-the-pending-list-first',
    file: 'src/server/ensemble/stored-lists.ts',
    find: "row === 'current' && pending === undefined",
    replace: 'false',
    rules: ['RECONFIGURATION-52', 'PROOF-83'],
  },
  {
    id: 'reconfig-refused-with-a-healthy-disk',
    file: 'src/server/ensemble/leader-configuration.ts',
    find: 'this.configuration.propose(configText(next));',
    replace: 'return ErrorCode.SystemError;',
    rules: ['RECONFIGURATION-11'],
  },
]

/** These leave the proof for changing members. */
const unproved: readonly Mutant[] = [
  {
    id: 'pending-list-kept-in-memory',
    file: 'src/server/ensemble/stored-lists.ts',
    find: 'this.write(listFiles.pending, { owner: this.owner, list });',
    replace: '',
    rules: ['RECONFIGURATION-22', 'PROOF-87'],
  },
  {
    id: 'pending-list-dropped-before-its-activation',
    file: 'src/server/ensemble/configuration.ts',
    find: 'files?.keepActive(ensemble);',
    replace:
      'if (versionOf(ensemble) >= versionOf(this.seen)) files?.dropSeen(); files?.keepActive(ensemble);',
    rules: ['RECONFIGURATION-24', 'PROOF-83'],
  },
  {
    id: 'proposed-list-stored-as-active',
    file: 'src/server/ensemble/stored-lists.ts',
    find: 'this.writePending(list);',
    replace: 'this.writePending(list); this.write(listFiles.active, { list });',
    rules: ['RECONFIGURATION-80', 'PROOF-91'],
  },
  {
    id: 'reconfig-committed-by-the-old-quorum',
    file: 'src/server/ensemble/membership.ts',
    find: 'zxid < (seen.version ?? 0n)',
    replace: 'zxid <= (seen.version ?? 0n)',
    rules: ['RECONFIGURATION-21', 'PROOF-91'],
  },
]

export const memberMutants: readonly Mutant[] = [
  ...underFaults.map((mutant) => ({ ...mutant, tests: ['dist/test/simulate/config-faults.test.js'] })),
  ...unproved.map((mutant) => ({ ...mutant, tests: ['dist/test/simulate/changing-proof.test.js'] })),
]
