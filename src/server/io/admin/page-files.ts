/** The files of the page for people, as the build writes them. */
import { existsSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import type { AdminResponse } from '../../admin/admin-message.js'

const types: Readonly<Record<string, string>> = {
  'index.html': 'text/html; charset=utf-8',
  'page.js': 'text/javascript; charset=utf-8',
  'page.css': 'text/css; charset=utf-8',
}

/** Undefined where the page has no such file, or isn't built. */
export function pageFile(path: string): AdminResponse | undefined {
  const name = path === '/' ? 'index.html' : path.slice(1)
  const type = Object.hasOwn(types, name) ? types[name] : undefined
  if (type === undefined) return undefined
  const file = fileURLToPath(new URL(`../../../../admin/${name}`, import.meta.url))
  return existsSync(file) ? { status: 200, type, body: { file } } : undefined
}
