/** Why tests were skipped. ava has no field for that, so the reason stands in brackets at the end of the title. */

export const titleWithReason = (title: string, reason: string): string => `${title} [${reason}]`

const missing = 'not installed: '

/** @param packages their names in Debian, or in `tools/install` */
export const notInstalled = (packages: string): string => `${missing}${packages}; run .ci/install`

export const leftToGate = 'runs only in npm test -- --gate, or if its file is named'

const noReason = 'no reason is given; use test/support/skips.ts'

/** @returns the number of skipped tests for each reason, the most frequent first */
export function countReasons(titles: readonly string[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>()
  for (const title of titles) {
    const reason = / \[([^[\]]+)\]$/.exec(title)?.[1] ?? noReason
    counts.set(reason, (counts.get(reason) ?? 0) + 1)
  }
  return new Map([...counts].sort(([, a], [, b]) => b - a))
}

/** The gate installs every package, and has the large runs, so it accepts neither of these reasons, nor a missing one. */
export const failsGate = (reason: string): boolean =>
  reason.startsWith(missing) || reason === leftToGate || reason === noReason
