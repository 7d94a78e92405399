/** `docs/architecture.md` and the READMEs of `src` show the current layers, and name only paths that exist. */
// runner: computes
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import test from 'ava'

const checkout = join(import.meta.dirname, '..', '..', '..')
const page = readFileSync(join(checkout, 'docs/architecture.md'), 'utf8')
const load = async <Module>(file: string): Promise<Module> =>
  (await import(pathToFileURL(join(checkout, 'tools/lint', file)).href)) as Module

test('the picture is drawn from the imports as they are: `npm run generate architecture` renews it', async (t) => {
  const { withPictures } = await load<{ withPictures(page: string, checkout: string): string }>('layer-picture.js')
  t.is(withPictures(page, checkout), page)
  t.is(withPictures(page.replace(/ {2}\w+ --> \w+/g, ''), checkout), page)
})

test('every layer is a folder, and every folder that the page names is there', async (t) => {
  const { layers } = await load<{ layers: readonly string[] }>('layers.js')
  const named = [...page.matchAll(/`((?:spec|src|tools)(?:\/[a-z-]+)+)`/g)].map(([, folder = '']) => folder)
  t.true(named.length > 12)
  for (const folder of [...layers, ...named]) t.true(existsSync(join(checkout, folder)), folder)
})

const folders = readdirSync(join(checkout, 'src'), { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => `src/${name}`)
const readmeIn = (folder: string): string => readFileSync(join(checkout, folder, 'README.md'), 'utf8')

test('the page links to the README of each folder, in the order of the layers', async (t) => {
  const { layers } = await load<{ layers: readonly string[] }>('layers.js')
  const linked = [...page.matchAll(/^\| \[`(src\/\w+)`\]\(\.\.\/\1\/README\.md\)/gm)].map(([, folder]) => folder)
  const ordered = new Set(layers.map((layer) => layer.split('/', 2).join('/')))
  t.deepEqual(linked, [...ordered].filter((folder) => folders.includes(folder)))
  t.is(linked.length, folders.length)
})

/** Paths begin at the checkout (`src/core`), or at the README's folder (`tree/`, `tree/prepare.ts`). */
function pathsIn(folder: string): readonly string[] {
  const text = readmeIn(folder)
  const quoted = [...text.matchAll(/`([\w./-]+)`/g)].flatMap(([, path = '']) => {
    if (/^(dist|docs|spec|src|test|tools)\//.test(path)) return [path]
    return /(\/|\.tsx?)$/.test(path) ? [join(folder, path)] : []
  })
  const links = [...text.matchAll(/\]\(([^)#]+)/g)].map(([, link = '']) => join(folder, link))
  return [...quoted, ...links]
}

interface Imports {
  sourceFiles(checkout: string, folders: readonly string[]): readonly string[]
  importsOf(file: string): readonly string[]
  pathFrom(checkout: string, file: string): string
}

for (const folder of folders) {
  test(`every path that ${folder}/README.md names exists`, (t) => {
    const paths = pathsIn(folder)
    t.true(paths.length > 5)
    t.deepEqual(paths.filter((path) => !existsSync(join(checkout, path))), [])
  })

  if (folder === 'src/cli') continue
  test(`${folder}/README.md names the folders that it imports`, async (t) => {
    const imports = await load<Imports>('imports.js')
    const imported = imports
      .sourceFiles(checkout, [folder])
      .flatMap((file) => imports.importsOf(file))
      .map((file) => imports.pathFrom(checkout, file).split('/', 2).join('/'))
    const [, listed = ''] = /^\*\*Imports\*\*: (.*)$/m.exec(readmeIn(folder)) ?? []
    t.not(listed, '')
    const others = folders.filter((other) => other !== folder)
    t.deepEqual(
      others.filter((other) => imported.includes(other) && !listed.includes(`\`${other}\``)),
      [],
    )
  })
}
