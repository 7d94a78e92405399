/** Elections, and the work of leaders and learners. Times in milliseconds. */
import { MetricGroup } from './metric-group.js'

export class QuorumMetrics extends MetricGroup {
  readonly searches = this.counter('looking_count', 'Times that this server looked for a leader')
  readonly elections = this.summary('election_time', 'Time of an election')
  readonly outages = this.summary('unavailable_time', 'Time without service to clients')
  readonly leaderOutages = this.summary(
    'leader_unavailable_time',
    'Time without service before this server led',
  )
  readonly commits = this.counter('commit_count', 'Proposals committed by this leader')
  readonly quorumAcks = this.summary('quorum_ack_latency', 'Time from a proposal to its quorum', 'quantiles')
  readonly acks = this.summaries(
    'ack_latency',
    'Time from a proposal to the acknowledgement of a server, sampled',
    'quantiles',
  )
  readonly ownAcks = this.summary(
    'proposal_ack_creation_latency',
    "Time until a proposal is in this leader's own log, sampled",
    'quantiles',
  )
  readonly snapshots = this.counter('snap_count', 'Learners that this leader synchronized by a snapshot')
  readonly diffs = this.counter('diff_count', 'Learners that this leader synchronized by transactions')
  readonly revalidations = this.counter('revalidate_count', 'Sessions that learners asked this leader about')
  readonly disloyalty = this.counter(
    'quit_leading_due_to_disloyal_voter',
    'Times that voters left this leader for another',
  )
  readonly resignations = this.counter(
    'resignation_count',
    'Times that this leader resigned because of its disk',
  )
  readonly slowLearners = this.counter(
    'slow_learner_count',
    'Times that writes stopped waiting for a learner',
  )
  readonly droppedLearners = this.counter('dropped_learner_count', 'Learners that this leader disconnected')
  readonly writeWaits = {
    commit: this.counter('write_wait_commit_ms', 'Time that writes waited for the commit of earlier ones'),
    log: this.counter('write_wait_log_ms', "Time that writes waited for this server's log"),
    learner: this.counter('write_wait_learner_ms', 'Time that writes waited for a learner'),
    batch: this.counter('write_wait_batch_ms', 'Time that writes waited for group commit'),
  }
  readonly reportWaits = this.counter(
    'session_report_wait_ms',
    "Time that a learner's late report could delay expiries",
  )
  readonly forwardWaits = this.counter(
    'learner_request_wait_ms',
    "Time that this leader paused a learner's requests",
  )
  readonly diskWaits = this.counter(
    'learner_disk_wait_ms',
    "Time that this learner's disk paused its leader's packets",
  )
  readonly followerSyncs = this.summary(
    'follower_sync_time',
    'Time to synchronize with the leader, as a follower',
  )
  readonly observerSyncs = this.summary(
    'observer_sync_time',
    'Time to synchronize with the leader, as an observer',
  )
  readonly proposals = this.counter('learner_proposal_received_count', 'Proposals received from the leader')
  readonly received = this.counter('learner_commit_received_count', 'Commits received from the leader')
  readonly proposalLatency = this.summary(
    'proposal_latency',
    'Time from a proposal to its arrival here',
    'quantiles',
  )
  readonly commitLatency = this.summary(
    'commit_propagation_latency',
    'Time from a proposal to the arrival of its commit',
    'quantiles',
  )
}
