/** Each case of `conform client` finds the mistake that it is for, and names its rule. */
import test from 'ava'
import { allClientCases } from '../../../src/conform/client/cases/index.js'
import { launches } from '../peer/run-verb.js'
import { conformClient } from './run-verb.js'
import { rotate } from '../../support/skips.js'

/** What the client does wrong, a part of the case's name, and what the report has found. */
const found: readonly (readonly [mistake: string, only: string, finding: string])[] = [
  ['always tries the same server', 'refuses connections', 'waited 5 s in vain'],
  ['waits for a welcome without end', 'CLIENT-11', 'waited 8 s in vain'],
  ['connects again at once', 'CLIENT-12', 'attempts in 2 s'],
  ['forgets what it has seen', 'a server that is behind', 'the handshake has lastZxidSeen 0x0'],
  [
    'gives up its session with a failed attempt',
    'a server that is behind',
    'the client has given up its session',
  ],
  ['takes every welcome for its own session', 'CLIENT-15', 'waited 3 s in vain'],
  ['closes without closeSession', 'close ends the session', 'waited 2 s in vain'],
  ['waits for a connection to close', 'close ends without', 'waited 5 s in vain'],
  ['ignores close', 'during the handshake', 'waited 5 s in vain'],
  ['forgets what it has seen', 'CLIENT-13, CLIENT-14', 'the handshake has lastZxidSeen 0x0'],
  ['forgets its session', 'CLIENT-13, CLIENT-14', 'the client asks for session 0x0'],
  ['hides the end of a session', 'CLIENT-17', 'waited 5 s in vain'],
  ['sends no pings', 'CLIENT-20', 'the client sends nothing for'],
  ['waits for a silent server', 'CLIENT-21', 'waited 8 s in vain'],
  ['sends every other request later', 'CLIENT-30', 'the creates arrive in another order'],
  ['forgets unanswered reads', 'CLIENT-32', 'waited 5 s in vain'],
  ['forgets calls without a connection', 'CLIENT-31', 'waited 5 s in vain'],
  ['repeats writes', 'CLIENT-33', 'the client sends the create again'],
  ['carries writes into the next session', 'CLIENT-34', 'the create takes effect in the next session'],
  ['starts its xids again', 'CLIENT-37', 'the next request has xid 1'],
  ...[
    'still works on the next',
    'still works on another',
    'after a restart',
    'new data',
    'a deletion',
    'a creation',
    'a new child',
  ].map(
    (only) =>
      [
        'loses its watches without a word',
        only,
        'neither the event nor the lost connection is reported',
      ] as const,
  ),
  ['sets all watches in one request', '1.2 MB of paths', '(WATCHER-60)'],
  ['proves its identity once', 'identities', 'connection 2 begins with'],
  ['throws at an unknown error', 'an unknown error', "the client's process ends with exit code 1"],
  ['throws at an unknown event', 'an event of an unknown type', "the client's process ends with exit code 1"],
  ['stays on a connection that it can not read', 'an impossible length', 'waited 5 s in vain'],
  ['stays on a connection that it can not read', 'an answer to another request', 'waited 5 s in vain'],
  [
    'continues half a frame on the next connection',
    'half an answer',
    'the client leaves the next connection, too',
  ],
  ['takes each chunk for whole frames', 'in small pieces', '(WIRE-15)'],
  ['reads no long answers', '100,000 children', 'waited 5 s in vain'],
  ['gives up its session with its connection', 'SESSION-44', 'the client has opened another session'],
  ['gives up its session after a pause', 'CLIENT-26', 'the client has opened another session'],
  ['forgets what it has seen with its session', 'does not go back', 'has lastZxidSeen 0x0'],
  ['reports events later', 'CLIENT-43', 'the answer overtakes events'],
  ['reports a write as done on a read-only server', 'CLIENT-72', 'the write succeeds'],
  ['stays on a read-only server', 'CLIENT-73', 'waited 5 s in vain'],
  ['keeps the session of a read-only server', 'is not asked for', "asks for the read-only server's session"],
  ['keeps the session of a read-only server', 'CLIENT-71', 'create fails with SessionExpired'],
  ['continues without an identity that was refused', 'a refused identity', 'continues without its identity'],
  ['continues without an identity that was refused', 'refused SASL', 'continues without its identity'],
  ['sends requests while it authenticates', 'SASL ends before', 'before it has authenticated'],
  ['falls back to plain text', 'is encrypted, too', 'the client sends plain text'],
  ['accepts any certificate', 'a forged certificate', "the client sends its session's password"],
  ['accepts any name', 'CLIENT-76', "the client sends its session's password"],
]

for (const [declare, [mistake, only, finding]] of rotate(test.serial, found, 10))
  declare(`${only}: a client that ${mistake} is found`, async (t) => {
    t.timeout(120_000)
    const command = `${launches('test/conform/client/mistaken-client.js')} '${mistake}' {servers}`
    const { code, text } = await conformClient(command, '--only', only, '--patience', '5')
    t.is(code, ['CLIENT-12', 'CLIENT-76'].includes(only) ? 0 : 1, text)
    t.true(text.includes(finding), text)
  })

test('each case has its mistake', (t) => {
  const names = allClientCases.map(({ name }) => name)
  t.deepEqual(
    names.filter((name) => !found.some(([, only]) => name.includes(only))),
    [],
  )
})
