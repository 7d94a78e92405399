/** A reader keeps their place: after a reload, on the way back, and with the keyboard's focus. */
import { readFileSync } from 'node:fs'
import type { Page } from 'playwright-core'
import { readerTests } from './reader.js'

const test = readerTests()
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).first()
const focused = (page: Page) => page.locator(':focus')

test('the space bar pauses after a click on a command, and the speed lasts', async (t, {
  page,
  go,
  complaints,
}) => {
  await go('index.html#chapter=write&at=6.06')
  await page.getByLabel('Speed').selectOption('0.5')
  await page.locator('.server').nth(2).click()
  await button(page, /^Write$/).click()
  await page.keyboard.press('Space')
  await button(page, /^Play$/).waitFor()
  t.is(page.url().match(/write\+3/g)!.length, 1)
  await page.locator('.chapters button').first().click()
  t.is(await page.getByLabel('Speed').inputValue(), '0.5')
  t.deepEqual(complaints(), [])
})

test('a reload keeps the step of an election, the animation of a bug, and the full diagram', async (t, {
  page,
  go,
  reopen,
}) => {
  const survives = async (selector: string): Promise<void> => {
    const before = await page.locator(selector).textContent()
    await reopen()
    t.is(await page.locator(selector).textContent(), before)
  }
  await go('explorer.html?tab=play-election')
  for (const name of ['Two of three start empty', 'To the end', '← Back', '← Back'])
    await button(page, name).click()
  await survives('[aria-label=State] h2')
  await go('explorer.html?tab=lose-a-write#variant=zookeeper-3911')
  for (const name of ['Search for a way', 'One step forward', 'One step forward'])
    await button(page, name).click()
  await survives('.film .step')
  await go('run.html#poster=session')
  await button(page, 'Full diagram').click()
  await button(page, /^Play/).click()
  await reopen()
  await t.notThrowsAsync(button(page, 'Overview').waitFor())
})

test('the way back from a rule leads to the same folds and place', async (t, { page, go }) => {
  await go('diagrams.html')
  for (const at of [0, 1]) await page.locator('.fold > summary').nth(at).click()
  await page.locator('.fold[open] [role=link]').last().focus()
  const open = await page.locator('.fold[open]').count()
  const place = await page.evaluate('scrollY')
  await page.goto(new URL('acl.html', page.url()).href)
  await page.goBack()
  await page.waitForFunction(`Math.abs(scrollY - ${Number(place)}) < 2`)
  t.is(await page.locator('.fold[open]').count(), open)
})

test('the focus stays after Escape in the search, and after the last packet', async (t, { page, go }) => {
  await go('run.html#poster=leader-and-follower')
  await page.locator('.search input').fill('quorum')
  await page.locator('.found a').first().focus()
  await page.keyboard.press('Escape')
  t.is(await focused(page).getAttribute('type'), 'search')
  await page.locator('.next-steps > [aria-disabled=false]').first().click()
  await page.locator('.packets [aria-disabled=false]').first().press('Enter')
  t.is(await focused(page).innerText(), 'no packet')
})

test('Play says when it leaves the reader’s path, and Back restores that', async (t, { page, go }) => {
  await go('run.html#poster=watchLife&path=READ.CLOSE')
  await button(page, 'Play: Fire a watch').click()
  t.regex(await page.locator('.remark').innerText(), /starts again/)
  await page.goBack()
  t.regex(page.url(), /path=READ\.CLOSE$/)
})

test('the watcher’s arrow can be taken again without a notification, and a read sets a new watch', async (t, {
  page,
  go,
}) => {
  await go('run.html#poster=watchLife&path=READ')
  for (const outcome of [/NodeDataChanged/, /No notification/]) {
    await button(page, 'a change: one event').click()
    await page.locator('.run-note').getByRole('button', { name: 'setData /app' }).click()
    t.regex(await page.locator('.effect').innerText(), outcome)
  }
  await button(page, /^getData \/app with a watch/).click()
  t.regex(await page.locator('.run-panel .part').innerText(), /The server has\s+one data watch/)
})

test('Save leaves out the steps that were undone, and a bound beyond its limit is refused', async (t, {
  page,
  go,
}) => {
  await go('explorer.html#model=ensemble&path=0.0.0&at=2')
  const [saved] = await Promise.all([page.waitForEvent('download'), button(page, 'Save').click()])
  t.regex(readFileSync(await saved.path(), 'utf8'), /^# A path of 2 steps/)
  await page.getByText('bounds', { exact: true }).click()
  await page.getByRole('spinbutton', { name: 'servers', exact: true }).fill('99')
  await page.keyboard.press('Tab')
  t.is(await page.locator('input:invalid').count(), 1)
})
