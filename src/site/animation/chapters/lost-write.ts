/** A chapter of the site's animated tutorial: how Apache ZooKeeper could lose an acknowledged write (ZOOKEEPER-4643). */
import { variant } from '../../../../spec/variants/zookeeper-4643.js'
import { type Chapter, cutShort, until } from './chapter.js'
import { servingEnsemble } from './ensembles.js'

export const lostWrite: Chapter = {
  id: 'lost-write',
  title: 'A lost write',
  tell: () =>
    servingEnsemble(3, true, variant)
      .brief()
      .scene(
        'A write on two servers',
        'These servers have a bug of Apache ZooKeeper: ZOOKEEPER-4643, fixed in 3.8.5 and 3.9.2. Server 1 will be down while a client writes.',
        'crash 1',
        'write 3',
      )
      .outcome('The client was told that write 2 is done. Servers 2 and 3 have it on disk.')
      .scene(
        'The bug',
        'The leader will crash. A follower of the next one writes the new epoch to disk twice: first as a promise, then as a note that it has the leader’s data. With this bug, it writes that note before the data.',
        'crash 3',
        'start 1',
        until(({ servers }) => servers[0]!.epoch === 2),
        'crash 1',
        cutShort,
      )
      .outcome(
        'Server 1 has crashed in between. So its disk claims to have all data of the leader of epoch 2, and lacks write 2.',
      )
      .scene(
        'The wrong server wins',
        'In an election, a later epoch in that note beats more writes. This rule is safe only if the note is true.',
        'crash 2',
        'start 3',
        'start 1',
      )
      .outcome('Server 1 leads without write 2, so server 3 had to remove it.')
      .scene('The write is gone', 'Will server 2 bring write 2 back when it starts?', 'start 2')
      .outcome(
        'No: server 2 had to remove write 2, too. The client was told that write 2 is done, and no server has it. The right order is: first the data, then the note. This bug is fixed, but 3.9.6 has others: see “How ZooKeeper lost data” below.',
      ),
}
