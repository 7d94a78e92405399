/** `conform client` tells what is wrong with an adapter, and ends it. */
import test from 'ava'
import { launches } from '../peer/run-command.js'
import { conformClient } from './run-command.js'
import { onPosix } from '../../support/skips.js'

onPosix(test)('an adapter that ends is reported with what it printed', async (t) => {
  const { code, text } = await conformClient('echo "no such module" >&2; exit 3; {servers}')
  t.is(code, 2)
  t.regex(text, /the first call .* fails: the client's process ends with exit code 3: no such module\n/)
  t.regex(text, /app calls \{"id":1,"op":"create","path":"\/a","data":"one","ephemeral":false\}/)
})

onPosix(test)('a line in place of the first answer is shown, with its number', async (t) => {
  const lines = [
    ['connecting', 'is no JSON: connecting'],
    ['{"id":7,"result":1}', 'answers call 7, which was not made: {"id":7,"result":1}'],
    ['{"id":1}', 'has neither "result" nor "error": {"id":1}'],
    ['{"result":1}', 'has no "id", "event" or "state": {"result":1}'],
  ] as const
  for (const [line, why] of lines) {
    const command = `echo '{"state":"SyncConnected"}'; read call; echo '${line}'; exit; {servers}`
    const { code, text } = await conformClient(command)
    t.is(code, 2)
    t.true(text.startsWith(`line 2 of the adapter's output ${why}\n`), text)
  }
})

onPosix(test)('an adapter that never answers is reported with its call', async (t) => {
  const { code, text } = await conformClient('cat >/dev/null; {servers}', '--reply-timeout', '1')
  t.is(code, 2)
  t.regex(text, /fails: waited 1 s in vain until call 1 is answered\n {2}app calls \{"id":1,/)
})

test('a command without {servers}, or a text that no case has, is an error', async (t) => {
  await t.throwsAsync(conformClient('true'), { message: /needs --launch 'COMMAND \{servers\}'/ })
  await t.throwsAsync(conformClient('{servers}', '--only', 'NOSUCH-1'), { message: /no case has "NOSUCH-1"/ })
})

onPosix(test)(
  'a client that forgets its session is found, though its adapter prints a stray line',
  async (t) => {
    const command = `echo connecting; ${launches('test/conform/client/mistaken-client.js')} 'forgets its session' {servers}`
    const { code, text } = await conformClient(command, '--only', 'SESSION-44')
    t.is(code, 1, text)
    t.regex(text, /^ignored: line 1 of the adapter's output is no JSON: connecting$/m)
    t.regex(text, /found {4}connection 2 asks for a new session$/m)
  },
)
