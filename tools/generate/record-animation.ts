/**
 * `npm run generate picture`: records the README's moving picture, `docs/watch.gif`, from the page itself: the leader crashes, another one
 * leads, and the write is still there. The last moment is also the preview of links to the site, `docs/preview.png`.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { decode } from 'fast-png'
import gifenc from 'gifenc'
import { chromium } from 'playwright-core'
import { serveSite } from '../../src/site/io/serve-site.js'
import { root } from '../checkout.js'

/** Seconds of the animation between two frames. */
const step = 0.25
/** Milliseconds for which a frame is shown; longer if it has a new sentence. */
const delay = { moving: 110, reading: 1200, end: 4000 }
/** The colour that stands for a pixel that has not changed. */
const unchanged = 63

const site = await serveSite(join(root, 'dist/site'), 0, () => null)
const browser = await chromium.launch({
  executablePath: process.env['CHROMIUM'] ?? '/usr/bin/chromium',
  args: ['--no-sandbox'],
})
const page = await browser.newPage({ viewport: { width: 1100, height: 760 }, colorScheme: 'light' })
await page.goto(`${site.address}index.html#chapter=leader-fails`)
await page.locator('.stage').waitFor()
// Marks on the time line separate the scenes. The second scene is the crash.
const [begin, end] = await page.evaluate<[number, number]>(
  `[...document.querySelectorAll('.time-line i')].slice(0, 2).map((mark) =>
    document.querySelector('.time-line input').max * parseFloat(mark.style.left) / 100)`,
)
// A taller text beside the animation would stretch it, and the page's header could cover it.
await page.addStyleTag({
  content: 'header, .beside-film, .time-line, .film .rules { display: none !important }',
})

const gif = gifenc.GIFEncoder()
// The colours of the whole animation: what is committed at its end is green.
const last = await shownAt(end - step)
const palette = gifenc.quantize(last.pixels, unchanged)
let before: Uint8Array | undefined
let sentence = ''
for (let time = begin - step; time < end; time += step) {
  const { pixels, width, height, text } = await shownAt(time)
  const picture = gifenc.applyPalette(pixels, palette)
  gif.writeFrame(
    before === undefined ? picture : picture.map((color, at) => (color === before![at] ? unchanged : color)),
    width,
    height,
    {
      ...(before === undefined ? { palette: [...palette, [0, 0, 0]] } : {}),
      delay: time + step >= end ? delay.end : text === sentence ? delay.moving : delay.reading,
      transparent: before !== undefined,
      transparentIndex: unchanged,
      dispose: 1,
    },
  )
  before = picture
  sentence = text
}
gif.finish()
writeFileSync(join(root, 'docs/watch.gif'), gif.bytes())
await page.setViewportSize({ width: 1200, height: 630 })
await page.addStyleTag({
  content:
    'header, .doors, .chapters, .beside-film, #watch ~ * { display: none !important } .page { padding: 1rem 2rem !important }',
})
await shownAt(end - step)
await page.screenshot({ path: join(root, 'docs/preview.png') })
await browser.close()
await site.close()

/** The animation at a moment, as the browser shows it. */
async function shownAt(time: number) {
  await page.evaluate(`new Promise((done) => {
    const slider = document.querySelector('.time-line input')
    slider.value = ${time}
    slider.dispatchEvent(new Event('input', { bubbles: true }))
    requestAnimationFrame(() => requestAnimationFrame(done))
  })`)
  const { data, width, height } = decode(await page.locator('.film').screenshot())
  const pixels = rgbaOf(new Uint8Array(data.buffer, data.byteOffset, data.byteLength), width * height)
  return { pixels, width, height, text: await page.locator('.film .step').innerText() }
}

/** A screenshot may come without transparency. */
function rgbaOf(pixels: Uint8Array, count: number): Uint8Array {
  if (pixels.length === 4 * count) return pixels
  const rgba = new Uint8Array(4 * count).fill(255)
  for (let at = 0; at < count; at++) rgba.set(pixels.subarray(3 * at, 3 * at + 3), 4 * at)
  return rgba
}
