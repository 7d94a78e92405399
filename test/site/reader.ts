/** A real browser that reads the built site, as a person does. Where there is none, its tests are skipped, and say so. */
import { existsSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import test, { type ExecutionContext } from 'ava'
import { type Browser, chromium, type Page } from 'playwright-core'
import { type ServedSite, serveSite } from '../../src/site/io/serve-site.js'
import { skipMissing } from '../support/skips.js'

// The shell needs half the time of the whole browser.
const installed = ['chromium-headless-shell', 'chromium', 'google-chrome'].map((name) => `/usr/bin/${name}`)
const places = [process.env['CHROMIUM'] ?? '', ...installed]
const executablePath = places.find((path) => path !== '' && existsSync(path))

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')

/** Without a graphics card, 60 pictures a second would take a processor. Animations get 12, and go by the clock. */
const fewFrames = `{
  const [request, cancel] = [requestAnimationFrame, cancelAnimationFrame]
  const drawn = new WeakSet()
  requestAnimationFrame = (draw) => {
    if (drawn.has(draw)) return -setTimeout(() => draw(performance.now()), 80)
    drawn.add(draw)
    return request(draw)
  }
  cancelAnimationFrame = (id) => (id < 0 ? clearTimeout(-id) : cancel(id))
}`

export interface Reader {
  readonly page: Page
  /** Goes to a page of the site, and waits until it has been drawn. */
  go(to: string): Promise<void>
  /** Loads the page's address anew, like somebody to whom it was sent. */
  reopen(): Promise<void>
  /** What the browser complained about since it was last asked. */
  complaints(): readonly string[]
  /** What somebody with a keyboard, a screen reader or weak eyes could not use. */
  barriers(): Promise<readonly string[]>
}

/** All tests of a process share one tab, because each new one starts two processes. */
let opened: Promise<Tab> | undefined
test.after.always(async () => (await opened)?.browser.close())

/**
 * Declares the tests of one file, for which the site is served.
 * @param more texts that the server adds to the site
 * @param address another server's address, with a slash at its end
 */
export function readerTests(more: (path: string) => string | null = () => null, address?: () => string) {
  let site: ServedSite | undefined
  const root = (): string => site?.address ?? address!()
  test.after.always(() => site?.close())
  const declare = (title: string, read: (t: ExecutionContext, reader: Reader) => Promise<void>) => {
    if (executablePath === undefined) {
      skipMissing(title, 'chromium-headless-shell')
      return
    }
    test.serial(title, async (t) => {
      if (address === undefined) site ??= await serveSite('dist/site', 0, more)
      const { page, complaints } = await (opened ??= openTab(executablePath))
      // A file of the same site keeps the tab's process, and about:blank does not.
      const leave = () => page.goto(`${root()}icon.svg`)
      t.teardown(async () => {
        await page.unrouteAll()
        await leave()
      })
      await page.setViewportSize({ width: 1280, height: 860 })
      await page.emulateMedia({ colorScheme: 'light', reducedMotion: 'no-preference' })
      complaints.length = 0
      const open = async (url: string) => {
        if (page.url().split('#')[0] === url.split('#')[0]) await leave()
        await page.goto(url)
        await page.locator('h1').first().waitFor()
      }
      const reader: Reader = {
        page,
        go: (to) => open(root() + to),
        reopen: () => open(page.url()),
        complaints: () => complaints.splice(0),
        barriers: async () => {
          await page.evaluate(axe)
          return page.evaluate(barriersHere)
        },
      }
      await read(t, reader)
    })
  }
  return declare
}

interface Tab {
  readonly browser: Browser
  readonly page: Page
  readonly complaints: string[]
}

async function openTab(executablePath: string): Promise<Tab> {
  const browser = await chromium.launch({ executablePath, args: ['--no-sandbox'] })
  const page = await browser.newPage()
  page.setDefaultTimeout(60_000)
  await page.addInitScript(fewFrames)
  const complaints: string[] = []
  page.on('pageerror', ({ message }) => complaints.push(message))
  page.on('console', (said) => {
    if (said.type() === 'error') complaints.push(said.text())
  })
  page.on('response', (response) => {
    if (response.status() >= 400) complaints.push(`${response.status()} ${response.url()}`)
  })
  return { browser, page, complaints }
}

interface AxeResult {
  readonly violations: readonly {
    readonly id: string
    readonly nodes: readonly { readonly html: string }[]
  }[]
}

/** Runs in the page. */
async function barriersHere(): Promise<string[]> {
  const { axe: checker } = globalThis as unknown as { axe: { run(options: object): Promise<AxeResult> } }
  // Naming every element that passes would take most of the time.
  const { violations } = await checker.run({ resultTypes: ['violations'] })
  return violations.map(({ id, nodes }) => `${id}: ${nodes[0]!.html.slice(0, 200)} (${nodes.length} times)`)
}
