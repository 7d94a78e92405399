/**
 * The API's pages for `zoospec explore`. typedoc takes longer than the whole build, so a checkout writes them at the first visit.
 * An installed package has no typedoc, and shows the site's own `api/index.html`.
 */
import { execFile } from 'node:child_process'
import { existsSync, readFileSync, renameSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { escapeMarkup } from '../../base/text/escape-markup.js'

/**
 * @param signal stops typedoc
 * @returns the content for a path of the site; null for paths outside `api/`, and without typedoc
 */
export function apiPages(checkout: string, signal: AbortSignal): (path: string) => string | Buffer | null {
  // `bin/typedoc` would start a second process, which the signal doesn't stop.
  const typedoc = join(checkout, 'node_modules/typedoc/dist/cli.js')
  // Each build removes this folder.
  const folder = join(checkout, 'dist/api')
  let isWriting = false
  let failure: string | undefined

  const write = (): void => {
    isWriting = true
    // A run that is stopped must not leave half of the pages.
    const unfinished = `${folder}-${process.pid}`
    const args = [typedoc, '--out', unfinished, '--treatWarningsAsErrors', 'false']
    execFile(process.execPath, args, { cwd: checkout, signal }, (error) => {
      isWriting = false
      try {
        if (error !== null) throw error
        if (!existsSync(folder)) renameSync(unfinished, folder)
      } catch (cause) {
        failure = (cause as Error).message
      }
      rmSync(unfinished, { recursive: true, force: true })
    })
  }

  return (path) => {
    if (!path.startsWith('api/') || !existsSync(typedoc) || !existsSync(join(checkout, 'typedoc.json')))
      return null
    if (existsSync(folder)) return readFileSync(join(checkout, 'dist', path))
    if (failure !== undefined)
      return notice(
        `<p>typedoc failed. Fix the cause, and start zoospec explore again.</p><pre>${escapeMarkup(failure)}</pre>`,
      )
    if (!isWriting) write()
    return notice(
      '<meta http-equiv="refresh" content="2"><p>typedoc is writing these pages, once for each build. They open here within a minute or so.</p>',
    )
  }
}

const notice = (html: string): string =>
  `<!doctype html><html lang="en"><meta name="viewport" content="width=device-width"><title>The API · zoospec</title><link rel="stylesheet" href="/site.css"><main class="page"><h1>The API</h1>${html}</main></html>\n`
