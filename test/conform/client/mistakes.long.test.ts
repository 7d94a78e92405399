/** Each case of `conform client` finds the mistake that it is for, and names its rule. */
// runner: alone
import test from 'ava'
import { allClientCases } from '../../../src/conform/client/cases/index.js'
import { runClientCase } from '../../../src/conform/client/run-client-case.js'
import { runClientSuite, withFindings } from '../../../src/conform/client/run-client-suite.js'
import { launches } from '../peer/run-command.js'
import { sampleOf } from '../../support/runs.js'
import { rotate } from '../../support/skips.js'

/** What the client does wrong, a part of the case's name, and the start of the finding. */
const found: readonly (readonly [mistake: string, only: string, finding: string])[] = [
  ['always tries the same server', 'refuses connections', 'CLIENT-10: waited 5 s in vain'],
  ['waits for a welcome without end', 'CLIENT-11', 'CLIENT-11: waited 8 s in vain'],
  ['connects again at once', 'CLIENT-12', 'CLIENT-12: '],
  ['forgets what it has seen', 'a server that is behind', 'CLIENT-13: connection 2 has lastZxidSeen 0x0'],
  ['gives up its session with a failed attempt', 'a server that is behind', 'CLIENT-16: connection'],
  ['takes every welcome for its own session', 'CLIENT-15', 'CLIENT-15: waited 3 s in vain'],
  ['closes without closeSession', 'close ends the session', 'CLIENT-50: waited 2 s in vain'],
  ['waits for a connection to close', 'close ends without', 'CLIENT-50: waited 5 s in vain'],
  ['ignores close', 'during the handshake', 'CLIENT-50: waited 5 s in vain'],
  ['forgets what it has seen', 'continues its session on', 'CLIENT-13: connection 2 has lastZxidSeen 0x0'],
  ['forgets its session', 'continues its session on', 'CLIENT-16: connection 2 asks for a new session'],
  ['hides the end of a session', 'CLIENT-17', 'CLIENT-17: waited 5 s in vain'],
  ['gives up its session after three quarters of the timeout', 'CLIENT-85', 'CLIENT-16: '],
  ['reports an expiry, and keeps the session', 'CLIENT-85', 'CLIENT-85: the client asks for the session'],
  ['sends no pings', 'CLIENT-20', 'CLIENT-20: the client sends nothing for'],
  ['keeps its own timeout', 'if that is shorter', 'CLIENT-14: the client sends nothing for'],
  ['keeps its own timeout', 'if that is longer', 'CLIENT-14: the client leaves a server'],
  ['waits for a silent server', 'CLIENT-21', 'CLIENT-21: waited 8 s in vain'],
  ['sends every other request later', 'the order of the calls', 'CLIENT-30: the request of call'],
  ['sends waiting calls in reverse', 'have waited for a connection', 'CLIENT-30: the request of call'],
  ['forgets unanswered reads', 'CLIENT-32', 'CLIENT-66: waited 5 s in vain'],
  ['forgets calls without a connection', 'CLIENT-31', 'CLIENT-66: waited 5 s in vain'],
  ['repeats writes', 'a write without an answer', 'CLIENT-33: the write of call 2 is sent again'],
  ['repeats writes', 'a multi without an answer', 'CLIENT-33: the write of call 2 is sent again'],
  [
    'reports lost calls as expired',
    'a write without an answer',
    'CLIENT-33: call 2 fails with SessionExpired',
  ],
  [
    'carries writes into the next session',
    'CLIENT-34',
    'CLIENT-34: the create takes effect in the next session',
  ],
  ['starts its xids again', 'CLIENT-37', 'CLIENT-37: connection 2 has xid 1 again'],
  [
    'asks for its timeout in seconds',
    'each call is sent',
    'WIRE-20: connection 1 asks for a timeout of 4 ms',
  ],
  ['ignores ephemeral', 'each call is sent', 'CLIENT-29: call 3 is sent as create2 /a/c'],
  ['answers reads from its memory', 'each call is sent', 'CLIENT-44: call'],
  ['reports NoAuth as NoNode', 'each common error', 'CLIENT-44: call 7 gets NoNode'],
  ['counts the characters of a string', 'outside ASCII', 'WIRE-10: the record of create'],
  ['sends empty data as null', 'empty data', 'CLIENT-29: call 2 is sent as'],
  ['ends the connection at null data', 'null data', 'WIRE-10: '],
  ['cuts long data', 'a million bytes', 'CLIENT-29: call 3 is sent as'],
  ['keeps zxids as doubles', 'above 2^53', 'CLIENT-13: connection 2 has lastZxidSeen'],
  ['keeps its session id as a double', 'session id', 'CLIENT-13: connection 2 asks for session'],
  ['ends its password at a zero byte', 'session id', 'CLIENT-13: connection 2 has the password'],
  [
    'swaps NodeCreated and NodeDeleted',
    'each kind of watch',
    'CLIENT-45: the application gets NodeDeleted /b',
  ],
  [
    'reports each event twice',
    'each kind of watch',
    'CLIENT-45: the application gets NodeCreated /b once too often',
  ],
  ['drops events of children', 'only the watches that it reaches', 'CLIENT-45: the watch of call'],
  ['loses its watches without a word', 'still works after a restart', 'CLIENT-41: the watch of call'],
  ['drops its watches without a word', 'a watch still works on another', 'CLIENT-82: neither the event nor'],
  ['sets no exist watches again', 'a watch still works on the next', 'CLIENT-41: the watch of call'],
  [
    'sends relativeZxid 0',
    'a watch still works on the next',
    'WATCHER-60: setWatches on connection 2 has relativeZxid 0x0',
  ],
  ['keeps watches that have fired', 'have not fired', 'WATCHER-60: setWatches on connection 2 has /'],
  [
    'takes every exists for an exist watch',
    'a watch still works on the next',
    'WATCHER-60: setWatches on connection 2 has /there among the exist',
  ],
  [
    'keeps watchers that it does not set again',
    'is not set again',
    'CLIENT-41: the client keeps the watch of call 2',
  ],
  [
    'reports a change after each reconnection',
    'is not set again',
    'CLIENT-45: the application gets NodeDataChanged /a',
  ],
  ['drops the events of setWatches', 'new data', 'CLIENT-45: the watch of call 2'],
  ['drops the events of setWatches', 'a deletion', 'CLIENT-45: the watch of call 2'],
  ['drops the events of setWatches', 'a creation', 'CLIENT-45: the watch of call 2'],
  ['drops the events of setWatches', 'a new child', 'CLIENT-45: the watch of call 2'],
  [
    'sets all watches in one request',
    '1.2 MB of paths',
    'WATCHER-60: the client sends a setWatches2 that is longer',
  ],
  ['sets only the first watches again', '1.2 MB of paths', 'CLIENT-41: the watch of call'],
  ['reports events later', 'CLIENT-43', 'CLIENT-43: the answer overtakes events'],
  ['proves its identity once', 'identities', 'CLIENT-41: connection 2 has getData before the identity'],
  [
    'sets its watches behind waiting calls',
    'before the calls',
    'CLIENT-41: connection 2 has getData before setWatches',
  ],
  ['ignores versions', 'names the version', 'CLIENT-29: call 2 is sent as setData'],
  ['swaps two fields of a Stat', 'each field', 'CLIENT-44: call 5 gets'],
  ['ignores sequential', 'a sequential znode', 'CLIENT-29: call 2 is sent as create'],
  [
    'reports the wrong part of a multi',
    'a multi has the results',
    'CLIENT-44: call 3 fails with RuntimeInconsistency',
  ],
  [
    'sets recursive watches as persistent ones',
    'a persistent watch reports',
    'CLIENT-29: call 3 is sent as addWatch',
  ],
  [
    'forgets recursive watches with the connection',
    'persistent watches still work',
    'CLIENT-41: the watch of call 3',
  ],
  [
    'keeps removed watches for the next connection',
    'was removed',
    'WATCHER-60: setWatches on connection 2 has /a',
  ],
  ['hides changes of children', 'a persistent watch reports', 'CLIENT-46: the watch of call 2'],
  [
    'sets its watches again without the chroot',
    'events have no chroot',
    'CLIENT-49: setWatches on connection 2',
  ],
  ['ends the chroot with a slash', 'requests have the chroot', 'CLIENT-47: call'],
  ['leaves the chroot in events', 'events have no chroot', 'CLIENT-48: the application gets'],
  ['leaves the chroot out of a check', 'the parts of a multi have', 'CLIENT-47: call 2 is sent as multi'],
  ['throws at an unknown error', 'an unknown error', "CLIENT-35: the client's process ends with exit code 1"],
  [
    'throws at an unknown event',
    'an event of an unknown type',
    "CLIENT-35: the client's process ends with exit code 1",
  ],
  ['stays on a connection that it can not read', 'an impossible length', 'CLIENT-35: waited 5 s in vain'],
  [
    'stays on a connection that it can not read',
    'an answer to another request',
    'CLIENT-35: waited 5 s in vain',
  ],
  [
    'continues half a frame on the next connection',
    'half an answer',
    'CLIENT-35: the client leaves the next connection, too',
  ],
  ['takes each chunk for whole frames', 'in small pieces', 'WIRE-15: '],
  ['reads no long answers', '100,000 children', 'CLIENT-66: waited 5 s in vain'],
  ['loses each long list', '100,000 children', 'CLIENT-66: getChildren fails with ConnectionLoss'],
  [
    'gives up its session with its connection',
    'SESSION-44',
    'CLIENT-16: connection 2 asks for a new session',
  ],
  ['gives up its session after a pause', 'CLIENT-26', 'CLIENT-16: connection 2 asks for a new session'],
  [
    'forgets what it has seen with its session',
    'does not go back',
    'CLIENT-13: connection 3 has lastZxidSeen 0x0',
  ],
  [
    'reports a write as done on a read-only server',
    'CLIENT-72',
    'CLIENT-44: call 2 gets "/b", which no server has answered',
  ],
  ['stays on a read-only server', 'CLIENT-73', 'CLIENT-73: waited 5 s in vain'],
  [
    'guesses the answers that it has lost',
    'no invented one',
    'CLIENT-44: call 2 gets false, which no server has answered',
  ],
  ['keeps the session of a read-only server', 'is not asked for', 'CLIENT-70: connection'],
  ['keeps the session of a read-only server', 'CLIENT-71', 'CLIENT-70: connection'],
  [
    'continues without an identity that was refused',
    'a refused identity',
    'CLIENT-18: the client continues without its identity',
  ],
  ['continues without an identity that was refused', 'refused SASL', 'CLIENT-19: connection 3 has'],
  ['sends requests while it authenticates', 'SASL ends before', 'CLIENT-19: connection'],
  ['falls back to plain text', 'is encrypted, too', 'CLIENT-75: the client sends plain text'],
  ['accepts any certificate', 'a forged certificate', "CLIENT-75: the client sends its session's password"],
  ['accepts any name', 'CLIENT-76', "CLIENT-76: the client sends its session's password"],
  ...(
    [
      ['starts', 'the handshake'],
      ['starts', 'auth'],
      ['reconnects', 'the handshake'],
      ['reconnects', 'auth'],
      ['reconnects', 'sasl'],
      ['reconnects', 'setWatches'],
    ] as const
  ).map(
    ([does, step]) =>
      [
        `hangs after a loss during ${step}`,
        `${does} although connections end during ${step}`,
        'CLIENT-66: waited',
      ] as const,
  ),
]

