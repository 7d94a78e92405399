/** Zxids as people write them: `0x200000009`, epoch and counter `2,9`, or a small number. */
import { zxidOf } from '../../../../spec/election/vote.js'

/** For a field's `pattern`: no more digits than a number can hold exactly. */
export const zxidPattern = String.raw`0x[0-9a-fA-F]{1,13}|\d{1,15}|\d{1,6}\s*,\s*\d{1,9}`

/** Null for any other text. */
export function readZxid(text: string): number | null {
  const written = text.trim()
  if (!new RegExp(`^(?:${zxidPattern})$`).test(written)) return null
  const [epoch = '', counter] = written.split(',')
  return counter === undefined ? Number(epoch) : zxidOf(Number(epoch), Number(counter))
}
