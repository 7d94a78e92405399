/**
 * Mutants that no invariant detects, each with the reason why that is right. `zoospec mutate` fails for a survivor that is
 * missing here, and for an entry that doesn't survive.
 */

export interface Survivor {
  /** Its id, as `zoospec mutate --list` prints it. */
  readonly mutant: string
  /**
   * `equivalent`: it allows exactly what the spec allows. `liveness only`: it allows less, but nothing wrong.
   * `out of reach`: it differs only beyond any bounds that can be explored.
   */
  readonly kind: 'equivalent' | 'liveness only' | 'out of reach'
  readonly reason: string
}

/** A mutant that no invariant detects, with the reason why that is right. */
const because =
  (kind: Survivor['kind'], reason: string) =>
  (...mutants: readonly string[]): readonly Survivor[] =>
    mutants.map((mutant) => ({ mutant, kind, reason }))

/** Mutants of the recipes' machines that no invariant detects, with reasons. */
const recipeSurvivors: readonly Survivor[] = [
  ...because('equivalent', 'the client asks again, and acts on the answer that it gets then')(
    'lock/acquiring.watching.ZNODE#1/remove',
    'queue/returning.checking.ZNODE#1/remove',
    'queue/taking.checking.ZNODE#1/remove',
    'topic/cleaning.looking.CHILDREN#1/remove',
    'topic/following.reading.ZNODE#1/remove',
  ),
  ...because('equivalent', 'the next session answers what was asked, and has none of the client’s znodes')(
    'barrier/entering.ENDED/remove',
    'lock/leaving.ENDED/remove',
    'semaphore/leaving.ENDED/remove',
    'topic/cleaning.ENDED/remove',
    'value/replacing.ENDED/remove',
    'value/setting.ENDED/remove',
  ),
  ...because('equivalent', 'what the client remembers is replaced before it is used')(
    'barrier/entering.opening.DONE/drop-action-pass',
    'barrier/entering.opening.REFUSED/drop-action-forget',
    'barrier/in.ENDED/drop-action-forget',
    'barrier/leaving.ENDED/drop-action-forget',
    'barrier/leaving.looking.CHILDREN#1/drop-action-forget',
    'barrier/leaving.closing.DONE/drop-action-forgetEmpty',
    'barrier/leaving.closing.LOST/drop-action-forgetEmpty',
    'barrier/leaving.closing.REFUSED/drop-action-forgetEmpty',
    'lock/acquiring.ENDED/drop-action-forget',
    'lock/holding.ENDED/drop-action-forget',
    'lock/leaving.ENDED/drop-action-forget',
    'lock/leaving.deleting.DONE/drop-action-forget',
    'lock/leaving.deleting.REFUSED/drop-action-forget',
    'lock/leaving.looking.CHILDREN#1/drop-action-forget',
    'queue/handling.ENDED/drop-action-letGo',
    'queue/returning.ENDED/drop-action-letGo',
    'queue/returning.checking.ZNODE#2/drop-action-letGo',
    'queue/returning.deleting.DONE/drop-action-letGo',
    'queue/taking.ENDED/drop-action-letGo',
    'queue/taking.RELEASE/drop-action-letGo',
    'queue/taking.checking.ZNODE#2/drop-action-letGo',
    'queue/taking.claiming.REFUSED/drop-action-letGo',
    'semaphore/holding.ENDED/drop-action-forget',
    'semaphore/leaving.ENDED/drop-action-forget',
    'semaphore/leaving.deleting.DONE/drop-action-forget',
    'semaphore/leaving.deleting.REFUSED/drop-action-forget',
    'topic/cleaning.deleting.DONE/drop-action-letGo',
    'topic/cleaning.deleting.LOST/drop-action-letGo',
    'topic/cleaning.deleting.REFUSED/drop-action-letGo',
  ),
  ...because('equivalent', 'the two change different variables')(
    'queue/handling.ENDED/swap-letGo-forgetMark',
    'queue/returning.ENDED/swap-letGo-forgetMark',
    'queue/taking.ENDED/swap-letGo-forgetMark',
  ),
  ...because(
    'liveness only',
    'whether a client wants something, and when it leaves, is the application’s choice',
  )(
    'barrier/in.LEAVE/remove',
    'barrier/out.ENTER/remove',
    'counter/idle.ADD/remove',
    'lock/acquiring.RELEASE/remove',
    'lock/acquiring.creating.RELEASE/remove',
    'lock/holding.RELEASE/remove',
    'lock/idle.ACQUIRE/remove',
    'lock/idle.SHARE/remove',
    'queue/handling.FINISH/remove',
    'queue/handling.RELEASE/remove',
    'queue/idle.PUT/remove',
    'queue/idle.TAKE/remove',
    'queue/taking.RELEASE/remove',
    'queue/taking.checking.RELEASE/remove',
    'queue/taking.claiming.RELEASE/remove',
    'queue/taking.reading.RELEASE/remove',
    'queue/taking.syncing.RELEASE/remove',
    'semaphore/acquiring.RELEASE/remove',
    'semaphore/acquiring.creating.RELEASE/remove',
    'semaphore/holding.RELEASE/remove',
    'semaphore/idle.ACQUIRE/remove',
    'topic/idle.CLEAN/remove',
    'topic/idle.PUBLISH/remove',
    'topic/idle.SUBSCRIBE/remove',
    'value/idle.REPLACE/remove',
    'value/idle.SET/remove',
    'value/idle.WATCH/remove',
  ),
  ...because(
    'out of reach',
    'the invariants know readers by their znodes, not by what the application has called',
  )('lock/idle.ACQUIRE/drop-action-asWriter', 'lock/idle.SHARE/drop-action-asReader'),
  ...because('out of reach', 'it shows in the third call of a client, and the bounds have two')(
    'queue/handling.ENDED/drop-action-forgetMark',
    'queue/returning.ENDED/drop-action-forgetMark',
    'queue/taking.ENDED/drop-action-forgetMark',
    'topic/cleaning.ENDED/drop-action-restart',
    'topic/following.ENDED/drop-action-restart',
    'topic/joining.ENDED/drop-action-restart',
    'topic/publishing.ENDED/drop-action-forgetMark',
  ),
  ...because('liveness only', 'the place stays behind, so that fewer events are deleted')(
    'topic/following.telling.DONE/drop-action-tell',
    'topic/following.telling.REFUSED/drop-action-tell',
  ),
  ...because(
    'equivalent',
    'a lost answer is always reported before the end of the session',
  )('counter/writing.ENDED/drop-action-doubt'),
  ...because('equivalent', 'the same value is shown again')('value/watching.reading.ZNODE#1/drop-guard'),
  ...because(
    'equivalent',
    'an event stays until its readers have seen it',
  )('topic/following.reading.ZNODE#2/drop-guard'),
]

