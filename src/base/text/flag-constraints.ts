/** Rules about which flags go together. A command's parser enforces them, and so does a library that takes the same options. */

type AnyOf<Name> = Name | readonly Name[]

/** Applies if `flag` is given. In a message, `{other}` stands for the flag that is refused beside it. */
export type Constraint<Name> = { readonly flag: AnyOf<Name>; readonly message?: string } & (
  | { readonly needs: AnyOf<Name> }
  | { readonly excludes: readonly Name[] }
  | { readonly allowsOnly: readonly Name[] }
)

/** The message of the first constraint that is violated. @param given the names of the flags, without dashes */
export function findConflict(
  constraints: readonly Constraint<string>[],
  given: readonly string[],
): string | undefined {
  return constraints.map((each) => explainViolation(each, given)).find((message) => message !== undefined)
}

function explainViolation(constraint: Constraint<string>, given: readonly string[]): string | undefined {
  const firstGiven = (names: AnyOf<string>) => [names].flat().find((name) => given.includes(name))
  const flag = firstGiven(constraint.flag)
  if (flag === undefined) return undefined
  if ('needs' in constraint) {
    if (firstGiven(constraint.needs) !== undefined) return undefined
    return constraint.message ?? `--${flag} needs --${[constraint.needs].flat()[0]}`
  }
  const other =
    'excludes' in constraint
      ? firstGiven(constraint.excludes)
      : given.find((name) => name !== flag && !constraint.allowsOnly.includes(name))
  const { message = `{other} can't be combined with --${flag}` } = constraint
  return other && message.replace('{other}', `--${other}`)
}
