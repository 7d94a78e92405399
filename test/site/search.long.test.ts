/** The search over the built site, with a newcomer's words. */
// runner: computes, alone, needs site
import { readFileSync } from 'node:fs'
import test from 'ava'
import type { SpecIndex } from '../../src/base/rules/spec-index.js'
import { excerpt } from '../../src/site/search/excerpt.js'
import type { SearchRow } from '../../src/site/search/search-rows.js'
import { createSearch } from '../../src/site/search/site-search.js'

const search = await createSearch(JSON.parse(readFileSync('dist/site/search.json', 'utf8')) as SearchRow[])
const find = (typed: string) => search(typed).hits
const first = (typed: string) => find(typed)[0]?.row.to

const firstPages = {
  'stale read': 'concepts',
  Paxos: 'concepts',
  ConnectedReadOnly: 'session',
  'data model': 'concepts',
  'optimistic locking': 'concepts',
  'what is a znode': 'concepts',
  'ephemeral nodes': 'concepts',
  'what are observers for?': 'concepts',
  'consistency guarantees': 'concepts',
  'compare and set': 'concepts',
  'leader election': 'how-servers-agree',
  'split brain': 'how-servers-agree',
  'two-phase commit': 'how-servers-agree',
  'what happens when the leader dies': 'index',
  'getting started': 'index',
  'how many servers do I need': 'running',
  'ZooKeeper vs Raft': 'how-servers-agree',
  'service discovery': 'concepts',
  'connection loss': 'using-the-client',
  permissions: 'acl',
  quota: 'tree',
  chroot: 'client',
  snapshot: 'concepts',
  NoNodeException: 'wire',
  tickTime: 'configuration',
  docker: 'running',
  prometheus: 'running',
  backups: 'backup',
  kerberos: 'running',
  'add a server': 'changing-members',
}

test('30 queries of newcomers each find their page first', (t) => {
  const found = Object.keys(firstPages).map((typed) => [typed, first(typed)?.replace(/\.html.*/, '')])
  t.deepEqual(Object.fromEntries(found), firstPages)
})

const termsByPlace = {
  'concepts.html#glossary.fencing-token': ['fencing token'],
  'concepts.html#glossary.transaction-log': ['write-ahead log', 'WAL', 'log compaction'],
  'concepts.html#sessions': ['GC pause', 'failure detector', 'clock skew'],
  'concepts.html#versions-optimistic-locking': ['compare and swap', 'ACID'],
  'concepts.html#what-isnt-guaranteed-stale-reads-and-sync': ['read your writes', 'eventual consistency'],
  'concepts.html#leader-followers-and-observers': ['CAP theorem', 'high availability', 'read replica'],
  'how-servers-agree.html': ['consensus', 'state machine replication'],
  'how-servers-agree.html#a-write-gets-no-answer': ['exactly once'],
  'how-servers-agree.html#why-no-write-is-lost': ['Byzantine'],
  'using-the-client.html#retrying': ['exponential backoff'],
  'running.html#limits': ['backpressure', 'rate limiting'],
  'upgrading.html#a-rolling-upgrade': ['rolling upgrade'],
  'running.html#is-it-alive-is-it-ready': ['health check'],
  'running.html#tls-for-clients': ['mTLS'],
  'deviations.html': ['where Apache deviates'],
  'changing-members.html': ['scale'],
  'backup.html': ['disaster recovery'],
}

test('terms of distributed systems find their explanation among the first three hits', (t) => {
  for (const [place, terms] of Object.entries(termsByPlace))
    for (const typed of terms) {
      const places = find(typed)
        .slice(0, 3)
        .map(({ row }) => row.to)
      t.true(places.includes(place), `${typed}: ${places.join(', ')}`)
    }
})

test('words of code, tables and posters are found at their places', (t) => {
  t.is(first('getShortestPaths'), 'importing.html#machines')
  t.is(first('-101'), 'wire.html#errors.-101')
  t.is(first('ConnectedReadOnly'), 'session.html#drawing-poster-keeperState')
})

test('a definition or a rule comes before its mentions, also with a typo or unfinished', (t) => {
  for (const typed of ['ephemeral', 'Ephemerals', 'ephemral', 'ephe'])
    t.is(first(typed), 'concepts.html#glossary.ephemeral', typed)
  t.false(
    find('ephemeral')
      .slice(0, 3)
      .some(({ row }) => row.kind === 'name'),
  )
  t.is(first('session-33'), 'session.html#SESSION-33')
})

