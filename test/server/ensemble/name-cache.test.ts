/** The cache of members' addresses, on a name service that the test answers. */
// runner: computes
import { setImmediate as settle } from 'node:timers/promises'
import test from 'ava'
import { NameCache } from '../../../src/server/ensemble/name-cache.js'
import { logMessagesTo } from '../../support/loggers.js'
import { ManualClock } from '../../support/manual-clock.js'

/** A cache that has learned the address `old` of its only member, `zk1`. */
async function warmCache() {
  const clock = new ManualClock()
  const warnings: string[] = []
  const lookups: { answer(address: string): void; fail(code: string): void }[] = []
  const lookup = () =>
    new Promise<readonly string[]>((resolve, reject) => {
      lookups.push({
        answer: (address) => resolve([address]),
        fail: (code) => reject(Object.assign(new Error(code), { code })),
      })
    })
  const cache = new NameCache(lookup, () => ['zk1'], clock, logMessagesTo(warnings, 'warn'))
  cache.refresh()
  lookups.pop()!.answer('old')
  await settle()
  const resolveWith = (host: string, how: 'answer' | 'fail', text: string) => {
    const result = cache.resolve(host)
    lookups.pop()![how](text)
    return result
  }
  return { cache, clock, lookups, warnings, resolveWith }
}

test('ENSEMBLE-25: a changed address is used at once', async (t) => {
  const { resolveWith } = await warmCache()
  t.deepEqual(await resolveWith('zk1', 'answer', 'new'), ['new'])
})

test('ENSEMBLE-25: a failed look-up returns the last answer, with a warning', async (t) => {
  const { resolveWith, warnings } = await warmCache()
  for (const code of ['ENOTFOUND', 'EAI_AGAIN']) t.deepEqual(await resolveWith('zk1', 'fail', code), ['old'])
  t.regex(warnings.join(), /can't look up zk1 .* the last answer, old/)
})

test('ENSEMBLE-25: a slow look-up is awaited once, and its late answer counts', async (t) => {
  const { cache, clock, lookups, resolveWith } = await warmCache()
  for (const ms of [200, 1]) {
    const result = cache.resolve('zk1')
    clock.advance(ms)
    t.deepEqual(await result, ['old'])
  }
  t.is(lookups.length, 1)
  lookups.pop()!.answer('new')
  await settle()
  t.deepEqual(await resolveWith('zk1', 'fail', 'EAI_AGAIN'), ['new'])
})

test('only the names of members are cached', async (t) => {
  const { resolveWith } = await warmCache()
  await resolveWith('other', 'answer', 'any')
  await t.throwsAsync(resolveWith('other', 'fail', 'EAI_AGAIN'), { code: 'EAI_AGAIN' })
})
