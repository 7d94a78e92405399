/** Lines of a file of the repository, as elements, with the named one marked. */

/** @returns null where the site doesn't have the file */
export async function sourceLines(
  path: string,
  line: number | undefined,
  around = Infinity,
): Promise<HTMLElement | null> {
  const response = await fetch(`source/${path}.txt`)
  if (!response.ok) return null
  const list = document.createElement('ol')
  list.className = 'lines'
  const lines = (await response.text()).split('\n')
  const from = Math.max(0, (line ?? 1) - 1 - around)
  list.start = from + 1
  for (const [at, text] of lines.slice(from, (line ?? 1) + around).entries()) {
    const item = document.createElement('li')
    const code = document.createElement('code')
    code.textContent = text === '' ? ' ' : text
    item.append(code)
    if (from + at + 1 === line) item.className = 'is-meant'
    list.append(item)
  }
  return list
}

/** `src/core/session/session-ids.ts:33`. */
export function placeOf(hash: string): { readonly path: string; readonly line: number | undefined } {
  const [, path = '', line] = /^#?(.*?)(?::(\d+))?$/.exec(decodeURIComponent(hash)) ?? []
  return { path, line: line === undefined ? undefined : Number(line) }
}
