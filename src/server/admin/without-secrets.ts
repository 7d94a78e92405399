/** Hides passwords in displayed settings. */

const secret = /(password|passwd|superDigest)$/i

export const isSecret = (key: string): boolean => secret.test(key)

/** A `zoo.cfg` whose passwords are replaced by `***`, also where a value continues on the next line. */
export function withoutSecrets(text: string): string {
  return text.replace(
    /^([ \t\f]*)([^\s=:#!][^\s=:]*)([ \t\f]*[=: \t\f][ \t\f]*)((?:\\\r?\n|[^\r\n])*)/gm,
    (line, margin: string, key: string, separator: string) =>
      isSecret(key) ? `${margin}${key}${separator}***` : line,
  )
}
