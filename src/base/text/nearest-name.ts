/** Finds the name that a mistyped one probably meant, for "did you mean". */

/** The most similar candidate, if any is similar enough. Ignores case. */
export function nearest(word: string, candidates: readonly string[]): string | undefined {
  return closest(word, candidates, Math.max(2, Math.floor(word.length / 3)))
}

/** The candidate with the fewest typing mistakes, if they are at most this many. Ignores case. */
export function closest(word: string, candidates: readonly string[], max: number): string | undefined {
  let best: string | undefined
  let min = max + 1
  for (const candidate of candidates) {
    if (Math.abs(candidate.length - word.length) >= min) continue
    const distance = editDistance(word.toLowerCase(), candidate.toLowerCase())
    if (distance < min) {
      min = distance
      best = candidate
    }
  }
  return best
}

/** The number of missing, additional, wrong or swapped letters between two words. */
function editDistance(from: string, to: string): number {
  // Damerau-Levenshtein: `next[j]` is the distance of the first i and j letters. `row` is for i - 1, and `last` for i - 2.
  let last: number[] = []
  let row = Array.from({ length: to.length + 1 }, (_, column) => column)
  for (let i = 1; i <= from.length; i++) {
    const next = [i]
    for (let j = 1; j <= to.length; j++) {
      const substitution = row[j - 1]! + (from[i - 1] === to[j - 1] ? 0 : 1)
      const isSwap = i > 1 && j > 1 && from[i - 1] === to[j - 2] && from[i - 2] === to[j - 1]
      const swap = isSwap ? last[j - 2]! + 1 : Infinity
      next.push(Math.min(row[j]! + 1, next[j - 1]! + 1, substitution, swap))
    }
    last = row
    row = next
  }
  return row[to.length]!
}
