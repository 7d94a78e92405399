/** Posters that run, and those that the explorer lights up, used by clicks and keys. */
import type { Page } from 'playwright-core'
import { type AnyMachineSnapshot, type StateValue, transition } from 'xstate'
import { readRun } from '../../src/site/run/run-address.js'
import { runnables } from '../../src/site/run/runnables.js'
import { readerTests } from './reader.js'

const test = readerTests()

async function litOn(page: Page): Promise<string[]> {
  await page.locator('.is-current').first().waitFor()
  return page.evaluate(`[...document.querySelectorAll('.is-current')].map((each) => each.dataset.state)`)
}

const pathOf = (value: StateValue): string =>
  typeof value === 'string'
    ? value
    : Object.entries(value)
        .map(([outer, inner]) => `${outer}.${pathOf(inner!)}`)
        .join()

const phrase = (page: Page, mark: string) =>
  page.locator(`[data-takes*="${mark}"][aria-disabled=false]`).first()

/** The events of the arrows to click, each with its machine if there are two, and the states at the end. */
const walks = {
  session: ['CREATED DISCONNECT RENEW CHECK_EXPIRY ENDED', 'session/ended'],
  watchLife: ['READ/2 CONNECTION_LOST EXPIRED', 'watchLife/lost'],
  permission: ['REQUEST/3', 'permission/NoAuth'],
  election: ['START looking.counting/always/1 SETTLE', 'election/leading'],
  'leader-and-follower': [
    'LEAD/ FOLLOW/ FOLLOWERINFO WRITE LEADERINFO WRITE ACKEPOCH SYNCHRONIZED DIFF packet packet NEWLEADER WRITE WRITE WRITE ACK/ UPTODATE',
    'leader/broadcast follower/broadcast',
  ],
} as const

for (const [name, [clicks, end]] of Object.entries(walks))
  test(`${name}: after each click, the lit states are those of xstate's transition`, async (t, {
    go,
    page,
    complaints,
  }) => {
    await go(`run.html#poster=${name}`)
    const { machines } = runnables.get(name)!
    const snapshots = [...readRun(`#poster=${name}`).start.snapshots]
    for (const mark of clicks.split(' ')) {
      await (mark === 'packet' ? page.locator('.packets button:enabled') : phrase(page, `/${mark}`)).click()
      const choice = page.locator('.run-note button').first()
      if (await choice.isVisible()) await choice.click()
      const { to = 0, event } = readRun(new URL(page.url()).hash).path.at(-1)!.offer
      snapshots[to] = transition(machines[to]!, snapshots[to]!, event)[0] as AnyMachineSnapshot
      t.deepEqual(
        await litOn(page),
        snapshots.map(({ value }, at) => `${machines[at]!.id}/${pathOf(value as StateValue)}`),
        mark,
      )
    }
    t.deepEqual(await litOn(page), end.split(' '))
    t.deepEqual(complaints(), [])
  })

test('a poster is run by keys, and its address, Back and Reset keep the path', async (t, {
  go,
  page,
  reopen,
  barriers,
}) => {
  await go('watcher.html')
  await page.getByRole('link', { name: 'Run: The life of a watch' }).click()
  await phrase(page, 'ADD_WATCH').press('Enter')
  await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
  await page.locator('.rule-text', { hasText: /WATCHER-25 .*addWatch/ }).waitFor()
  await page.locator('[data-takes*="persistentWatch/CHANGE/1"]').focus()
  t.is(
    await page.locator('.run-note').innerText(),
    'This condition is false: the watch covers only its own znode.',
  )
  t.deepEqual(await barriers(), [])
  await phrase(page, 'CONNECTION_LOST').press(' ')
  await reopen()
  t.deepEqual(await litOn(page), ['watchLife/persistentDisconnected'])
  await page.getByRole('button', { name: '← Back' }).click()
  t.deepEqual(await litOn(page), ['watchLife/persistentWatch'])
  await page.getByRole('button', { name: 'Reset' }).click()
  t.deepEqual(await litOn(page), ['watchLife/noWatch'])
  await go('run.html#poster=session&path=CREATED.<b>x')
  t.regex(await page.getByRole('alert').innerText(), /Step 2 of the address, “<b>x”/)
})

test('the explorer lights up the posters, and uses their phrases', async (t, { go, page, complaints }) => {
  for (const [address, step, state] of [
    ['session&path=0', 'the client gets id, password and timeout', 'session/attached'],
    ['watcher', 'recursive addWatch /a', 'watches/watching.recursive.persistentRecursive'],
    ['acl', 'an ip id is malformed', 'acl/invalid'],
    ['tree', 'all checks pass', 'tree/granted'],
    ['client', 'it connects to the next server', 'client/greeting'],
    ['election', 'no quorum yet', 'election/looking.collecting'],
    ['ensemble&path=0', 'a quorum has connected', 'leader/discovery.acceptingEpoch'],
  ] as const) {
    await go(`explorer.html#model=${address}`)
    await page.locator('.allowed button', { hasText: step }).first().click()
    await page.locator('.is-taken').first().waitFor()
    t.true((await litOn(page)).includes(state), address)
  }
  t.deepEqual(complaints(), [])
})
