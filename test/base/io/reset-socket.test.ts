/** A reset reaches the other side, and never keeps a process from ending. */
import { spawnSync } from 'node:child_process'
import test from 'ava'

/** Runs a server that resets its one connection after `before`. @returns what the client has noticed, or the signal that ended a hang */
function resetAfter(before: string): string {
  const program = `
    import { connect, createServer } from 'node:net'
    import { resetSocket } from '${new URL('../../../src/base/io/reset-socket.js', import.meta.url).href}'
    const server = createServer((socket) => socket.on('error', () => {}).once('data', () => {
      ${before}
      process.nextTick(() => process.nextTick(() => resetSocket(socket)))
      server.close()
    }))
    server.listen(0, '127.0.0.1', () => connect(server.address().port, '127.0.0.1')
      .on('error', ({ code }) => console.log(code)).on('end', () => console.log('end')).resume().write('x'))`
  const options = { encoding: 'utf8', timeout: 30_000, killSignal: 'SIGKILL' } as const
  const { signal, stdout } = spawnSync(process.execPath, ['--input-type=module', '-e', program], options)
  return signal ?? stdout.trim()
}

test('the other side of an open connection gets a reset', (t) => {
  t.is(resetAfter(''), 'ECONNRESET')
})

test('a process exits after it has reset a socket that was ending', (t) => {
  t.is(resetAfter('socket.end()'), 'end')
})
