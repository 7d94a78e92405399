/** Apache's log messages: their page, their wordings in the pinned jar, and `zoospec explain` with pasted lines. */
// runner: computes, needs index
import { readFileSync } from 'node:fs'
import test, { type ExecutionContext } from 'ava'
import * as fc from 'fast-check'
import { findMessages } from '../../../src/base/rules/log-lines.js'
import { type LogWordings, logWordings } from '../../../src/base/rules/log-wordings.js'
import { explainFrom, readIndex } from '../../../src/cli/explain.js'
import { UsageError } from '../../../src/cli/usage.js'
import { readApacheClasses, withApacheClasses } from '../../support/apache-classes.js'
import { kept } from '../../support/output.js'
import { runs, sampleOf } from '../../support/runs.js'
import { inGate } from '../../support/skips.js'

const index = readIndex()
const wordings = Object.values<LogWordings>(logWordings)

function explain(...args: string[]) {
  const output = kept()
  return { code: explainFrom(index, args, output), text: output.text() }
}

/** Java, its exceptions' names, zkServer.sh and the C client print these. test/interop/log-messages.test.ts provokes most. */
const outsideJar = [
  ...['Error contacting service', 'It is probably not running', 'Starting zookeeper ... FAILED TO START'],
  ...['FAILED TO WRITE PID', 'already running as process', 'JAVA_HOME is not set'],
  ...['Could not find or load main class org.apache.zookeeper', 'QuorumPeerConfig$ConfigException'],
  ...['zoo.cfg file is missing', 'Address already in use', 'Cannot assign requested address'],
  ...['No space left on device', 'OutOfMemoryError'],
  ...['server refused to accept the client', 'failed while receiving a server response'],
  ...['Connection refused', 'UnknownHostException'],
]

withApacheClasses(test)('one class of Apache’s jar has all parts of each wording', (t) => {
  const classes = readApacheClasses().map(({ strings }) => strings.join('\n'))
  const isInJar = (wording: string) =>
    classes.some((strings) => wording.split(/ … |(?<= = )/).every((part) => strings.includes(part)))
  t.deepEqual(
    wordings.flatMap(({ current }) => current).filter((each) => !isInJar(each) && !outsideJar.includes(each)),
    [],
  )
  t.deepEqual(wordings.flatMap(({ earlier = [] }) => earlier).filter(isInJar), [])
})

const longAddress = 'zk-0.zk-hs.default.svc.cluster.local/[2001:db8:85a3:8d3:1319:8a2e:370:7348]:51234'

withApacheClasses(test)(
  'each format string of Apache’s jar finds its message, also with long values',
  (t) => {
    const formats = readApacheClasses().flatMap(({ strings }) => strings)
    for (const { current } of wordings)
      for (const parts of current.map((each) => each.split(' … ')))
        for (const format of formats.filter((each) => parts.every((part) => each.includes(part)))) {
          const line = format.replaceAll(/\{\}|%[sd]/g, ` ${longAddress} `)
          t.true(findMessages(line).includes(current[0]), line)
        }
  },
)

test('the page of log messages has each wording, and each wording finds only its section', (t) => {
  t.deepEqual(
    index.messages.map(({ heading }) => heading),
    wordings.map(({ current }) => current[0]),
  )
  for (const [at, { current, earlier = [] }] of wordings.entries()) {
    const { heading, text } = index.messages[at]!
    const listed = [...text.matchAll(/(?:Related lines|In earlier releases):\*\* `(.*)`/g)].flatMap(
      ([, list]) => list!.split('`, `'),
    )
    t.deepEqual([heading, ...listed], [...current, ...earlier])
    for (const each of [heading, ...listed]) t.deepEqual(findMessages(each.replace('…', '0x1f')), [heading])
  }
})

