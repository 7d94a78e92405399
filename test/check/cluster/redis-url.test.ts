/** What `--cluster` accepts, and what it answers to the rest. */
// runner: computes
import test from 'ava'
import { parseRedisUrl } from '../../../src/check/io/cluster/redis-connection.js'

test('a Redis server has a host, a port, a database and a password', (t) => {
  t.deepEqual(parseRedisUrl('redis://head'), { host: 'head', port: 6379, db: 0 })
  t.deepEqual(parseRedisUrl('redis://:p%40ss@head:7000/3'), {
    host: 'head',
    port: 7000,
    db: 3,
    password: 'p@ss',
  })
  t.deepEqual(parseRedisUrl('rediss://me:100%@[::1]:7000'), {
    host: '::1',
    port: 7000,
    db: 0,
    username: 'me',
    password: '100%',
    tls: {},
  })
})

for (const text of [
  'head:6379',
  '6379',
  'redis',
  '',
  'http://head:6379',
  'redis://',
  'redis:head',
  'redis://head:x',
])
  test(`"${text}" is no Redis server`, (t) => {
    t.throws(() => parseRedisUrl(text), { message: /^--cluster is ".*"; expected redis:\/\/HOST:PORT/ })
  })

for (const text of ['redis://head/x', 'redis://head/1/2', 'redis://head/-1', 'redis://head?db=1'])
  test(`"${text}" names no database`, (t) => {
    t.throws(() => parseRedisUrl(text), { message: /expected nothing but the number of a database/ })
  })

test('a password is not repeated in an error', (t) => {
  const { message } = t.throws(() => parseRedisUrl('redis://:se#cret@head:6379'))
  t.notRegex(message, /cret/)
  t.regex(message, /%23/)
})