/** Mutants of the restoration's machine that no invariant detects. */
const restorationSurvivors: readonly Survivor[] = because(
  'liveness only',
  'the restoration has no result, or fails although it could continue; no result is wrong. A test compares the results of a server with the machine',
)(
  'restoration/requested.LEADS#1/drop-guard',
  'restoration/requested.LEADS#2/remove',
  'restoration/requested.SERVES/remove',
  'restoration/requested.ENDED/remove',
  'restoration/endingEpoch.SERVES#1/negate-guard',
  'restoration/endingEpoch.SERVES#1/drop-guard',
  'restoration/endingEpoch.SERVES#1/remove',
  'restoration/endingEpoch.SERVES#2/remove',
  'restoration/endingEpoch.ENDED/remove',
  'restoration/replaced.SERVES#2/remove',
  'restoration/replaced.SERVES#3/remove',
  'restoration/replaced.ENDED/remove',
)

/** Mutants of the client's machine that no invariant detects, with reasons. */
const clientSurvivors: readonly Survivor[] = [
  ...because('equivalent', 'a request may be sent just before it is cancelled')(
    'client/CANCEL/drop-action-withdraw',
    'client/CANCEL/remove',
  ),
  ...because('equivalent', 'the action is a name, and the world beside the machine does what it says')(
    'client/waiting.ATTEMPT/drop-action-greet',
    'client/connected.CLOSE/drop-action-closeSession',
    'client/greeting.WELCOME#1/drop-action-setWatches',
    'client/greeting.WELCOME#1/swap-setWatches-sendReads',
    'client/greeting.WELCOME#2/drop-action-setWatches',
    'client/greeting.WELCOME#2/swap-takeSession-setWatches',
    'client/greeting.WELCOME#2/swap-setWatches-sendWaiting',
    'client/greeting.WELCOME#3/drop-action-setWatches',
    'client/greeting.WELCOME#3/swap-takeSession-setWatches',
    'client/greeting.WELCOME#3/swap-setWatches-sendWaiting',
  ),
  ...because(
    'liveness only',
    'the client gives up a session that it could keep',
  )('client/greeting.WELCOME#2/remove'),
  ...because('liveness only', 'reads wait until there is a server with a quorum')(
    'client/greeting.WELCOME#1/drop-action-sendReads',
    'client/readOnly.ASK/drop-action-sendReads',
    'client/readOnly.ASK/swap-enqueue-sendReads',
    'client/readOnly.ASK/remove',
  ),
  ...because(
    'equivalent',
    'only reads are sent, and the next server gets them again',
  )('client/readOnly.LOST/drop-action-failWrites'),
  ...because('liveness only', 'whether a client is closed is the application’s choice')(
    'client/waiting.CLOSE/remove',
    'client/greeting.CLOSE/remove',
    'client/connected.CLOSE/remove',
    'client/readOnly.CLOSE/remove',
    'client/expired.CLOSE/remove',
  ),
]