test('each clause is found by its id, and by its words without its rule', (t) => {
  const { rules } = JSON.parse(readFileSync('dist/spec-index.json', 'utf8')) as SpecIndex
  for (const { id: rule, subsystem, clauses } of rules.filter((each) => each.clauses.length > 1))
    for (const id of [rule, ...clauses.map((each) => each.id)]) t.is(first(id), `${subsystem}.html#${id}`)
  const names = find('counter 0xffffffff').map(({ row }) => row.name)
  t.deepEqual(
    names.filter((name) => name.startsWith('BROADCAST-51')),
    ['BROADCAST-51b'],
  )
})

const checklist = /^traceability\.html(#checklist)?$|^spec\.html#(a-checklist|conformance-classes)/
const givingUp = /^broadcast\.html#(when-a-leader-gives-up|BROADCAST-62)/

test('an implementer’s questions are answered among the first three hits', (t) => {
  for (const [typed, place] of [
    ['rules for a Raft-based server', checklist],
    ['requirements for a server built on Raft', checklist],
    ['which rules must my server implement', checklist],
    ['implementer checklist', checklist],
    ['essential rules', checklist],
    ['when a leader gives up', givingUp],
    ['when does the leader step down', givingUp],
    ['leader giving up', givingUp],
  ] as const) {
    const places = find(typed)
      .slice(0, 3)
      .map(({ row }) => row.to)
    t.true(
      places.some((to) => place.test(to)),
      `${typed}: ${places.join(', ')}`,
    )
  }
})

test('an error is found as Java prints it', (t) => {
  t.is(first('KeeperErrorCode = Session expired for /a'), 'wire.html#errors.-112')
  t.is(first('KeeperErrorCode = Directory not empty for /a'), 'wire.html#errors.-111')
  t.is(first('org.apache.zookeeper.KeeperException$NoNodeException'), 'wire.html#errors.-101')
})

test('words that no page has find nothing', (t) => {
  for (const typed of ['', ' ?* ', 'xylophone', 'session-999']) t.deepEqual(find(typed), [], typed)
})

test('a synonym finds the pages’ own words', (t) => {
  t.is(first('zxid overflow'), 'log-messages.html#zxid-lower-32-bits-have-rolled-over')
  t.is(first('temporary'), first('ephemeral'))
})

test('the search names an unknown word, and searches for the others', (t) => {
  t.deepEqual(search('quota xylophone'), { hits: find('quota'), notes: ['No page contains “xylophone”.'] })
  t.deepEqual(search('qourum').notes, ['No page contains “qourum” (read as “quorum”).'])
  t.deepEqual(search('how do I reboot a cluster?').notes, [])
})

test('a pasted log line finds its message alone, or is called unknown', (t) => {
  const start = '2026-01-01 12:00:00,000 [myid:1] - WARN [QuorumPeer:Follower@128] -'
  t.deepEqual(
    find(`${start} Got zxid 0x200000001 expected 0x1`).map(({ row }) => row.to),
    ['log-messages.html#got-zxid--expected'],
  )
  t.regex(search(`${start} The leader has a new hat`).notes.join(), /none of the known log messages/)
})

test('an excerpt is the passage with the most terms', (t) => {
  const filler = 'and so on '.repeat(30)
  const chunks = excerpt(`A read ${filler}reads are stale ${filler}`, ['stale', 'read'])
  t.regex(chunks.join('|'), /^… [a-z ]+\|reads\| are \|stale\|[a-z ]+ …$/)
})

test('an operation and a question find their rules', (t) => {
  t.true(find('setWatches').some(({ row }) => row.name.startsWith('WATCHER-60')))
  const answers = find('what happens to watches when a session moves').slice(0, 6)
  t.true(answers.some(({ row }) => row.name.startsWith('SESSION-45')))
})

test('mistyped words and ids, and a diagram’s subject, find their place among the first three', (t) => {
  const places = {
    ephermal: /glossary\.ephemeral$/,
    wach: /glossary\.watch$/,
    zxdi: /glossary\.zxid$/,
    'ELECTON-47': /#ELECTION-47$/,
    'election 47': /#ELECTION-47$/,
    session33: /#SESSION-33$/,
    'watcher diagram': /#drawing-overview-watchLife$/,
    'diagram of sessions': /#drawing-\w+-session$/,
  }
  for (const [typed, place] of Object.entries(places)) {
    const first3 = find(typed)
      .slice(0, 3)
      .map(({ row }) => row.to)
    t.true(
      first3.some((to) => place.test(to)),
      `${typed}: ${first3.join(' ')}`,
    )
  }
  t.false(find('ELECTION-47').some(({ row }) => row.to.startsWith('traceability.html')))
})