const clientThat = (mistake: string) => ({
  command: `${launches('test/conform/client/mistaken-client.js')} '${mistake}' {servers}`,
  replyTimeout: 5000,
  atOnce: 4,
})
const casesWith = (...texts: readonly string[]) =>
  allClientCases.filter(({ name }) => texts.some((text) => name.includes(text)))

for (const [declare, [mistake, only, finding]] of rotate(test.serial, found, 20))
  declare(`${only}: a client that ${mistake} is found`, async (t) => {
    t.timeout(120_000)
    const { deviation, transcript } = withFindings(
      await runClientCase(casesWith(only)[0]!, clientThat(mistake)),
    )
    const text = `${deviation?.rule}: ${deviation?.why}`
    t.true(text.startsWith(finding), [text, ...transcript].join('\n'))
  })

test('each case has its mistake', (t) => {
  const tried = new Set(found.map(([, only]) => casesWith(only)[0]))
  t.deepEqual(
    allClientCases.filter((each) => each.rules.length > 0 && !tried.has(each)).map(({ name }) => name),
    [],
  )
})

/** What a client does, the cases of one run, and the rules that they name. */
const runs: readonly (readonly [
  habit: string,
  cases: readonly string[],
  rules: readonly (string | undefined)[],
])[] = [
  ['starts its xids again', ['SESSION-44'], ['CLIENT-37']],
  ['starts its xids again', ['SESSION-44', 'CLIENT-37'], [undefined, 'CLIENT-37']],
  ['gives up its session after the timeout', ['CLIENT-85'], [undefined]],
  ['loses the first long list', ['100,000 children'], [undefined]],
  ['drops its watches', ['a creation', 'a new child'], [undefined, undefined]],
  ['sets no exist watches again', ['a creation', 'a new child'], ['CLIENT-41', undefined]],
]

for (const [declare, [habit, texts, rules]] of rotate(test.serial, runs, 4))
  declare(`a client that ${habit} is judged by all cases of the run: ${texts.join(', ')}`, async (t) => {
    const results = await runClientSuite(casesWith(...texts), clientThat(habit))
    t.deepEqual(
      results.map(({ deviation }) => deviation?.rule),
      [...rules],
    )
  })

for (const habit of ['follows the page', 'asks ruok before it connects', 'pings before each request'])
  test.serial(`the client of docs/writing-a-client.md passes if it ${habit}`, async (t) => {
    t.timeout(600_000)
    const options = { ...clientThat(habit), replyTimeout: 15_000, atOnce: 8 }
    const results = await runClientSuite(
      sampleOf(allClientCases, habit === 'follows the page' ? 10 : 30),
      options,
    )
    const broken = results.filter(({ outcome }) => outcome === 'failed')
    t.deepEqual(
      broken.map((each) => [each.case.name, each.deviation, each.transcript]),
      [],
    )
    const lacks = /^the adapter (has no|does not)|CLIENT-80/
    t.deepEqual(
      results.filter(({ why }) => why !== undefined && !lacks.test(why)),
      [],
    )
  })
