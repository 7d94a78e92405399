/** `npm run generate bytes-page`: renews the pages that show bytes. */
import { writeFileSync } from 'node:fs'
import { bytesPage } from '../bytes-page/bytes-page.js'
import { filesPage } from '../bytes-page/files-page.js'

for (const [page, text] of [
  ['spec/wire/bytes.md', bytesPage()],
  ['spec/files/bytes.md', filesPage()],
] as const) {
  writeFileSync(page, text)
  process.stdout.write(`${page} renewed\n`)
}
