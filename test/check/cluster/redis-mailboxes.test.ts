/** A Redis server that can't be used is an error that names what to do, before and during a run. */
// runner: alone
import { setTimeout as sleep } from 'node:timers/promises'
import { serialize } from 'node:v8'
import { Redis } from 'ioredis'
import { compressSync } from 'snappy'
import test, { type ExecutionContext } from 'ava'
import type { ClusterMessage } from '../../../src/check/cluster/cluster-messages.js'
import { redisMailboxes } from '../../../src/check/io/cluster/redis-mailboxes.js'
import { freePort } from '../../../src/base/io/free-ports.js'
import { hasRedis, startRedis } from '../../support/redis.js'
import { Relay } from '../../support/relay.js'
import { ifInstalled } from '../../support/skips.js'

const onRedis = ifInstalled(hasRedis, 'redis-server', test)

async function redis(t: ExecutionContext, ...flags: readonly string[]): Promise<string> {
  const port = await freePort()
  const server = await startRedis(port, flags)
  t.teardown(() => server.kill())
  return `127.0.0.1:${port}`
}

async function mailboxes(t: ExecutionContext, url: string) {
  const mail = await redisMailboxes(url)
  t.teardown(() => mail.close())
  return mail
}

const message = (run: string): ClusterMessage => ({ kind: 'over', run, verdict: 'holds', code: 0 })

onRedis('a password is asked for, and used (Debian: redis-server)', async (t) => {
  const place = await redis(t, '--requirepass', 'secret')
  await t.throwsAsync(redisMailboxes(`redis://${place}`), {
    message: /needs a password: redis:\/\/:PASSWORD@/,
  })
  await t.throwsAsync(redisMailboxes(`redis://:other@${place}`), {
    message: /doesn't accept this user and password/,
  })
  const mail = await mailboxes(t, `redis://:secret@${place}`)
  t.deepEqual(await mail.absent(2), ['part 1', 'part 2'])
})

onRedis('a missing database is not replaced by the first one (Debian: redis-server)', async (t) => {
  const place = await redis(t)
  await t.throwsAsync(redisMailboxes(`redis://${place}/99`), { message: /has no database 99/ })
})

onRedis('a server that may delete messages is refused (Debian: redis-server)', async (t) => {
  const place = await redis(t, '--maxmemory', '100mb', '--maxmemory-policy', 'allkeys-lru')
  await t.throwsAsync(redisMailboxes(`redis://${place}`), { message: /allkeys-lru.*expected .*noeviction/ })
})

/** A way to a Redis server that claims to be 6.0. */
async function older(t: ExecutionContext, place: string): Promise<string> {
  const relay = await Relay.to(Number(place.split(':')[1]), {
    answersTo: (client) => (bytes) =>
      client.write(bytes.toString('latin1').replace(/(?<=redis_version:)\d+\.\d/, '6.0'), 'latin1'),
  })
  t.teardown(() => relay.close())
  return relay.address
}

onRedis('a server that is too old is refused by its version (Debian: redis-server)', async (t) => {
  await t.throwsAsync(redisMailboxes(`redis://${await older(t, await redis(t))}`), {
    message:
      /^--cluster: the Redis server at 127\.0\.0\.1:\d+ has version 6\.0\.\d+; expected 6\.2 or newer$/,
  })
})

onRedis('a server without memory ends the run (Debian: redis-server)', async (t) => {
  const mail = await mailboxes(t, `redis://${await redis(t, '--maxmemory', '1')}`)
  const failed = new Promise<Error>((resolve) => mail.onFailure(resolve))
  mail.send(0, message('a'))
  t.regex((await failed).message, /takes no more messages: OOM .*Raise its maxmemory/)
  await t.throwsAsync(
    mail.receive(0, () => {}),
    { message: /Raise its maxmemory/ },
  )
})

onRedis('a mailbox has one reader, and is free when that has ended (Debian: redis-server)', async (t) => {
  const url = `redis://${await redis(t)}`
  const [first, second] = [await redisMailboxes(url), await mailboxes(t, url)]
  await first.receive(1, () => {})
  t.deepEqual(await second.absent(2), ['part 1'])
  await t.throwsAsync(
    second.receive(1, () => {}),
    { message: /is part 2 already, in database 0 of .* its own --shard/ },
  )
  await first.close()
  await t.notThrowsAsync(second.receive(1, () => {}))
})

onRedis('messages that disappear are noticed (Debian: redis-server)', async (t) => {
  const url = `redis://${await redis(t)}`
  const receiver = await mailboxes(t, url)
  const heard: string[] = []
  receiver.onLoss(() => heard.push('loss'))
  await receiver.receive(0, (each) => heard.push((each as { run: string }).run))
  const client = new Redis(url)
  t.teardown(() => client.disconnect())
  // The third one has disappeared.
  for (const count of [1, 2, 4, 5]) {
    const body = compressSync(serialize(message(String(count))))
    await client.xadd('zoospec:0', '*', 'm', body, 'from', 'sender', 'count', count)
  }
  while (!heard.includes('5')) await sleep(10)
  t.deepEqual(heard, ['1', '2', 'loss', '4', '5'])
})
