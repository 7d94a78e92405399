import type { PosterWords } from '../poster-words.js'

export const electionWords: PosterWords = {
  title: 'How a server finds the leader',
  colour: 'looking',
  states: {
    looking: 'sends its vote to all voters; votes of earlier rounds don’t count',
    'looking.collecting': 'waits for the votes of others',
    'looking.counting': 'who has the same vote?',
    'looking.settling': 'waits a moment for a better vote',
    'looking.decided': 'it knows the leader',
    stopped: 'the process is down',
  },
  normal: {
    'looking → looking.counting':
      'a vote arrives; it adopts a better one: greater epoch, then zxid, then sid',
    'looking.counting → looking.settling': 'a quorum has the same vote',
    'looking.settling → looking.decided': 'no better vote has come',
    'looking.decided → leading': 'the vote is for itself',
    'looking.decided → following': 'the vote is for another server',
  },
  other: {
    'stopped → looking': 'it starts a round, and votes for itself',
    'any → looking.decided': 'the members have changed, and name the leader',
    'looking → looking.decided': 'a quorum already has a leader, which confirms it',
    'looking → looking.collecting': 'a server names its leader, and no quorum confirms that yet',
    'looking.counting → looking.collecting': 'no quorum yet',
    'looking.collecting → looking.counting': 'silence: it sends its vote again',
    'looking.decided → observing': 'it is no voter',
  },
  errors: {
    'any → stopped': 'it crashes',
    'following → looking': 'the leader is lost',
    'leading → looking': 'its followers are lost',
    'observing → looking': 'the leader is gone',
  },
}

export const serverWords: PosterWords = {
  title: 'A server of an ensemble',
  colour: 'looking',
  states: {
    down: 'only its disk remains',
    looking: 'no leader is known: it votes',
    leading: 'orders the writes',
    following: 'has a copy, and acknowledges writes',
  },
  normal: {
    'down → looking': 'it starts',
    'looking → leading': 'it is elected',
    'looking → following': 'another server is elected',
  },
  errors: {
    'looking → down': 'it crashes',
    'following → down': 'it crashes',
    'leading → down': 'it crashes',
    'following → looking': 'the leader is gone or silent',
    'leading → looking': 'too few followers are left',
  },
}

export const learnerHandlerWords: PosterWords = {
  title: 'What the leader knows of one follower',
  colour: 'leading',
  states: {
    informed: 'it has connected',
    offered: 'it was sent the new epoch',
    waiting: 'it has accepted; a quorum has not',
    synchronizing: 'the leader looks up what it lacks',
    newLeader: 'it was sent all of it',
    acked: 'it has all of it on disk',
    uptodate: 'it serves clients',
  },
  normal: {
    'informed → offered': 'there is a new epoch',
    'offered → synchronizing': 'it accepts, and a quorum has accepted',
    'synchronizing → newLeader': 'all that it lacks is sent',
    'newLeader → acked': 'it acknowledges',
    'acked → uptodate': 'a quorum has acknowledged',
  },
  other: {
    'offered → waiting': 'it accepts early',
    'waiting → synchronizing': 'a quorum has accepted',
  },
}

export const restorationWords: PosterWords = {
  title: 'A backup is restored to an ensemble',
  colour: 'leading',
  states: {
    requested: 'an operator asks the leader',
    endingEpoch: 'a new epoch must be later than that of the backup',
    replaced: 'the backup is on the disk of the leader, and of no other',
    restored: 'all have the data of the backup',
    unchanged: 'all have the data from before',
    unknown: 'ask the servers which data they have',
  },
  normal: {
    'requested → replaced': 'the leader replaces its data',
    'replaced → restored': 'it is elected again, and the others copy its data',
  },
  other: {
    'requested → endingEpoch': 'the backup is of a later epoch',
    'endingEpoch → requested': 'the same server leads again',
  },
  errors: {
    'requested → unchanged': 'it does not lead any more',
    'endingEpoch → unchanged': 'another server leads now',
    'replaced → unchanged': 'it leads, without the data of the backup',
    'replaced → unknown': 'another server leads now',
  },
}

export const answersWords: PosterWords = {
  title: 'When a member answers clients',
  colour: 'leading',
  states: {
    away: 'it answers nobody',
    leading: 'answers when a write is applied here',
    following: 'answers when a write is applied here',
  },
  normal: {
    'away → leading': 'it serves as the leader',
    'away → following': 'it serves as a follower',
  },
  errors: {
    'leading → away': 'it loses its role: its clients must go elsewhere',
    'following → away': 'it loses its leader: its clients must go elsewhere',
  },
}
