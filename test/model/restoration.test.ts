/** What a member reports of a restoration is what the spec's machine says, however the wait for a leader ends. */
// runner: computes
import test from 'ava'
import { initialTransition, transition } from 'xstate'
import { restorationMachine, type RestorationEvent } from '../../spec/restoration/restoration-machine.js'
import type { Clock } from '../../src/base/platform/clock.js'
import type { BackupError } from '../../src/server/backup/backup.js'
import { defaultConfig } from '../../src/server/config/config.js'
import { type BackupMember, MemberBackup } from '../../src/server/ensemble/member-backup.js'
import type { MemberData } from '../../src/server/ensemble/member-data.js'
import { DataTree } from '../../src/core/tree/data-tree.js'
import { makeZxid } from '../../src/core/tree/zxid.js'

type Serves = Extract<RestorationEvent, { type: 'SERVES' | 'ENDED' }>

const ended: Serves = { type: 'ENDED' }
const serves = (isLeader: boolean, hasRestored: boolean): Serves => ({
  type: 'SERVES',
  isLeader,
  hasRestored,
})
const endings = [ended, ...[true, false].flatMap((own) => [serves(own, true), serves(own, false)])]
const ownEpoch = 4

/** The machine's last state after these endings of its waits. */
function bySpec(backupEpoch: number, waits: readonly Serves[]): string {
  let [snapshot] = initialTransition(restorationMachine, { backupEpoch })
  let epoch = ownEpoch
  for (const wait of waits) {
    ;[snapshot] = transition(restorationMachine, snapshot, { type: 'LEADS', epoch })
    ;[snapshot] = transition(restorationMachine, snapshot, wait)
    epoch = Math.max(epoch, backupEpoch) + 1
  }
  return snapshot.value
}

/** The same of a member whose role, data and disk are played here. */
async function byMember(backupEpoch: number, waits: readonly Serves[]): Promise<string> {
  const left = [...waits]
  const files: string[] = []
  const epochs = { current: ownEpoch, accepted: ownEpoch, writeAccepted: async () => {} }
  const tree = new DataTree()
  const role = {
    name: 'leading',
    core: {},
    learners: [],
    retire(_: string, last: () => Promise<void>) {
      const wait = left.shift()!
      void last().then(() => {
        epochs.current = Math.max(epochs.current, backupEpoch) + 1
        role.name = wait.type === 'SERVES' && !wait.isLeader ? 'following' : 'leading'
        if (wait.type === 'ENDED') return member.ended()
        if (!wait.hasRestored) files.length = 0
        member.established(wait.isLeader)
      })
    },
  }
  const data = {
    epochs,
    tree,
    directory: { place: { disk: { list: () => files }, folder: '' } },
    busy() {},
    endEpoch() {},
    async restore({ lastProcessedZxid }: DataTree) {
      files.push(`snapshot.${lastProcessedZxid.toString(16)}`)
    },
  }
  const clock = { every: () => () => {} } as unknown as Clock
  const member = new MemberBackup(
    clock,
    defaultConfig(),
    data as unknown as MemberData,
    {
      role: () => role,
      leader: () => 1n,
    } as unknown as BackupMember,
  )
  try {
    tree.lastProcessedZxid = await member.nextZxid(makeZxid(backupEpoch, 7))
    await member.replaceTree(tree, '')
    return 'restored'
  } catch (error) {
    return (error as BackupError).problem === 'unknown' ? 'unknown' : 'unchanged'
  }
}

test('RESTORATION-30, RESTORATION-31, RESTORATION-32, RESTORATION-33: a member reports what the machine says', async (t) => {
  const results = new Set<string>()
  const later = endings.flatMap((first) => endings.map((second) => [first, second]))
  for (const [backupEpoch, runs] of [
    [2, endings.map((each) => [each])],
    [9, later],
  ] as const)
    for (const waits of runs) {
      const expected = bySpec(backupEpoch, waits)
      results.add(expected)
      t.is(await byMember(backupEpoch, waits), expected, JSON.stringify([backupEpoch, waits]))
    }
  t.deepEqual([...results].sort(), ['restored', 'unchanged', 'unknown'])
})
