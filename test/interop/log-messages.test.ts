/** `zoospec explain` knows the warnings and errors in whole logs that Apache's servers, scripts and clients write. */
// runner: alone, needs index
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { freePort } from '../../src/base/io/free-ports.js'
import { logWordings } from '../../src/base/rules/log-wordings.js'
import type { IndexedMessage } from '../../src/base/rules/spec-index.js'
import { explainFrom, readIndex } from '../../src/cli/explain.js'
import { temporaryFolder } from '../support/folders.js'
import { kept } from '../support/output.js'
import { atNight, ifInstalled, rotate } from '../support/skips.js'
import { apacheRelease, canRun, java } from './apache.js'
import { cliMt, run } from './stock.js'
import { failOver, failToStart, loseSession, type Mistake } from './written-logs.js'

type Section = keyof typeof logWordings

const index = readIndex()
const sections = Object.keys(logWordings) as Section[]

function explain(text: string): readonly Section[] {
  const output = kept()
  explainFrom(index, [text, '--json'], output)
  const { messages = [] } = JSON.parse(output.text()) as { messages?: IndexedMessage[] }
  return messages.map(({ heading }) => sections.find((each) => logWordings[each].current[0] === heading)!)
}

/** The sections that may explain a warning, by the class that logs it. The class is independent of our wordings. */
const sectionsOfClass: Readonly<Record<string, readonly Section[]>> = {
  QuorumPeerMain: ['standalone', 'invalidConfig', 'dataDir', 'exits'],
  ZooKeeperServerMain: ['invalidConfig', 'dataDir', 'adminPort', 'exits'],
  ServiceUtils: ['exits'],
  ServerCnxnFactory: ['defaultSettings'],
  QuorumPeer: ['cannotLoad', 'newElection'],
  QuorumCnxManager: ['cannotOpenChannel'],
  RecvWorker: ['electionConnectionBroken'],
  SendWorker: ['electionConnectionBroken'],
  Listener: ['memberPort'],
  ListenerHandler: ['memberPort'],
  Follower: ['leaderLost', 'unexpectedZxid'],
  Learner: ['unexpectedZxid'],
  LeaderConnector: ['leaderUnreachable'],
  SendAckRequestProcessor: ['leaderLost'],
  LearnerHandler: ['learnerLost'],
  ZKDatabase: ['noProposals'],
  NIOServerCnxn: ['clientClosed', 'connectionClosed'],
  SendThread: ['serverSilent', 'serverClosed', 'sessionExpires'],
  ClientCnxn: ['serverSilent', 'serverClosed', 'sessionExpires'],
}

/** Jetty prints the first three at each start. The others depend on timing, and accompany a line that is explained. */
const unexplained =
  /contextPath ends with|Empty contextPath|uncovered http methods|Exception reading or writing challenge|Exception while shutting down acceptor|Ignoring unexpected exception|Failed connect to|An exception was thrown while closing send thread/

/** Checks each warning and error with its stack trace, and that the whole log finds these sections. */
function assertExplained(t: ExecutionContext, log: string, expected: readonly Section[]): void {
  const warnings = log.split(/^(?=\d{4}-\d\d-\d\d )/m).filter((each) => /^.* - (WARN|ERROR) /.test(each))
  t.not(warnings.length, 0)
  for (const warning of warnings) {
    const [first] = explain(warning)
    const [, logger = ''] = /(\w+)@\d+\] - /.exec(warning) ?? []
    t.true(
      first === undefined ? unexplained.test(warning) : sectionsOfClass[logger]?.includes(first) === true,
      `${first}: ${warning}`,
    )
  }
  const found = explain(log)
  t.deepEqual(
    expected.filter((each) => !found.includes(each)),
    [],
  )
}

