/** The built site below a path, on a plain file server: every link is followed, and its programs run. */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import test from 'ava'
import { newFolder, removeFolder } from '../support/folders.js'
import { readerTests } from './reader.js'
import { skipMissing } from '../support/skips.js'

/** Python's file server sends files and nothing else: no headers for this site, no addresses of its own. */
const hasPython = spawnSync('python3', ['--version']).status === 0
const folder = newFolder()
let server: ChildProcess | undefined
let origin = ''
const path = '/some/path/'

if (hasPython) {
  test.before(async () => {
    cpSync('dist/site', join(folder, path), { recursive: true })
    server = spawn(
      'python3',
      ['-u', '-m', 'http.server', '0', '--bind', '127.0.0.1', '--directory', folder],
      {
        stdio: ['ignore', 'pipe', 'ignore'],
      },
    )
    const [said] = (await once(createInterface(server.stdout!), 'line')) as [string]
    origin = /http:\/\/[\d.:]+/.exec(said)![0]
  })
  test.after.always(() => {
    server?.kill()
    removeFolder(folder)
  })
}

const publishedTest = hasPython
  ? readerTests(undefined, () => origin + path)
  : (title: string) => skipMissing(title, 'python3')

publishedTest('every link of every page leads to a file of the site', async (t, { go, page }) => {
  await go('index.html')
  const { pages, dead } = await page.evaluate<{ pages: number; dead: string[] }>(followLinks)
  t.deepEqual(dead, [])
  t.true(pages > 50, `${pages} pages`)
})

publishedTest('a preview of a link has a title, a text and a picture', async (t, { go, page }) => {
  await go('how-servers-agree.html')
  const content = async (name: string) => page.locator(`meta[${name}]`).getAttribute('content')
  t.is(await content('property="og:title"'), 'How servers agree')
  t.regex((await content('name="description"'))!, /^ZooKeeper.*\.$/)
  const picture = new URL((await content('property="og:image"'))!, page.url())
  t.is((await fetch(picture)).headers.get('content-type'), 'image/png')
})

publishedTest('the door starts the film', async (t, { go, page, complaints }) => {
  await go('index.html#chapter=write')
  await page.getByRole('link', { name: 'Explain it to me' }).click()
  await page.getByRole('button', { name: 'Pause' }).waitFor()
  t.is(await page.locator('.chapters [aria-current]').innerText(), '1 An election')
  await page.getByRole('button', { name: 'Server 1: votes for' }).waitFor()
  t.deepEqual(complaints(), [])
})

publishedTest('the film of a bug plays to the broken rule', async (t, { go, page, complaints }) => {
  await go('deviations.html')
  await page.locator('a[href*="acks-outlive-connection"]', { hasText: 'Step by step' }).first().click()
  await page.locator('.stage').waitFor()
  await page.locator('.time-line input').press('End')
  t.regex(await page.locator('.told').innerText(), /BROADCAST-77/)
  t.deepEqual(complaints(), [])
})

publishedTest('the search leads to a rule', async (t, { go, page }) => {
  await go('running.html')
  await page.getByRole('searchbox').fill('session-12')
  await page.locator('.found a').first().waitFor()
  await page.keyboard.press('Enter')
  await page.waitForURL(/\/some\/path\/session\.html#SESSION-12$/)
  t.pass()
})

publishedTest('the explorer takes steps and checks every state', async (t, { go, page, complaints }) => {
  await go('explorer.html#model=watcher')
  await page.locator('.allowed button').first().click()
  t.true(page.url().includes('path=0'))
  await page.getByRole('button', { name: 'Check every state' }).click()
  await page.locator('.verdict.holds').waitFor()
  t.deepEqual(complaints(), [])
})

/** Runs in the page, so that a browser resolves each link and follows it. */
const followLinks = `(async () => {
  const site = new URL('.', location.href).href
  const pages = [site + 'index.html']
  const known = new Set(pages)
  const dead = []
  for (const from of pages) {
    const html = await (await fetch(from)).text()
    for (const each of new DOMParser().parseFromString(html, 'text/html').querySelectorAll('[href], [src]')) {
      const { href, origin } = new URL(each.getAttribute('href') ?? each.getAttribute('src'), from)
      const [file] = href.split('#')
      if (origin !== location.origin || known.has(file)) continue
      known.add(file)
      const isThere = file.startsWith(site) && (await fetch(file, { method: 'HEAD' })).ok
      if (!isThere) dead.push(from + ' links to ' + href)
      else if (file.endsWith('.html')) pages.push(file)
    }
  }
  return { pages: pages.length, dead }
})()`
