/** Reads DER, the encoding of certificates: a value is a tag, a length and a content. */

export interface Der {
  readonly tag: number
  readonly content: Uint8Array
  /** With tag and length. */
  readonly bytes: Uint8Array
}

/** The values in some bytes, such as the content of a sequence. Throws RangeError if they aren't DER. */
export function derValues(bytes: Uint8Array): readonly Der[] {
  const values: Der[] = []
  for (let at = 0; at < bytes.length;) {
    const value = valueAt(bytes, at)
    values.push(value)
    at += value.bytes.length
  }
  return values
}

/** Like `derValues`, but requires at least one value. */
export function someValues(bytes: Uint8Array): readonly [Der, ...Der[]] {
  const [first, ...rest] = derValues(bytes)
  if (first === undefined) throw new RangeError('no DER value where one is expected')
  return [first, ...rest]
}

/** Like `derValues`, but requires at least two values. */
export function twoValues(bytes: Uint8Array): readonly [Der, Der, ...Der[]] {
  const [first, second, ...rest] = someValues(bytes)
  if (second === undefined) throw new RangeError('one DER value where two are expected')
  return [first, second, ...rest]
}

/** The content of the first value: the members of a sequence, for example. */
export const contentOf = (bytes: Uint8Array): Uint8Array => someValues(bytes)[0].content

function valueAt(bytes: Uint8Array, at: number): Der {
  const [tag, first] = [bytes[at], bytes[at + 1]]
  let start = at + 2
  let length = first ?? Infinity
  if (length >= 0x80) {
    const end = start + (length & 0x7f)
    // Long form: the low 7 bits count the length's bytes. Only 1 to 4 are accepted; Infinity fails the check below.
    length = end > start && end <= start + 4 ? 0 : Infinity
    while (start < end) length = length * 256 + (bytes[start++] ?? Infinity)
  }
  if (tag === undefined || start + length > bytes.length) throw new RangeError(`no DER at byte ${at}`)
  return {
    tag,
    content: bytes.subarray(start, start + length),
    bytes: bytes.subarray(at, start + length),
  }
}

/** Decodes an object identifier, such as `2.5.4.3`. Each number is in base 128; a set high bit means that more bytes follow. */
export function oidOf(content: Uint8Array): string {
  const numbers: number[] = []
  let number = 0
  for (const byte of content) {
    number = number * 128 + (byte & 0x7f)
    if (byte >= 0x80) continue
    numbers.push(number)
    number = 0
  }
  // The first two numbers are encoded as one: 40 × first + second.
  const [both = 0, ...rest] = numbers
  const first = Math.min(2, Math.floor(both / 40))
  return [first, both - 40 * first, ...rest].join('.')
}
