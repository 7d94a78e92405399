/** Replaces `src/base/io/read-rules.ts` in the browser: fetches the page whose rules traces are checked against. */
const path = 'spec/wire/README.md'
const page = await (await fetch(`source/${path}.txt`)).text()

export function specPage(asked: string): string {
  if (asked !== path) throw new Error(`the page has not fetched ${asked}`)
  return page
}
