/** Client connections while a member doesn't serve. */
// runner: computes
import test from 'ava'
import { silent } from '../../../src/base/platform/logger.js'
import { defaultConfig } from '../../../src/server/config/config.js'
import type { Inbound } from '../../../src/server/outside.js'
import { IdleInbound } from '../../../src/server/ensemble/not-serving.js'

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
  drained(id: number): void {
    this.heard.push(`drained ${id}`)
  }
  flush(): void {}
}

test('ENSEMBLE-63: clients that connect just after the leader was lost are served by the next one', (t) => {
  const dropped: number[] = []
  const next = new Recorder()
  const listener = {
    send: () => 'taken' as const,
    close() {},
    drop: (id: number) => void dropped.push(id),
    hand: (id: number, to: Inbound) => void next.heard.push(`${to === next ? 'gets' : 'loses'} ${id}`),
  }
  const inbound = new IdleInbound(listener, defaultConfig(), silent)
  const connect = (id: number) => {
    inbound.connectionOpened(id, '127.0.0.1', id)
    inbound.bytesReceived(id, Buffer.from('\0\0\0\x2c'))
  }
  inbound.tick(5000)
  connect(1)
  t.deepEqual(dropped, [1], 'there was no leader for long')
  inbound.leaderLost(6000)
  connect(2)
  inbound.tick(6999)
  inbound.bytesReceived(2, Buffer.from('more'))
  inbound.handTo(next)
  inbound.handTo(next)
  t.deepEqual(next.heard, ['gets 2', 'opened 2', 'bytes 2 \0\0\0\x2cmore'])
  connect(3)
  inbound.tick(7000)
  t.deepEqual(dropped, [1, 3])
  inbound.leaderLost(8000)
  connect(4)
  inbound.dropAll()
  t.deepEqual(dropped, [1, 3, 4])
})

test('WIRE-17: without a leader, four-letter words are answered and handshakes closed', (t) => {
  const sent: string[] = []
  const listener = {
    send: (id: number, bytes: Uint8Array) => {
      sent.push(`${id}: ${Buffer.from(bytes).toString()}`)
      return 'taken' as const
    },
    close: (id: number) => void sent.push(`${id} closes`),
    drop: (id: number) => void sent.push(`${id} dropped`),
    hand() {},
  }
  const config = { ...defaultConfig(), fourLetterWords: ['ruok', 'isro', 'srvr'] }
  const inbound = new IdleInbound(listener, config, silent)
  const say = (id: number, ...chunks: string[]) => {
    inbound.connectionOpened(id, '127.0.0.1', 40000 + id)
    for (const chunk of chunks) inbound.bytesReceived(id, Buffer.from(chunk))
  }
  say(1, 'ru', 'ok')
  say(2, 'srvr')
  say(3, 'isro\n')
  say(4, 'mntr')
  say(5, '\0\0\0\x2c', 'more')
  say(6, 'r')
  for (const now of [1000, 1000 + config.sessionlessCnxnTimeout]) inbound.tick(now)
  t.false(sent.includes('6 dropped'))
  inbound.tick(1001 + config.sessionlessCnxnTimeout)
  t.deepEqual(sent, [
    '1: imok',
    '1 closes',
    '2: This ZooKeeper instance is not currently serving requests\n',
    '2 closes',
    '3: null',
    '3 closes',
    '4: mntr is not executed because it is not in the whitelist.\n',
    '4 closes',
    '5 dropped',
    '6 dropped',
  ])
})
