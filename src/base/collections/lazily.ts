/** Generators that map and batch long sequences lazily, so that the server can stream large answers to admin commands. */

export function* mapLazily<From, To>(items: Iterable<From>, change: (item: From) => To): Generator<To> {
  for (const item of items) yield change(item)
}

/** Characters of a chunk. Formatting them takes a few milliseconds. */
export const chunkLength = 1 << 16

/** Joins short texts to chunks. Only the last chunk is shorter than {@link chunkLength}. */
export function* joinToChunks(texts: Iterable<string>): Generator<string> {
  let chunk = ''
  for (const text of texts) {
    chunk += text
    if (chunk.length < chunkLength) continue
    yield chunk
    chunk = ''
  }
  if (chunk !== '') yield chunk
}