const mistakes: readonly (readonly [title: string, Mistake, ...Section[]])[] = [
  ['zoo.cfg is missing', { files: { 'zoo.cfg': null } }, 'invalidConfig'],
  ['a comment follows a number', { settings: ['tickTime=2000 # ms'] }, 'invalidConfig'],
  ['a member has no ports', { isMember: true, settings: ['server.3=127.0.0.1'] }, 'invalidConfig'],
  ['myid is missing', { isMember: true, files: { 'data/myid': null } }, 'wrongSid'],
  ['myid is empty', { isMember: true, files: { 'data/myid': '' } }, 'wrongSid'],
  ['myid is no member’s', { isMember: true, files: { 'data/myid': '7' } }, 'wrongSid'],
  ['a folder can’t be created', { settings: ['dataLogDir=./file'], files: { file: '' } }, 'dataDir'],
  [
    'dataLogDir is new',
    { settings: ['dataLogDir=./logs'], files: { 'data/version-2/log.1': '' } },
    'mixedFolders',
  ],
  [
    'dataLogDir has snapshots',
    { settings: ['dataLogDir=./logs'], files: { 'logs/version-2/snapshot.0': '' } },
    'mixedFolders',
  ],
  ['currentEpoch is empty', { isMember: true, files: { 'data/version-2/currentEpoch': '' } }, 'cannotLoad'],
  [
    'acceptedEpoch is behind',
    { isMember: true, files: { 'data/version-2/currentEpoch': '2', 'data/version-2/acceptedEpoch': '1' } },
    'staleEpoch',
  ],
  ['the client port is taken', { takenPort: 'client' }, 'addressInUse'],
  ['the election port is taken', { isMember: true, takenPort: 'election' }, 'memberPort', 'addressInUse'],
  ['the admin port is taken', { takenPort: 'admin' }, 'adminPort', 'addressInUse'],
]

// 3.8.0 has another logger, with another format.
for (const release of ['3.9.6', '3.8.7'] as const) {
  const installed = ifInstalled(canRun(release), 'zookeeper', test.serial)
  const declare = release === apacheRelease ? installed : atNight(installed)

  for (const [sampled, [title, mistake, ...expected]] of rotate(declare, mistakes, mistakes.length))
    sampled(`the log of ${release} is explained if ${title}`, async (t) => {
      assertExplained(t, await failToStart(t, release, mistake), expected)
    })

  declare(`the logs of a failover of ${release} are explained`, async (t) => {
    assertExplained(t, await failOver(t, release), [
      'leaderLost',
      'learnerLost',
      'notificationTimeout',
      'diff',
    ])
  })

  atNight(installed)(`the logs of a lost session of ${release} are explained`, async (t) => {
    const { client, server } = await loseSession(t, release)
    assertExplained(t, client, ['serverSilent', 'serverClosed'])
    assertExplained(t, server, ['sessionExpires'])
    // Only the older client still offers its session to a server after "session timed out".
    const isOlder = release === '3.8.7'
    t.is(/Client session timed out[^]*Unable to reconnect to ZooKeeper service/.test(client), isOlder)
    t.is(client.includes('Client connection timed out'), !isOlder)
  })
}

const zkServer = '/usr/share/zookeeper/bin/zkServer.sh'

ifInstalled(
  existsSync(zkServer),
  'zookeeper',
  test.serial,
)('the failures of zkServer.sh and of Java are explained', async (t) => {
  const folder = temporaryFolder(t)
  const config = join(folder, 'zoo.cfg')
  writeFileSync(config, `dataDir=${folder}\nclientPortAddress=127.0.0.1\nclientPort=${await freePort()}\n`)
  t.true(explain((await run(zkServer, ['status', config])).output).includes('noStatus'))
  const script = readFileSync(zkServer, 'utf8')
  for (const wording of ['FAILED TO START', 'FAILED TO WRITE PID', 'already running as process'])
    t.true(script.includes(wording), wording)
  const { output } = await run(java, ['-cp', folder, 'org.apache.zookeeper.server.quorum.QuorumPeerMain'])
  t.deepEqual(explain(output), ['noMainClass'])
})

ifInstalled(
  cliMt !== undefined,
  'zookeeper-bin',
  test.serial,
)('the C client’s refused connection is explained', async (t) => {
  const { output } = await run(cliMt!, [`127.0.0.1:${await freePort()}`], [500, 'quit'])
  t.deepEqual(explain(output).toSorted(), ['refused', 'serverClosed'], output)
})
