/** `docs/architecture.md` shows the current layers and names only existing ones. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import test from 'ava'

const checkout = join(import.meta.dirname, '..', '..', '..')
const page = readFileSync(join(checkout, 'docs/architecture.md'), 'utf8')
const load = async <Module>(file: string): Promise<Module> =>
  (await import(pathToFileURL(join(checkout, 'tools/lint', file)).href)) as Module

test('the pictures are drawn from the imports as they are: `npm run architecture` renews them', async (t) => {
  const { withPictures } = await load<{ withPictures(page: string, checkout: string): string }>('layer-picture.js')
  t.is(withPictures(page, checkout), page)
  t.is(withPictures(page.replace(/ {2}\w+ --> \w+/g, ''), checkout), page)
})

test('every layer is a folder, and every folder that the page names is there', async (t) => {
  const { layers } = await load<{ layers: readonly string[] }>('layers.js')
  const named = [...page.matchAll(/`((?:spec|src|tools)(?:\/[a-z-]+)+)`/g)].map(([, folder = '']) => folder)
  t.true(named.length > 20)
  for (const folder of [...layers, ...named]) t.true(existsSync(join(checkout, folder)), folder)
})
