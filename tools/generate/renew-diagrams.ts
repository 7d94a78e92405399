/** `npm run diagrams`: renews the diagrams and the subsystems' pages under `docs/`. */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { committedFiles } from './committed-diagrams.js'
import { decodeText } from '../../src/base/text/decode-text.js'

const docs = 'docs'
const readPage = (path: string): string | undefined => {
  const page = join(docs, path)
  return existsSync(page) ? decodeText(readFileSync(page)) : undefined
}
mkdirSync(join(docs, 'diagrams'), { recursive: true })
const names = readdirSync(join(docs, 'diagrams'))
const files = await committedFiles(readPage)
for (const name of names) {
  if (!files.has(`diagrams/${name}`)) rmSync(join(docs, 'diagrams', name))
}
for (const [path, text] of files) writeFileSync(join(docs, path), text)
process.stdout.write(`${files.size} files renewed under ${docs}/\n`)
