/** Chapters of the site's animated tutorial about leader election. */
import { type Chapter, cutShort, until } from './chapter.js'
import { servingEnsemble, stoppedEnsemble, unevenEnsemble } from './ensembles.js'

export const firstElection: Chapter = {
  id: 'election',
  title: 'An election',
  tell: () =>
    stoppedEnsemble(3)
      .scene(
        'Two of three servers start',
        'ZooKeeper runs on several servers, and one of them leads. They elect the server with the latest data: the most recent leader’s data counts first, then the last write. Between equals, the largest server number wins.',
        'start 1',
        'start 2',
        until(({ servers }) => servers.some(({ role }) => role === 'leading')),
        cutShort,
      )
      .scene(
        'The leader opens an epoch',
        'Each leader begins an epoch: its time in office, with a number of its own. A quorum, which is more than half of the servers, must first promise to follow no older leader. So two servers may think that they lead, but only one can commit writes.',
      )
      .outcome(
        'Both disks now have the epoch twice: first as the promise, then as a note that they have this leader’s data. Votes compare that note.',
      )
      .scene('The third server joins', 'A better candidate doesn’t replace a leader that works.', 'start 3'),
}

export const leaderFails: Chapter = {
  id: 'leader-fails',
  title: 'The leader fails',
  tell: () =>
    servingEnsemble(5, true)
      .scene(
        'The leader falls silent',
        'The leader, server 5, will lose its network. The green dots are heartbeats. Followers that hear none for too long leave their leader, and a quorum of them elects a new leader.',
        'silence 5',
      )
      .brief()
      .scene(
        'The next leader crashes',
        'A process that crashes closes its connections, so the others notice it at once.',
        'crash 4',
      )
      .outcome('Three servers are left. They are a quorum of five, so they can elect a leader.')
      .scene(
        'Too few servers',
        'Two of five servers are no quorum. Without one, ZooKeeper stops, so that two halves of an ensemble never commit different things.',
        'crash 1',
      )
      .scene('A server restarts', 'What does an ensemble without a leader need?', 'start 1')
      .outcome('Three servers can reach each other again, and that is enough.'),
}

export const betterVote: Chapter = {
  id: 'better-vote',
  title: 'The better vote',
  tell: () =>
    unevenEnsemble()
      .scene(
        'The leader and a follower crash',
        'The zxid numbers the writes. The five logs end at zxids 9, 9, 9, 8 and 8. The leader and one follower will crash. Who leads next?',
        'crash 2',
        'crash 1',
        until(({ servers }) => servers.slice(2).every(({ role }) => role === 'looking')),
        cutShort,
      )
      .outcome('Each server votes for itself, with its number and its last zxid: (3, 9), (4, 8) and (5, 8).')
      .scene(
        '(3, 9) beats (4, 8)',
        'Votes are compared by epoch, then by zxid, and only then by number. The epochs are equal here, so (3, 9) beats (4, 8) and (5, 8).',
        until(({ servers }) => servers.every(({ role }) => role !== 'looking')),
        cutShort,
      )
      .scene(
        'No committed write is lost',
        'A committed write is on a quorum of disks, and two quorums always share a server. So the best vote of a quorum has every committed write.',
      )
      .outcome('The new leader has sent the ninth write to both followers.'),
}
