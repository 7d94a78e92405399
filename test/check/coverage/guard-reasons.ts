/** Why the runs of `guard-runs.ts` see some guards only true, only false, or not at all. */

/** No model steps these machines. */
export const machinesWithoutModel = ['authentication', 'localSession', 'readOnlyService', 'tls']

export const guardReasons: Readonly<Record<string, readonly string[]>> = {
  'it is the complement of the guards before it': [
    'permission/request.REQUEST#8 needsNone: never false',
    'watchLife/noWatch.ADD_WATCH#2 isRecursive: never false',
    'watcher/watching.data.ADD_WATCH#2 isRecursive: never false',
    'watcher/watching.child.ADD_WATCH#2 isRecursive: never false',
    'service/serve#16 isRead: never false',
    'leader/OBSERVERINFO#1 hasNewerMembers: never false',
    'leader/broadcast.SYNCHRONIZED#2 isSynchronizing: never false',
  ],
  "the spec's leader sends no transaction up to the zxid of its snapshot": [
    'follower/synchronization.receiving.PROPOSAL#2 isInSnapshot: never evaluated',
    'follower/synchronization.receiving.COMMIT#3 isInSnapshot: never evaluated',
    'follower/synchronization.receiving.COMMITANDACTIVATE#3 isInSnapshot: never evaluated',
    'follower/synchronization.receiving.INFORM#3 isInSnapshot: never evaluated',
    'follower/synchronization.receiving.INFORMANDACTIVATE#3 isInSnapshot: never evaluated',
  ],
  'a gap of these runs: it needs a server that missed a reconfig, which they show only at other transitions with this guard':
    [
      'leader/FOLLOWERINFO#1 hasNewerMembers: never evaluated',
      'leader/discovery.awaitingLearners.FOLLOWERINFO#2 isAdmitted: never false',
      'leader/discovery.acceptingEpoch.FOLLOWERINFO#1 isAdmitted: never false',
      'leader/discovery.awaitingEpochAcks.FOLLOWERINFO#1 isAdmitted: never false',
      'leader/synchronization.FOLLOWERINFO#1 isAdmitted: never false',
      'leader/synchronization.SYNCHRONIZED#1 wouldSkipMembers: never true',
      'leader/synchronization.SYNCHRONIZED#2 isSynchronizing: never false',
      'leader/broadcast.FOLLOWERINFO#1 isAdmitted: never false',
      'leader/broadcast.OBSERVERINFO#1 isAdmitted: never false',
    ],
  'a correct peer never sends what it refuses; BROADCAST-82 reports a variant that does': [
    'leader/discovery.awaitingEpochAcks.ACKEPOCH#3 isOffered: never false',
    'leader/synchronization.ACKEPOCH#1 isOffered: never false',
    'leader/synchronization.writingEpoch.ACK#1 isNewLeaderAck: never false',
    'leader/synchronization.awaitingNewLeaderAcks.ACK#2 isNewLeaderAck: never false',
    'leader/broadcast.ACK#4 isCommittedAck: never false',
    'leader/broadcast.ACKEPOCH#1 isOffered: never false',
    'follower/synchronization.awaitingSync.TRUNC#2 hasPossibleZxid: never false',
    'follower/synchronization.awaitingSync.SNAP#1 hasPossibleZxid: never false',
    'follower/synchronization.receiving.PROPOSAL#1 isNextProposal: never false',
    'follower/synchronization.receiving.COMMIT#2 isCommitOfKept: never false',
    'follower/synchronization.receiving.COMMITANDACTIVATE#2 isCommitOfKept: never false',
    'follower/synchronization.receiving.INFORM#2 isNextProposal: never false',
    'follower/synchronization.receiving.INFORMANDACTIVATE#2 isNextProposal: never false',
    'follower/synchronization.receiving.NEWLEADER#3 isOfEpoch: never false',
    'follower/synchronization.awaitingUptodate.PROPOSAL#1 isNextProposal: never false',
    'follower/synchronization.awaitingUptodate.COMMIT#1 isCommitOfKept: never false',
    'follower/synchronization.awaitingUptodate.COMMITANDACTIVATE#1 isCommitOfKept: never false',
    'follower/synchronization.awaitingUptodate.INFORM#1 isNextProposal: never false',
    'follower/synchronization.awaitingUptodate.INFORMANDACTIVATE#1 isNextProposal: never false',
    'follower/broadcast.PROPOSAL#1 isNextProposal: never false',
    'follower/broadcast.COMMIT#1 isNextCommit: never false',
    'follower/broadcast.INFORM#1 isNextProposal: never false',
    'follower/broadcast.COMMITANDACTIVATE#2 isNextActivation: never false',
    'follower/broadcast.INFORMANDACTIVATE#2 isNextProposal: never false',
  ],
  'the accepted epoch is written before the current one': ['server/down.START#2 isConsistent: never false'],
  'a gap of these runs: the server must lose its backup to another leader, and lead again before it has served':
    ['restoration/replaced.SERVES#2 isLeader: never true'],
  'a znode that exists has a parent': ['tree/reap.parent.always#1 parentExists: never false'],
  'no request can give a znode an empty ACL': [
    'permission/checkingEnforcement.always#2 listIsEmpty: never true',
    'acl/asked.JUDGE#2 listIsEmpty: never true',
  ],
  'no model has local sessions': [
    'service/connect#2 getsLocalSession: never true',
    'service/makeGlobal#1 isToBeGlobal: never evaluated',
    'service/serve#14 mayNotOwn: never true',
  ],
  'the model of the service is one server, without reconfig or throttling': [
    'service/serve#8 isReconfig: never true',
    'service/skip#1 isLaterZxid: never evaluated',
    'service/moved#1 hasWaitingWrite: never evaluated',
    'service/throttle#1 mayThrottle: never evaluated',
  ],
  'the event occurs only on a connection in that state': [
    'service/connect#5 isUnknown: never false',
    'service/disconnect#1 isOpen: never false',
    'service/abandon#1 isGoneAndWaiting: never false',
    'service/request#1 isOpen: never false',
  ],
  'to save states, a lock is released only for the moment of one keep-alive': [
    'lease/connecting.WELCOME#2 isHeld: never false',
  ],
  'nobody deletes the parent, so only exhausted numbers refuse the write': [
    'queue/putting.REFUSED#1 isExhausted: never false',
    'topic/publishing.REFUSED#1 isExhausted: never false',
  ],
  "no model deletes a reader's place": ['topic/following.looking.CHILDREN#1 hasNoPlace: never true'],
  'no model has a server with an empty disk': [
    'election/looking.NOTIFICATION#2 disprovesNewEnsemble: never true',
  ],
  "only operators' procedures run it, and procedures.test.ts shows that it decides a verdict": [
    'history/stopped.START#1 reachesMark: never evaluated',
    'history/looking.OFFER#1 lacksMark: never evaluated',
    'history/looking.OFFER#2 hasDiverged: never evaluated',
  ],
  'a member learns of the loss of its znode first, by ENDED or DELETED': [
    'membership/changing.looking.ZNODE#1 isOwn: never false',
  ],
  'an event stays until its readers have seen it': ['topic/following.reading.ZNODE#2 isThere: never false'],
}
