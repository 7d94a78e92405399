/** Expands references to Java's system properties, such as `${user.home}`, in the values of a JAAS file. */

/** The value of a system property of Java's; undefined if it isn't set. */
export type PropertyOf = (name: string) => string | undefined

/** The name of a property that isn't set. */
export class UnknownProperty extends Error {
  override readonly name = 'UnknownProperty'

  constructor(readonly property: string) {
    super(
      `Java's system property ${property} is not set; expected -D${property}=… in SERVER_JVMFLAGS, or its value in place of \${${property}}`,
    )
  }
}

/** Replaces the references. A text in double braces stays as it is. Throws {@link UnknownProperty}. */
export function expandProperties(text: string, propertyOf: PropertyOf): string {
  return text.replace(/\$\{\{[^]*?(?:\}\}|$)|\$\{([^}]*)\}/g, (whole, name: string | undefined) => {
    if (name === undefined) return whole
    const value = propertyOf(name)
    if (value === undefined) throw new UnknownProperty(name)
    return value
  })
}
