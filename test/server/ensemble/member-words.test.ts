/** The four-letter words of a leader and an observer. `test/interop/member-monitoring.test.ts` compares them with Apache's. */
import test from 'ava'
import { ask } from '../../../src/base/io/four-letter-words.js'
import { leaderAndObserver } from '../../support/members.js'

test('mntr, srvr and conf report learners, proposals and members', async (t) => {
  const pair = await leaderAndObserver(t)
  await pair.serve(1, 2)
  const word = (sid: 1 | 2, of: string) => ask(pair.server(sid).port, of)
  const metrics = async (sid: 1 | 2) =>
    Object.fromEntries((await word(sid, 'mntr')).split('\n').map((line) => line.split('\t')))
  t.regex(
    await word(1, 'srvr'),
    /^Mode: leader\nNode count: 5\nProposal sizes last\/min\/max: -1\/-1\/-1\n$/m,
  )
  const client = await pair.client(2)
  await client.request({ op: 'setData', path: '/', data: Buffer.alloc(100), version: -1 })
  await client.request({ op: 'exists', path: '/missing/a', watch: false })
  await client.request({ op: 'getChildren', path: '/missing/a', watch: false })
  t.notRegex(await word(2, 'mntr'), /missing_read/)
  const [leader, observer] = [await metrics(1), await metrics(2)]
  t.like(leader, {
    zk_server_state: 'leader',
    zk_peer_state: 'leading - broadcast',
    zk_quorum_size: '1',
    zk_learners: '1',
    zk_synced_followers: '0',
    zk_synced_observers: '1',
    zk_synced_non_voting_followers: '0',
    zk_pending_syncs: '0',
    // The session, then the write: a header of 32 bytes, the change, and 12 bytes of digest.
    zk_min_proposal_size: '48',
    zk_max_proposal_size: '157',
    zk_last_proposal_size: '157',
    zk_commit_count: '2',
    zk_cnt_quorum_ack_latency: '2',
    zk_cnt_election_time: '1',
    zk_cnt_leader_unavailable_time: '1',
    zk_cnt_updatelatency: '0',
  })
  t.true(Number(leader['zk_leader_uptime']) >= 0)
  t.like(observer, {
    zk_peer_state: 'observing - broadcast',
    zk_quorum_size: '1',
    zk_observer_master_id: '1',
    zk_learner_commit_received_count: '2',
    zk_cnt_propagation_latency: '2',
    zk_cnt_unavailable_time: '1',
    zk_cnt_leader_unavailable_time: '0',
    zk_cnt_observer_sync_time: '1',
    zk_cnt_updatelatency: '1',
  })
  t.false('zk_learners' in observer)
  t.regex(await word(1, 'stat'), /\nProposal sizes last\/min\/max: 157\/48\/157\n$/)
  t.false((await word(2, 'srvr')).includes('Proposal'))
  await word(1, 'srst')
  t.regex(await word(1, 'srvr'), /: -1\/-1\/-1\n$/)
  t.like(await metrics(1), { zk_commit_count: '0', zk_cnt_quorum_ack_latency: '0', zk_looking_count: '0' })
  const ports = `electionPort=${pair.electionPort(2)}\nquorumPort=${pair.quorumPort(2)}`
  t.true(
    (await word(2, 'conf')).includes(`\nelectionAlg=3\n${ports}\npeerType=1\nmembership: \nserver.1=127`),
  )
  t.regex(await word(1, 'conf'), /:observer\nversion=0$/)
})
