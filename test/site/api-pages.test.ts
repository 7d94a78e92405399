/** `zoospec explore` starts typedoc at the first visit. A small program takes its place here; `typedoc.long.test.ts` runs the real one. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import test, { type ExecutionContext } from 'ava'
import { apiPages } from '../../src/site/io/api-pages.js'
import { temporaryFolder } from '../support/folders.js'

const { signal } = new AbortController()

/** The first page of the API, once a checkout's typedoc has ended. */
async function firstPage(t: ExecutionContext, typedoc: string): Promise<string> {
  const checkout = temporaryFolder(t)
  mkdirSync(join(checkout, 'node_modules/typedoc/dist'), { recursive: true })
  writeFileSync(join(checkout, 'node_modules/typedoc/dist/cli.js'), typedoc)
  writeFileSync(join(checkout, 'typedoc.json'), '{}')
  const pages = apiPages(checkout, signal)
  t.is(pages('index.html'), null)
  const read = () => String(pages('api/index.html'))
  t.regex(read(), /typedoc is writing/)
  while (read().includes('typedoc is writing')) await setTimeout(20)
  return read()
}

test('a checkout writes the pages at the first visit, and then serves them', async (t) => {
  const typedoc = `const fs = require('node:fs'), out = process.argv[3]
fs.mkdirSync(out, { recursive: true })
fs.writeFileSync(out + '/index.html', 'written')`
  t.is(await firstPage(t, typedoc), 'written')
})

test('a failure of typedoc is shown as text', async (t) => {
  t.regex(await firstPage(t, 'throw new Error("<no types>")'), /typedoc failed[^]*&lt;no types/)
})

test('without typedoc, the site’s own page is served', (t) => {
  t.is(apiPages(temporaryFolder(t), signal)('api/index.html'), null)
})
