/** A word of a command line, quoted for a POSIX shell if it needs to be. */
export function shellWord(text: string): string {
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`
}

/**
 * A word of a command that the user is meant to paste. On Windows it gets double quotes, which cmd, PowerShell and Git Bash all
 * accept, because cmd would pass single ones on to the program. @param platform as in `process.platform`
 */
export function commandWord(text: string, platform: string): string {
  if (platform !== 'win32') return shellWord(text)
  // A comma needs quotes too, because PowerShell would make an array of the word.
  if (/^[\w+=:./-]+$/.test(text)) return text
  // Backslashes are literal, except before a quote.
  return `"${text.replaceAll(/\\+(?="|$)/g, '$&$&').replaceAll('"', '""')}"`
}
