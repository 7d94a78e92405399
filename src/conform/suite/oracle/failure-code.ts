/**
 * Helpers for failure fingerprints ("codes"), by which waivers recognize a failure: `wrong-error getData NoNode Ok`. A code has
 * no message text, and nothing that varies between runs. Users store it, so a changed code breaks their waivers.
 */
import { createHash } from 'node:crypto'
import { differences } from '../../../compare/traces/differing-fields.js'

/** A path or a value without the numbers and the random names of one run. */
export const masked = (data: string): string =>
  data.replaceAll(/zoospec-[\w-]+|-?0x[\da-f]+|\b[\da-f]{12,}\b|-?\d+(?:[.,] ?\d+)*/g, '#')

/** Encodes zxids as positions in `expected`. `1,3,0/3`: the first and third of 3 were found, and an unexpected one (0). */
export const placesIn = (expected: readonly bigint[], found: readonly bigint[]): string =>
  `${found.map((zxid) => expected.indexOf(zxid) + 1).join()}/${expected.length}`

/** The fields in which two records differ; `all` if one of them is missing. */
export const differingKeys = (one: unknown, other: unknown): string =>
  [...new Set(differences(one, other, '').map(({ path }) => masked(path)))].join() || 'all'

/** Each pattern captures the part of a code that earlier releases reported. */
const extendedCodes = [
  /^(notification-missing \w+|not-refused \w+|wrong-zxid) \w+$/,
  /^(wrong-field multi \S+ \S+ \S+) \S+ \S+ \w+$/,
  /^(wrong-error multi \S+ Ok) header$/,
]

/** The code without the words that were later added at its end, as the hashed waivers of earlier releases have it. */
export const earlierCodeOf = (code: string): string =>
  extendedCodes.map((pattern) => pattern.exec(code)?.[1]).find(Boolean) ?? code

/** The code of an error that has one, as Node's and the suite's do. */
export const codeOf = (error: unknown): string => (error as { readonly code?: string }).code ?? 'other'

/** Replaces a code in a redacted report. Stored waivers have hashes of only the printable ASCII characters, without apostrophes. */
export function hashCode(code: string): string {
  const ascii = code.replaceAll(/[\t\p{Zs}]/gu, ' ').replaceAll(/[^ -~]|'/g, '')
  return `sha256:${createHash('sha256').update(ascii).digest('hex').slice(0, 16)}`
}

/** Masks strings, paths and numbers. Reports group the failures whose masked messages are equal. */
export const outlineOf = (text: string): string =>
  text.replaceAll(/"[^"]*"|0x[0-9a-f]+|\/[^\s,:]*|\d+(\.\d+)?/g, '…')
