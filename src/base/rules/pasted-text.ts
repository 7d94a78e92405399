/** Removes what terminals, log collectors and JSON add to a log line on its way to the clipboard. */

/** The escape character itself, and its spellings in JSON, shells, pagers, rsyslog and browsers. */
const escape = String.raw`(?:\x1b|\\{1,4}(?:u001[bB]|x1[bB]|033|e)|\^\[|ESC|#033|<0x1b>|[␛←�])`

const terminalCodes = new RegExp(
  [
    String.raw`${escape}(?:\[[\d;:?]{0,40}[A-Za-z]|\(B)`,
    // Web forms drop the escape character, and keep the rest of a colour code.
    String.raw`\[\d[\d;]{0,40}m(?!s\])(?:\[K)?|\[m\[K`,
  ].join('|'),
  'g',
)

/** Returns the text as one line, without colour codes, escapes and control characters. */
export const cleanPasted = (text: string): string =>
  text
    .replaceAll(terminalCodes, '')
    .replaceAll(/\\{1,4}u([\da-fA-F]{4})/g, (_, code: string) => String.fromCharCode(parseInt(code, 16)))
    .replaceAll(/\p{Cf}/gu, '')
    .replaceAll(/(?:\\{1,4}[nrt]|#01[125]|\^M|\p{Cc})/gu, ' ')
    .replaceAll(/\s+/g, ' ')
    .trim()
