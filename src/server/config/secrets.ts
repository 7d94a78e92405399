/** Keeps the passwords of `zoo.cfg` out of messages and displayed settings. */
import { parseProperties, type Property } from './properties.js'

export const isSecret = (key: string): boolean => /(pass(word|wd|phrase)?|secret|superDigest)$/i.test(key)

/** The lines of a `zoo.cfg` with `***` for each password. Comments are left out, because old passwords stay behind in them. */
export function publicProperties(text: string): readonly Property[] {
  return parseProperties(text).map((line) => (isSecret(line.key) ? { ...line, value: '***' } : line))
}