/** Mutants of the machine `answers` that no invariant detects. */
const answersSurvivors: readonly Survivor[] = [
  ...because('liveness only', 'clients have the other servers')('answers/away.FOLLOW/remove'),
  ...because('equivalent', 'the two actions change different variables')(
    'answers/following.ASK#2/swap-keep-forwardSync',
    'answers/leading.ASK#2/swap-keep-delaySync',
    'answers/leading.WRITTEN/swap-finishWrite-finishSyncs',
  ),
  ...because(
    'equivalent',
    'a sync that waits for no proposal still comes after everything that was committed before it',
  )('answers/leading.ASK#2/remove', 'answers/leading.SYNC#1/remove'),
  ...because(
    'out of reach',
    'a SYNC too many does harm only if a quorum without its learner commits the next write, which takes three servers',
  )('answers/leading.CLOSED/drop-action-dropSyncs', 'answers/leading.CLOSED/remove'),
]

const asserts = because(
  'equivalent',
  'the other side never sends what the guard refuses; if a change does, BROADCAST-82 detects it',
)
const commutes = because(
  'equivalent',
  'the two actions change different variables, and nothing can happen between them; “send early” mutants separate them',
)
const notSent = because(
  'equivalent',
  'PING, SYNC and REVALIDATE change no state (BROADCAST-59), and the models for mutants never send them in this state; spec/broadcast tests them',
)
const nothingToDo = because('equivalent', 'the actions change nothing if the guard fails')

const failsLess = because(
  'equivalent',
  'a disk only fails during a write, so there are the same faults or fewer',
)

const mayBeSaved = because('equivalent', 'snapshots are optional')

const endsAnyway = because(
  'liveness only',
  'a cut link ends the connection with CLOSED at both ends anyway; giving up is only faster',
)

