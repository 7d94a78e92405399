/** Chapters of the site's animated tutorial: how a write is committed, and how a server catches up. */
import { type Chapter, until } from './chapter.js'
import { servingEnsemble } from './ensembles.js'

export const committedWrite: Chapter = {
  id: 'write',
  title: 'A write',
  tell: () =>
    servingEnsemble(3)
      .scene(
        'A client writes',
        'Server 3 leads. A write is committed when the leader knows that a quorum, more than half of the servers, has it on disk. Only then does the client get its answer.',
        'write 1',
      )
      .scene(
        'A write with one server down',
        'Can clients still write when a server has crashed?',
        'crash 2',
        'write 3',
      )
      .outcome('Yes: the leader and server 1 are two of three, and that is a quorum.'),
}

export const catchingUp: Chapter = {
  id: 'catching-up',
  title: 'Catching up',
  tell: () =>
    servingEnsemble(3, true)
      .brief()
      .scene(
        'Server 1 misses a write',
        'All servers have write 1. Server 1 will be down when write 2 comes.',
        'crash 1',
        'write 3',
      )
      .scene(
        'DIFF: it gets the missing write',
        'A server that returns reports its last write. The leader sends what it lacks, the difference.',
        'start 1',
      )
      .scene(
        'A write that only the leader has',
        'What happens to a write if the leader is cut off from the others?',
        'cut 1-3',
        'cut 2-3',
        'write 3',
      )
      .outcome('Write 3 has reached only the disk of server 3. The others have a new leader.')
      .scene(
        'TRUNC: the write is removed',
        'Write 3 was never committed, and the new leader lacks it. What happens to it when server 3 can reach the others again?',
        'heal 1-3',
        'heal 2-3',
      )
      .outcome('Server 3 had to remove write 3. Its client never got an answer.')
      .scene(
        'Both sides write',
        'The leader will be cut off again. This time, clients write on both sides.',
        'cut 1-2',
        'cut 2-3',
        'write 2',
        until(({ servers }) => servers[2]!.role === 'leading' && servers[2]!.isServing),
        'write 3',
      )
      .outcome('Server 2 has write 4, which it couldn’t commit. The others have write 5.')
      .scene(
        'SNAP: it gets a copy of everything',
        'If each log has a write that the other one lacks, the leader sends a copy of all its data.',
        'heal 1-2',
        'heal 2-3',
      ),
}
