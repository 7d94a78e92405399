/** `zoospec shell` in a pseudo-terminal, which Python provides. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import test from 'ava'
import { cliPath } from '../support/cli.js'
import { ifInstalled } from '../support/skips.js'
import { eventually } from '../support/until.js'
import { python } from './stock.js'

const withPython = ifInstalled(python !== undefined, 'kazoo', test)

withPython('the shell continues after Ctrl-Z and fg, and keeps a pasted U+2028 in its line', async (t) => {
  t.timeout(180_000)
  const shell = ['sh', '-c', 'echo "pid $$"; exec "$@"', 'sh', process.execPath, cliPath, 'shell']
  const child = spawn(python!, ['-c', 'import pty, sys; pty.spawn(sys.argv[1:])', ...shell])
  t.teardown(() => child.kill())
  let screen = ''
  child.stdout.setEncoding('utf8').on('data', (text: string) => (screen += text))
  async function type(keys: string, expected: string, meanwhile = (): unknown => undefined): Promise<void> {
    screen = ''
    child.stdin.write(keys)
    const isShown = (): boolean => screen.includes(expected) || (meanwhile(), false)
    t.true(await eventually(isShown, 60_000), screen)
  }
  await type('', '> ')
  const pid = Number(/pid (\d+)/.exec(screen)![1])
  await type('\u001a', '> ', () => process.kill(pid, 'SIGCONT'))
  await type('create /a one\u2028two\r', 'Created /a')
  await type('get -b /a\r', Buffer.from('one\u2028two').toString('base64'))
  child.stdin.write('quit\r')
  await once(child, 'exit')
})
