/**
 * Apache's metrics of parts that zoospec doesn't have. Prometheus gets them without values, because dashboards draw them;
 * `mntr` leaves them out.
 */
import { alone, type Family, gauge } from './family.js'
import { Summary } from './summary.js'

const namesIn = (text: string): readonly string[] => text.trim().split(/\s+/)

export const absentCounters = namesIn(`
  add_dead_watcher_stall_time cnxn_closed_without_zk_server_running dead_watchers_cleared
  dead_watchers_queued ensemble_auth_fail ensemble_auth_skip ensemble_auth_success insecure_admin_count
  outstanding_changes_queued outstanding_changes_removed prep_processor_request_queued
  requests_not_forwarded_to_commit_processor response_packet_cache_hits response_packet_cache_misses
  response_packet_get_children_cache_hits response_packet_get_children_cache_misses
  restore_error_count restore_rate_limited_count skip_learner_request_to_next_processor_count
  snapshot_error_count snapshot_rate_limited_count stale_replies stale_requests tls_handshake_exceeded
  unsuccessful_handshake
`)

export const absentSummaries = namesIn(`
  close_session_prep_time commit_commit_proc_req_queued commit_process_time
  concurrent_request_processing_in_commit_processor dead_watchers_cleaner_latency inflight_diff_count
  inflight_snap_count learner_handler_qp_size learner_handler_qp_time_ms
  learner_request_processor_queue_size local_write_committed_time_ms netty_queued_buffer_capacity
  om_commit_process_time_ms om_proposal_process_time_ms pending_session_queue_size prep_process_time
  prep_processor_queue_size prep_processor_queue_time_ms proposal_process_time read_commit_proc_issued
  read_commit_proc_req_queued read_commitproc_time_ms read_final_proc_time_ms
  reads_after_write_in_session_queue reads_issued_from_session_queue requests_in_session_queue restore_time
  server_write_committed_time_ms session_queues_drained socket_closing_time sync_process_time
  sync_processor_queue_and_flush_time_ms sync_processor_queue_size sync_processor_queue_time_ms
  time_waiting_empty_pool_in_commit_processor_read_ms write_batch_time_in_commit_processor
  write_commit_proc_issued write_commit_proc_req_queued write_commitproc_time_ms write_final_proc_time_ms
`)

/** Java's alone. */
const absentGauges: readonly string[] = ['jvm_classes_loaded', 'jvm_threads_deadlocked']

const help = 'Always empty: zoospec has no such part'

export const absentFamilies: readonly Family[] = [
  ...absentGauges.map((name) => gauge(name, 0, help)),
  ...absentCounters.map((name): Family => ({ name, type: 'counter', help, samples: alone(0) })),
  ...absentSummaries.map((name): Family => ({
    name,
    type: 'summary',
    help,
    detail: 'median',
    samples: alone(new Summary()),
  })),
]