test('each log message has a verdict and rules, and its poster has its arrow', (t) => {
  const ids = index.rules.flatMap((rule) => [rule, ...rule.clauses]).map(({ id }) => id)
  for (const { heading, text } of index.messages) {
    t.regex(text, /Harmless\?[^]*Rules:/, heading)
    for (const id of text.match(/[A-Z]+-\d+[a-z]?/g) ?? []) t.true(ids.includes(id), id)
    for (const [, fullDiagram, rule] of text.matchAll(/\(\.\.\/(diagrams\/.*?)#([A-Z]+-\d+)/g))
      t.true(
        new RegExp(`data-rules="[^"]*${rule}\\D`).test(readFileSync(`docs/${fullDiagram}`, 'utf8')),
        heading,
      )
  }
})

const pasted: readonly (readonly [line: string, ...headings: string[]])[] = [
  [
    '12:00:01.000 [main] INFO o.a.z.s.q.QuorumCnxManager -- Have smaller server identifier, so dropping the connection: (myId:1 --> sid:3)',
    'Have smaller server identifier',
  ],
  [
    '[2019-03-15 13:19:46,252] WARN Unable to read additional data from client sessionid 0x0, likely client has closed socket (org.apache.zookeeper.server.NIOServerCnxn)',
    'Unable to read additional data from client',
  ],
  [
    '2026-03-01 09:25:42,096 [myid:1] - INFO  [NIOWorkerThread-2:o.a.z.s.ZooKeeperServer@1177] - Invalid session 0x1000a2b3c4d0001 for client /10.0.0.5:51234, probably expired',
    'Expiring session … timeout of',
  ],
  [
    '[2020-05-04 10:11:12,131] INFO Socket error occurred: localhost/127.0.0.1:2181: Connection refused (org.apache.zookeeper.ClientCnxn)',
    'Unable to read additional data from server',
    'Connection refused',
  ],
  ['Error contacting service. It is probably not running.', 'Error contacting service'],
  ['Invalid config, exiting abnormally', 'Invalid config, exiting abnormally'],
  ['ERROR [main] - Unable to access datadir, exiting abnormally', 'Unable to access datadir'],
  [
    'FileTxnSnapLog$DatadirException: Cannot write to data directory data/version-2',
    'Unable to access datadir',
  ],
  ['SnapDirContentCheckException: Snapshot directory has log files.', 'Snapshot directory has log files'],
  ['java.net.BindException: Address already in use', 'Address already in use'],
  [
    '-- Logs begin -- java --add-opens -Dx=1: Too many connections from /10.0.0.7',
    'Too many connections from',
  ],
  ['Packet len -1 is out of range!', 'Unreasonable length'],
  ['java.io.IOException: Packet len4194304 is out of range!', 'Unreasonable length'],
  ['Cannot open channel', 'Cannot open channel to'],
  ['{"message":"failed\\nToo many connections from /10.0.0.7 - max is 60"}', 'Too many connections from'],
  [
    'ERROR Unexpected exception causing shutdown while sock\nstill open',
    'Unexpected exception in LearnerHandler',
  ],
  [
    `ERROR Unable to load database on disk\njava.io.IOException: The current epoch, 1f, is older than the last zxid, 137438953473${'\n\tat org.apache.zookeeper.A.b(A.java:1)'.repeat(30)}`,
    'Unable to load database on disk',
    'The current epoch, … is older than the last zxid',
  ],
]

test('explain finds the messages of a line or a stack trace, quoted or not', (t) => {
  for (const [line, ...headings] of pasted)
    for (const args of [[line], line.split(/\s+/)]) {
      const { code, text } = explain(...args)
      t.is(code, 0, line)
      t.deepEqual(
        text.match(/^\S.*/gm)?.map((each) => each.split('  ')[0]),
        headings,
      )
      t.like(JSON.parse(explain(...args, '--json').text), {
        messages: headings.map((heading) => ({ heading })),
      })
    }
})

test('explain finds the error of a KeeperException', (t) => {
  t.deepEqual(
    explain('12:00:00 ERROR KeeperErrorCode = Directory not empty for /a\n\tat a.B.c'),
    explain('NotEmpty'),
  )
  t.deepEqual(explain('org.apache.zookeeper.KeeperException$NoAuthException'), explain('NoAuth'))
})

test('explain offers no rules for an unknown log line, and no messages for a topic', (t) => {
  const { code, text } = explain('2026-01-01 12:00:00,000 - WARN - The leader has a new hat')
  t.is(code, 1)
  t.regex(text, /^This log line has none of the \d+ messages/)
  for (const topic of [
    'the leader',
    'the last zxid',
    'write-ahead log',
    'expiring session',
    'ConnectionLoss',
  ])
    t.notRegex(explain(topic).text, /log-messages/)
})

const colour = (escape: string) => (line: string) =>
  line.replaceAll(/[a-z]{3}/gi, `${escape}[01;31m${escape}[K$&${escape}[m${escape}[K`)

const debris: Readonly<Record<string, (line: string) => string>> = {
  'grep’s colours': colour('\x1b'),
  'colours in a pager': colour('ESC'),
  'colours in cat -v': colour('^['),
  'colours in syslog': colour('#033'),
  'colours without the escape character': colour(''),
  'colours in Docker’s JSON': (line) => JSON.stringify({ log: `${colour('\x1b')(line)}\r\n` }),
  'JSON in JSON': (line) => JSON.stringify({ log: JSON.stringify({ message: `failed\r\n\t${line}` }) }),
  'Gson’s escapes': (line) => JSON.stringify(line).replaceAll('=', '\\u003d').replaceAll("'", '\\u0027'),
  journald: (line) => `Mar 01 09:25:42 zk1 zkServer.sh[812]: failed#012${line}`,
  Compose: (line) => `\x1b[36mzoo1_1  |\x1b[0m ${line}\r\n`,
  kubectl: (line) => `[pod/zk-0/zookeeper] 2026-03-01T09:25:42.096123456Z ${line}`,
  'a quoted mail': (line) => `> ${line.replaceAll(' ', '\r\n> ')}`,
  'a narrow terminal': (line) => line.replaceAll(/.{7}/g, '$&\n'),
  'a web page': (line) => line.replaceAll(' ', '\u00a0').replaceAll('e', 'e\u200b'),
}

inGate(test)('each wording and each error is found in the debris of pasting', (t) => {
  const start = '2026-03-01 09:25:42,096 [myid:1] - WARN  [main:Main@1] - '
  for (const [name, paste] of Object.entries(debris)) {
    for (const { current, earlier = [] } of wordings)
      for (const each of [...current, ...earlier])
        t.deepEqual(
          findMessages(paste(start + each.replace('…', longAddress))),
          [current[0]],
          `${name}: ${each}`,
        )
    for (const [printed, error] of Object.entries({ NoNode: 'NoNode', 'Session expired': 'SessionExpired' }))
      t.deepEqual(explain(paste(`${start}KeeperErrorCode = ${printed} for /a`)), explain(error), name)
  }
})

test('"Client session timed out" is explained for clients before and since 3.9.3', (t) => {
  const { text } = explain('WARN Client session timed out, have not heard from server in 12004ms')
  t.regex(
    text.replaceAll(/\s+/g, ' '),
    /Before 3\.9\.3.* two thirds .* keeps its session.* From 3\.9\.3 on.* gives up its session.* Harmless\? Not/,
  )
})

test('an unknown message without its time and level gets no rules that share one word', (t) => {
  for (const line of [
    'Too busy to snap, skipping',
    'Broken pipe',
    'the leader has a new hat',
    'java.io.EOFException',
    '{"level":"warn","message":"the leader has a new hat"}',
    '\x1b[33mWARN\x1b[0m quota',
  ]) {
    t.is(explain(line).code, 1, line)
    t.deepEqual(JSON.parse(explain(line, '--json').text), { rows: [], rules: [] })
  }
})

test('a text can begin with a dash, but a misspelt flag is refused', (t) => {
  t.is(explain('- Cannot open channel to 2').code, 0)
  t.is(explain('-Dzookeeper.xylophone=1').code, 1)
  t.deepEqual(explain('--', '-110'), explain('-110'))
  t.throws(() => explain('NoNode', '--jsno'), { instanceOf: UsageError, message: /did you mean --json/ })
})

const hostileParts = [
  ...'.*+?^${}()|[]\\/-=#…%\0\n\x1b\x7f\x9b\ud800 '.split(''),
  ...['__proto__', 'constructor', 'toString', '--', '-1', 'docs/README.md/', 'session', 'java.', 'ERROR '],
  ...[
    'KeeperErrorCode = ',
    'KeeperException$A',
    'Invalid session ',
    'Got zxid ',
    '\x1b[',
    '[1;',
    '\\u',
    'a',
    '1',
  ],
]

function assertAnswered(t: ExecutionContext, args: readonly string[]): void {
  try {
    const { code, text } = explain(...args)
    t.true((code === 0 || code === 1) && text !== '')
    t.notRegex(text, /[^\P{Cc}\n]/u)
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    t.regex(error.message, /^(explain needs|unknown flag [\w-]+(;|$))/)
  }
}

inGate(test)('any text gets an answer', async (t) => {
  const part = fc.oneof(fc.constantFrom(...hostileParts), fc.string({ unit: 'binary', maxLength: 3 }))
  const argument = fc.array(part, { maxLength: 6 }).map((parts) => parts.join(''))
  await fc.assert(
    fc.property(fc.array(argument, { maxLength: 3 }), (args) => assertAnswered(t, args)),
    { numRuns: runs(500) },
  )
  for (const each of hostileParts) assertAnswered(t, [each])
})

// A search for the words of such a text would take many minutes.
inGate(test)('a very long text gets an answer', (t) => {
  for (const each of sampleOf(hostileParts)) assertAnswered(t, [each.repeat(500_000 / each.length)])
  t.regex(explain('x'.repeat(100_000)).text, /^This log line has none/)
  t.is(explain(`${'the leader '.repeat(20_000)}Xid out of order`).code, 0)
})
