/** Explains the protocol's own words where a text needs them. */
const meanings: Readonly<Record<string, string>> = {
  learner: 'A learner is a server that follows a leader.',
  currentEpoch: 'currentEpoch is a server’s note on disk that it has all data of an epoch.',
  DIFF: 'With DIFF, a server gets the writes that it lacks.',
  TRUNC: 'With TRUNC, a leader makes a server remove writes.',
  SNAP: 'With SNAP, a server gets a copy of all data.',
  NEWLEADER: 'NEWLEADER tells a server that it has received everything, and has to confirm that.',
  UPTODATE: 'UPTODATE tells a server that it can serve clients.',
}

/** One sentence for each word that a text contains. */
export const explain = (text: string): string =>
  Object.entries(meanings)
    .flatMap(([word, meaning]) => (new RegExp(`\\b${word}s?\\b`).test(text) ? [meaning] : []))
    .join(' ')
