/** Splits PEM files into their blocks. Text around the blocks is ignored, as OpenSSL does. */

/** What stands between a BEGIN and its END. */
export interface PemBlock {
  /** `CERTIFICATE`, `PRIVATE KEY`, ... */
  readonly label: string
  /** The block with both lines, as OpenSSL reads it. */
  readonly text: string
}

/** Blocks can be indented, in one long line, or begin behind the end of another. @param text with `\n` as line ends */
export function pemBlocks(text: string): readonly PemBlock[] {
  return [...text.matchAll(/-----BEGIN ([^-\n]+)-----([^]*?)-----END \1-----/g)].map(
    ([, label, content]) => ({
      label: label!,
      text: `-----BEGIN ${label}-----\n${tidied(content!)}\n-----END ${label}-----\n`,
    }),
  )
}

/** OpenSSL reads lines of 64 characters. The headers of an encrypted key end with an empty line. */
function tidied(content: string): string {
  const [, headers = '', base64 = ''] = /^\s*((?:[\w-]+:.*\n)*)([^]*)$/.exec(content) ?? []
  const lines = base64.replaceAll(/\s/g, '').replaceAll(/.{64}(?=.)/g, '$&\n')
  return headers === '' ? lines : `${headers}\n${lines}`
}
