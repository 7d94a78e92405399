/** Finds the line of a user's file at which an error was thrown. */

const builtOrInstalled = /\/dist\/(spec|src|test|tools)\/|\/node_modules\//

/** ` (at mine.ts:12:3)`, or nothing. The folder is left out, because saved counterexamples contain the text. */
export function formatErrorPlace(error: unknown): string {
  if (!(error instanceof Error)) return ''
  if (error.cause instanceof Error && error.cause !== error) return formatErrorPlace(error.cause)
  const frames: readonly string[] = error.stack?.match(/file:\/\/\S+:\d+:\d+/g) ?? []
  // Frames below the checker's own belong to the program that has started the check.
  const end = frames.findIndex((frame) => frame.includes('/dist/src/check/'))
  const called = end === -1 ? frames : frames.slice(0, end)
  const own = called.find((frame) => !builtOrInstalled.test(frame))
  // A copy that records its blocks has a query in its URL. Its lines are the file's, but its columns are not.
  const place = own?.slice(own.lastIndexOf('/') + 1).replace(/\?\w+(:\d+):\d+$/, '$1')
  if (place !== undefined) return ` (at ${decodeURIComponent(place)})`
  // A function of the spec can fail on a value that the variant has stored in an earlier step.
  const inSpec = error instanceof TypeError && /dist\/spec\/(?!variants).*/.exec(called[0] ?? '')
  return inSpec ? ` (at zoospec's ${inSpec[0]})` : ''
}
