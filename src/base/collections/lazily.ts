/** Works on long sequences without holding them. */

export function* mapLazily<From, To>(items: Iterable<From>, change: (item: From) => To): Generator<To> {
  for (const item of items) yield change(item)
}

/** Characters of a piece. Formatting them takes a few milliseconds. */
export const pieceLength = 1 << 16

/** Joins short texts to pieces. Only the last piece is shorter than {@link pieceLength}. */
export function* joinToPieces(texts: Iterable<string>): Generator<string> {
  let piece = ''
  for (const text of texts) {
    piece += text
    if (piece.length < pieceLength) continue
    yield piece
    piece = ''
  }
  if (piece !== '') yield piece
}
