/** Full diagrams that run, and those that the explorer lights up, used by clicks and keys. */
import type { Page } from 'playwright-core'
import { type AnyMachineSnapshot, type StateValue, transition } from 'xstate'
import { overviews } from '../../src/diagram/overview/overviews.js'
import { titleOf } from '../../src/site/run/describe-step.js'
import { planGoal } from '../../src/site/run/goals.js'
import { beginRun, readRun, writeRun } from '../../src/site/run/run-address.js'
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

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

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
    const address = `#poster=${name}${name === 'leader-and-follower' ? '&start=diff' : ''}`
    await go(`run.html${address}`)
    await button(page, 'Full diagram').click()
    const { machines } = runnables.get(name)!
    const snapshots = [...readRun(address).start.snapshots]
    for (const mark of clicks.split(' ')) {
      await (
        mark === 'packet' ? page.locator('.packets [aria-disabled=false]') : phrase(page, `/${mark}`)
      ).click()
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

/** Runs in the page: everything that needs scrolling, is cut off, or has text below 12 pixels. */
const flaws = `(() => {
  const all = (selector) => [...document.querySelectorAll(selector)]
  const overflows = (each) => each.scrollHeight > each.clientHeight + 1 || each.scrollWidth > each.clientWidth + 1
  const bottom = (each) => each.getBoundingClientRect().bottom
  const size = (each) => parseFloat(getComputedStyle(each).fontSize) * (each.getScreenCTM?.().a ?? 1)
  return [
    ...all('html, .running, .run-panel, .stage-tools, .next-steps > button').filter(overflows),
    ...all('.effect').filter((each) => bottom(each) > bottom(each.parentElement)),
    ...all('.run :is(text, p, button, dd, span)').filter((each) => size(each) < 12),
  ].map((each) => each.outerHTML.slice(0, 100))
})()`
const choicePlaces = `[...document.querySelectorAll('.next-steps > button')].map((each) => each.offsetTop)`
const withoutDelays = `{ const set = setTimeout; window.setTimeout = (act) => set(act) }`

const reached = (page: Page, text: string) =>
  page.getByRole('status').filter({ hasText: `${text} ✓ reached` })

for (const [name, runnable] of runnables)
  test(`${name}: each goal is reached by Play and by clicks, and an overview needs no scrolling`, async (t, {
    go,
    page,
    complaints,
  }) => {
    await page.setViewportSize({ width: 1280, height: 720 })
    for (const goal of runnable.goals) {
      const { from, moves } = planGoal(beginRun(name), goal)
      await go(`run.html#poster=${name}`)
      await page.evaluate(withoutDelays)
      await button(page, `Play: ${goal.text}`).click()
      await reached(page, goal.text).waitFor()
      t.is(await page.evaluate('location.hash'), writeRun({ ...from, path: moves }))
      await button(page, 'Reset').click()
      const places = await page.evaluate(choicePlaces)
      for (const move of moves) {
        const where = `${goal.text}: ${move.text}`
        t.is(await reached(page, goal.text).count(), 0, where)
        const before = await litOn(page)
        await page.locator('.next-steps').getByText(titleOf(runnable, move), { exact: true }).click()
        t.deepEqual(await page.evaluate(choicePlaces), places, where)
        if (!overviews.has(name)) continue
        t.is(await page.locator('.overview .is-current').count(), runnable.machines.length, where)
        if (String(await litOn(page)) !== String(before))
          t.not(await page.locator('.is-taken').count(), 0, where)
        t.deepEqual(await page.evaluate(flaws), [], where)
      }
      t.is(await reached(page, goal.text).count(), 1, goal.text)
      t.regex(await page.locator('.effect').innerText(), /^✓ Goal reached/)
    }
    t.deepEqual(complaints(), [])
  })

test('a write is committed by clicks on the overview’s phrases and packets', async (t, {
  go,
  page,
  barriers,
}) => {
  await go('run.html#poster=leader-and-follower')
  for (const text of ['1.', 'REQUEST', '3.', '4.', '5.', 'ACK', '7.'])
    await page
      .locator('.overview text')
      .filter({ hasText: new RegExp(`^${text}`) })
      .click()
  t.is(await page.locator('.is-reached').count(), 1)
  t.deepEqual(await barriers(), [])
})

test('an arrow of an outer state is offered and marked only where it begins', async (t, { go, page }) => {
  await go('run.html#poster=election&path=START')
  await litOn(page)
  const fromSettling = page.locator('[data-from$=settling] [data-takes]')
  t.is(await fromSettling.getAttribute('aria-disabled'), 'true')
  await phrase(page, 'looking/NOTIFICATION/6').click()
  t.is(await page.locator('[data-from] .is-taken').count(), 1)
})

test('Reset stops Play', async (t, { go, page }) => {
  await go('run.html#poster=leader-and-follower')
  await page.evaluate(
    `{ const set = setTimeout; window.setTimeout = (act, ms) => set(act, ms > 1000 ? 1e9 : ms) }`,
  )
  await page.locator('.goals button').first().click()
  t.is(await page.locator('.goals button').first().innerText(), 'Stop')
  await button(page, 'Reset').click()
  t.is(await page.locator('.goals button').first().innerText(), 'Play')
})

test('the full poster fits its frame, and zooms', async (t, { go, page }) => {
  await go('run.html#poster=leader-and-follower')
  await button(page, 'Full diagram').click()
  const height = async (part: string) => (await page.locator(part).boundingBox())!.height
  t.true((await height('.poster')) > (await height('.running')))
  await button(page, 'Fit').click()
  const whole = await height('.poster')
  t.true(whole <= (await height('.running')))
  await button(page, 'Zoom in').click()
  t.true((await height('.poster')) > whole * 1.2)
  await button(page, 'Zoom out').click()
  t.true((await height('.poster')) < whole * 1.05)
})

test('on a phone, the overview stays in view above the choices', async (t, { go, page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await go('run.html#poster=leader-and-follower')
  await litOn(page)
  await page.evaluate('scrollTo(0, document.body.scrollHeight)')
  const overview = (await page.locator('.is-narrow').boundingBox())!
  const choice = (await page.locator('.next-steps > button').last().boundingBox())!
  t.true(overview.y >= 0 && overview.y + overview.height < choice.y)
  t.is(await page.evaluate('document.documentElement.scrollWidth'), 390)
})

test('a poster is run by keys, and its address, Back and Reset keep the path', async (t, {
  go,
  page,
  reopen,
  barriers,
}) => {
  await go('watcher.html#drawing-poster-watchLife')
  await page.getByRole('link', { name: 'Run: The life of a watch' }).click()
  await button(page, 'Full diagram').press('Enter')
  await phrase(page, 'ADD_WATCH').press('Enter')
  await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
  await page.locator('.rule-text', { hasText: /WATCHER-25a .*addWatch/ }).waitFor()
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

test('the deciding vote is listed, Play repeats a reached goal, and a rule’s text is requested again', async (t, reader) => {
  const { go, page } = reader
  await page.route('**/election.html', (route) => route.abort(), { times: 1 })
  await go('run.html#poster=election')
  const take = (text: string) => page.locator('.next-steps > button', { hasText: text }).click()
  await take('it starts')
  await page.getByText('Its text can’t be loaded.').waitFor()
  await take('server 2 votes for server 1')
  await page.locator('.quoted', { hasText: 'MUST' }).first().waitFor()
  await take('no better vote has come')
  t.regex(await page.locator('.run-panel .part').innerText(), /Other votes\s+server 2 for server 1$/)
  await button(page, 'Play: Become the leader').click()
  t.regex(await page.locator('.remark').innerText(), /^You have reached this goal/)
})