export const survivors: readonly Survivor[] = [
  // Session
  ...because('equivalent', 'the transition changes nothing')(
    'session/attached.LEARNER_SILENT/remove',
    'session/detached.LEARNER_SILENT/remove',
  ),

  // Server
  ...because('equivalent', 'a restart loads the tree from disk, whatever is in memory')(
    'server/looking.CRASH/drop-action-loseMemory',
    'server/following.CRASH/drop-action-loseMemory',
    'server/leading.CRASH/drop-action-loseMemory',
  ),
  ...because('liveness only', 'a server that can’t crash has fewer faults')('election/CRASH/remove'),
  ...because(
    'equivalent',
    'the accepted epoch is written first, so it is never behind',
  )('server/down.START#2/drop-guard'),

  ...because(
    'equivalent',
    'the vote of a server that crashed between writing log and epoch never decides: every quorum has a server that was synchronized in that epoch',
  )(
    'server/down.START#1/negate-guard',
    'server/down.START#1/drop-guard',
    'server/down.START#1/drop-action-raiseEpoch',
    'server/down.START#1/drop-action-load',
    'server/down.START#1/swap-raiseEpoch-load',
    'server/down.START#1/remove',
    'server/down.START#1/send-early',
  ),

  // Election
  ...because(
    'equivalent',
    'a server that keeps its round begins a later one, which is allowed too',
  )('election/CRASH/drop-action-forget'),
  ...because(
    'liveness only',
    'an observer asks again, and servers that have settled answer',
  )('election/looking.NOTIFICATION#1/drop-action-answerNonVoter'),
  ...because(
    'liveness only',
    'a lagging server learns of the round when votes are sent again (ELECTION-35)',
  )('election/looking.NOTIFICATION#3/drop-action-answerLagging'),
  ...because(
    'equivalent',
    'within the bounds, every zxid is known and every vote is for a voter; spec/election tests ELECTION-22 and ELECTION-32',
  )('election/looking.NOTIFICATION#4/remove'),
  ...because(
    'equivalent',
    'within the bounds, no server is empty; spec/election tests ELECTION-22',
  )('election/looking.NOTIFICATION#2/remove'),
  ...because(
    'equivalent',
    'the vote is still recorded (ELECTION-55), and counted when votes are sent again',
  )('election/looking.NOTIFICATION#7/remove'),
  ...because(
    'liveness only',
    'a server that adopted a vote has recorded it, settles, and notifies the elected server',
  )('election/looking.NOTIFICATION#7/drop-action-record'),
  ...because(
    'liveness only',
    'the server joins by votes from outside of its round instead (ELECTION-54)',
  )('election/looking.NOTIFICATION#8/remove'),
  ...because(
    'equivalent',
    'nothing depends on the wait (ELECTION-48): votes that arrive in it are sent again',
  )(
    'election/looking.settling.NOTIFICATION/negate-guard',
    'election/looking.settling.NOTIFICATION/drop-guard',
    'election/looking.settling.NOTIFICATION/remove',
  ),
  ...because('equivalent', 'an observer that asks is looking, so it gets an answer anyway (ELECTION-36)')(
    'election/following.NOTIFICATION#1/remove',
    'election/leading.NOTIFICATION#1/remove',
  ),
  ...because(
    'liveness only',
    'unrequested answers change no server (ELECTION-37), and only cost time (ELECTION-63)',
  )(
    'election/following.NOTIFICATION#1/negate-guard',
    'election/following.NOTIFICATION#1/drop-guard',
    'election/following.NOTIFICATION#2/drop-guard',
    'election/leading.NOTIFICATION#1/negate-guard',
    'election/leading.NOTIFICATION#1/drop-guard',
    'election/leading.NOTIFICATION#2/drop-guard',
  ),
  ...because('equivalent', 'notifications go only to voters (ELECTION-31)')(
    'election/observing.NOTIFICATION#1/negate-guard',
    'election/observing.NOTIFICATION#1/drop-guard',
    'election/observing.NOTIFICATION#1/drop-action-answer',
    'election/observing.NOTIFICATION#1/remove',
    'election/observing.NOTIFICATION#2/negate-guard',
    'election/observing.NOTIFICATION#2/drop-guard',
    'election/observing.NOTIFICATION#2/drop-action-answer',
    'election/observing.NOTIFICATION#2/remove',
    'election/observing.ESTABLISHED/drop-action-updateEpoch',
  ),
  ...because(
    'liveness only',
    'the observer asks when it sends its vote again (ELECTION-35), and its vote never counts',
  )('election/observing.LOOK/drop-action-beginRound'),

  // Learner
  ...endsAnyway(
    'follower/discovery.GIVE_UP/drop-action-closeConnection',
    'follower/discovery.GIVE_UP/remove',
    'follower/synchronization.GIVE_UP/drop-action-closeConnection',
    'follower/synchronization.GIVE_UP/remove',
  ),
  ...because(
    'liveness only',
    'the learner’s next connection replaces the old one',
  )('follower/discovery.awaitingLeaderInfo.LEADERINFO#3/drop-action-closeConnection'),
  ...because(
    'equivalent',
    'the learner writes a snapshot instead of a log, which only costs time (BROADCAST-41)',
  )('follower/synchronization.awaitingSync.DIFF#2/drop-action-beginDiff'),
  ...because(
    'equivalent',
    'before the first packet, memory has nothing of the synchronization',
  )('follower/synchronization.awaitingSync.TRUNC#1/drop-action-forgetSynchronization'),
  ...commutes(
    'follower/discovery.awaitingLeaderInfo.LEADERINFO#2/swap-rememberEpoch-ackEpochAgain',
    'follower/discovery.acceptingEpoch.WRITE/swap-writeAcceptedEpoch-ackEpoch',
    'follower/synchronization.GIVE_UP/swap-closeConnection-forgetSynchronization',
    'follower/synchronization.awaitingSync.TRUNC#1/swap-closeConnection-forgetSynchronization',
  ),
  ...because('equivalent', 'in the models, a learner connects in the step that ends its election')(
    'follower/elected.DISK_ERROR/drop-action-closeConnection',
    'follower/elected.DISK_ERROR/remove',
  ),
  ...asserts(
    'follower/synchronization.awaitingSync.TRUNC#2/drop-guard',
    'follower/synchronization.awaitingSync.SNAP/drop-guard',
    'follower/synchronization.receiving.PROPOSAL#1/drop-guard',
    'follower/synchronization.receiving.COMMIT#2/drop-guard',
    'follower/synchronization.receiving.INFORM#2/drop-guard',
  ),
  ...nothingToDo('follower/synchronization.receiving.NEWLEADER#2/drop-guard'),

  ...because(
    'equivalent',
    'starting over is always correct, and only costs time',
  )('follower/synchronization.awaitingSync.TRUNC#1/drop-guard'),
  ...because(
    'liveness only',
    'the learner returns unchanged and gets TRUNC again, until its leader is established and sends a snapshot',
  )(
    'follower/synchronization.awaitingSync.TRUNC#1/drop-action-startOver',
    'follower/synchronization.awaitingSync.TRUNC#1/swap-forgetSynchronization-startOver',
  ),
  ...because(
    'equivalent',
    'the learner acknowledges no proposal before the write is done, so no write of the epoch depends on it',
  )('follower/synchronization.writingEpoch.WRITE/send-early'),
  ...because(
    'equivalent',
    'the leader ignores this acknowledgement (BROADCAST-57)',
  )('follower/synchronization.awaitingUptodate.UPTODATE#1/drop-action-ackUptodate'),
  ...commutes(
    'follower/synchronization.awaitingUptodate.UPTODATE#1/swap-ackUptodate-startServing',
    'follower/synchronization.writingEpoch.WRITE/swap-writeCurrentEpoch-ackNewLeader',
  ),
  ...asserts(
    'follower/broadcast.PROPOSAL/drop-guard',
    'follower/synchronization.awaitingUptodate.COMMIT/drop-guard',
    'follower/synchronization.awaitingUptodate.INFORM/drop-guard',
    'follower/synchronization.awaitingUptodate.PROPOSAL/drop-guard',
    'follower/synchronization.receiving.NEWLEADER#3/drop-guard',
  ),
  ...notSent(
    'follower/synchronization.awaitingUptodate.PING/drop-action-answerPing',
    'follower/synchronization.awaitingUptodate.PING/remove',
  ),

  // Leader
  ...because(
    'liveness only',
    'the leader may propose an epoch that some learners have passed; they leave, and the next election tries again',
  )('leader/discovery.awaitingLearners.FOLLOWERINFO#1/drop-guard'),
  ...because(
    'equivalent',
    'the elected server has the best vote of a quorum, so later writes of others were never committed; synchronization removes them',
  )('leader/discovery.awaitingEpochAcks.ACKEPOCH#1/remove'),
  ...because(
    'equivalent',
    'a quorum without the leader has the epoch on disk, and the leader restores it from its log at a restart (BROADCAST-14)',
  )('leader/synchronization.writingEpoch.WRITE#1/drop-action-writeCurrentEpoch'),
  ...because(
    'liveness only',
    'the leader’s write waits for a quorum of followers',
  )('leader/synchronization.writingEpoch.WRITE#2/remove'),
  ...['CLIENT', 'REQUEST'].flatMap((event) =>
    because(
      'out of reach',
      'an epoch has 2^32 - 1 zxids; test/spec/ensemble/explored.test.ts explores epochs with few',
    )(
      `leader/broadcast.${event}#1/drop-action-closeLearners`,
      `leader/broadcast.${event}#1/drop-action-flushLog`,
      `leader/broadcast.${event}#1/drop-action-catchUpWithLog`,
      `leader/broadcast.${event}#1/swap-closeLearners-flushLog`,
      `leader/broadcast.${event}#1/swap-flushLog-catchUpWithLog`,
      `leader/broadcast.${event}#1/remove`,
    ),
  ),
  ...commutes(
    'leader/GIVE_UP/swap-closeLearners-flushLog',
    'leader/discovery.acceptingEpoch.WRITE#1/swap-writeAcceptedEpoch-offerEpoch',
    'leader/discovery.acceptingEpoch.WRITE#2/swap-writeAcceptedEpoch-offerEpoch',
    'leader/synchronization.writingEpoch.WRITE#1/swap-writeCurrentEpoch-establish',
    'leader/synchronization.writingEpoch.WRITE#1/swap-establish-sendUptodate',
    'leader/synchronization.awaitingNewLeaderAcks.ACK#1/swap-addSynced-establish',
    'leader/synchronization.awaitingNewLeaderAcks.ACK#1/swap-establish-sendUptodate',
  ),
  ...asserts(
    'leader/discovery.awaitingEpochAcks.ACKEPOCH#3/drop-guard',
    'leader/synchronization.ACKEPOCH/drop-guard',
    'leader/synchronization.SYNCHRONIZED#2/drop-guard',
    'leader/synchronization.writingEpoch.ACK/drop-guard',
    'leader/synchronization.awaitingNewLeaderAcks.ACK#2/drop-guard',
  ),
  ...asserts(
    'leader/broadcast.ACK#3/drop-guard',
    'leader/broadcast.ACK#4/drop-guard',
    'leader/broadcast.ACKEPOCH/drop-guard',
    'leader/broadcast.SYNCHRONIZED#2/drop-guard',
  ),
  ...nothingToDo('leader/broadcast.LOG/drop-guard'),
  ...notSent('leader/broadcast.SYNC/remove', 'leader/broadcast.REVALIDATE/remove'),
  ...mayBeSaved('leader/broadcast.SNAPSHOT/drop-action-writeSnapshot', 'leader/broadcast.SNAPSHOT/remove'),
  ...failsLess(
    'leader/broadcast.DISK_ERROR/negate-guard',
    'leader/broadcast.DISK_ERROR/drop-guard',
    'leader/broadcast.DISK_ERROR/remove',
  ),
  ...commutes(
    'leader/broadcast.DISK_ERROR/swap-closeLearners-catchUpWithLog',
    'leader/broadcast.DISK_ERROR/swap-loseOldest-closeLearners',
  ),

  // Learner, in broadcast
  ...because(
    'equivalent',
    'repeated acknowledgements are ignored, or count once (BROADCAST-57)',
  )('follower/broadcast.LOG/drop-guard'),
  ...asserts('follower/broadcast.COMMIT/drop-guard', 'follower/broadcast.INFORM/drop-guard'),
  ...mayBeSaved('follower/broadcast.SNAPSHOT/drop-action-writeSnapshot'),
  ...notSent('follower/broadcast.SYNC/remove', 'follower/broadcast.REVALIDATE/remove'),
  ...failsLess(
    'follower/broadcast.DISK_ERROR/negate-guard',
    'follower/broadcast.DISK_ERROR/drop-guard',
    'follower/broadcast.DISK_ERROR/remove',
  ),
  ...commutes(
    'follower/broadcast.DISK_ERROR/swap-loseOldest-closeConnection',
    'follower/broadcast.DISK_ERROR/swap-closeConnection-catchUpWithLog',
    'follower/broadcast.GIVE_UP/swap-closeConnection-flushLog',
  ),
  ...endsAnyway(
    'follower/broadcast.GIVE_UP/drop-action-closeConnection',
    'follower/broadcast.GIVE_UP/remove',
  ),

  ...clientSurvivors,
  ...recipeSurvivors,
  ...because('equivalent', 'the transition changes nothing')('watchLife/noWatch.READ#4/remove'),
  ...because(
    'equivalent',
    'other modes are refused before (WATCHER-26)',
  )('watchLife/noWatch.ADD_WATCH#2/drop-guard'),
  ...restorationSurvivors,
  ...answersSurvivors,
]
