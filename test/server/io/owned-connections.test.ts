/** Each connection of the listener belongs to one core. */
import { once } from 'node:events'
import { createConnection } from 'node:net'
import test from 'ava'
import { SocketListener } from '../../../src/server/io/listener.js'
import type { Inbound } from '../../../src/server/outside.js'
import { until } from '../../support/until.js'

/** Records all calls. */
class Recorder implements Inbound {
  readonly heard: string[] = []
  connectionOpened(id: number): void {
    this.heard.push(`opened ${id}`)
  }
  bytesReceived(id: number, bytes: Uint8Array): void {
    this.heard.push(`bytes ${id} ${Buffer.from(bytes).toString()}`)
  }
  connectionClosed(id: number): void {
    this.heard.push(`closed ${id}`)
  }
  drained(): void {}
  flush(): void {}
}

test('ANSWERS-10: a connection stays with the core that it was opened on, until another gets it', async (t) => {
  const [first, second] = [new Recorder(), new Recorder()]
  const listener = new SocketListener({ keepAlive: false })
  t.teardown(() => listener.destroy())
  const port = await listener.listen(first, 0, '127.0.0.1', -1)
  const connect = async (to: Recorder) => {
    const { length } = to.heard
    const socket = createConnection({ port, host: '127.0.0.1' })
    await once(socket, 'connect')
    await until('the connection is opened', () => to.heard.length > length)
    return socket
  }
  const [one, two] = [await connect(first), await connect(first)]
  listener.serve(second)
  const three = await connect(second)
  listener.hand(2, second)
  for (const socket of [one, two, three]) socket.end('a')
  await until('all are closed', () => first.heard.length + second.heard.length === 9)
  t.deepEqual(first.heard, ['opened 1', 'opened 2', 'bytes 1 a', 'closed 1'])
  t.deepEqual([...second.heard].sort(), ['bytes 2 a', 'bytes 3 a', 'closed 2', 'closed 3', 'opened 3'])
})
