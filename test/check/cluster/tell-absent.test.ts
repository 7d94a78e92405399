/** People learn once what a run waits for, and again when it changes. */
// runner: computes
import { setTimeout as sleep } from 'node:timers/promises'
import test from 'ava'
import { tellAbsent } from '../../../src/check/io/cluster/check-in-cluster.js'

test('absent processes and an absent server are named once each', async (t) => {
  const polls = [
    ['part 2', 'part 3'],
    ['part 2', 'part 3'],
    ['part 3'],
    [],
    ['the Redis server at head:6379'],
  ]
  const told: string[] = []
  const end = tellAbsent(
    { absent: () => Promise.resolve(polls.length > 1 ? polls.shift()! : polls[0]!) },
    3,
    (text) => told.push(text),
    5,
  )
  while (told.length < 3) await sleep(5)
  end()
  t.deepEqual(told, [
    'waiting for part 2, part 3 of 3: start it with the same command and its --shard',
    'waiting for part 3 of 3: start it with the same command and its --shard',
    'waiting for the Redis server at head:6379',
  ])
})
