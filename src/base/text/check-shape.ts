/** Validates the shape of a user's file with valibot. Its messages name the field, what was expected, and what was found. */
import * as v from 'valibot'
import { nearest } from './nearest-name.js'

/** A schema's message is what it expects, such as "a list of rule ids". This one is for each issue that lacks its own. */
const usual: Readonly<Record<string, string>> = {
  string: 'text',
  number: 'a number',
  boolean: 'true or false',
  array: 'a list',
  function: 'a function',
}

const expectedBy = ({ type, expected }: v.BaseIssue<unknown>): string =>
  usual[type] ??
  (type === 'picklist'
    ? `one of ${expected!.replaceAll(/[()"]/g, '').replaceAll(' | ', ', ')}`
    : (expected ?? 'an object'))

/**
 * @param root what messages call the value itself
 * @param toError makes the error from a message that starts with the field
 */
export function checkShape<Schema extends v.GenericSchema>(
  schema: Schema,
  value: unknown,
  root: string,
  toError: (message: string) => Error,
): v.InferOutput<Schema> {
  const { issues, output } = v.safeParse(schema, value, { message: expectedBy, abortPipeEarly: true })
  if (issues === undefined) return output
  // A misspelt field also causes a missing one, and is the better explanation.
  const issue = issues.find(isUnknownField) ?? issues[0]
  const keys = (issue.path ?? []).map(({ key }) => (typeof key === 'number' ? `[${key}]` : `.${String(key)}`))
  const place = (path: readonly string[]) => path.join('').replace(/^\./, '') || root
  throw toError(
    isUnknownField(issue)
      ? `${place(keys.slice(0, -1))} ${issue.message}`
      : `${place(keys)} must be ${issue.message}, found ${describeValue(issue.input)}`,
  )
}

const isUnknownField = ({ type, expected }: v.BaseIssue<unknown>): boolean =>
  type === 'strict_object' && expected === 'never'

/** Unlike valibot's own schemas, it refuses a list. */
export const anyObject = (expected = 'an object') =>
  v.custom<Record<string, unknown>>(
    (value) => typeof value === 'object' && value !== null && !Array.isArray(value),
    expected,
  )

/** A missing field is described by its own schema. */
const describeField = (entries: v.ObjectEntries) => (issue: v.BaseIssue<unknown>) => {
  const key = String(issue.path?.[0].key)
  const names = Object.keys(entries)
  if (!isUnknownField(issue))
    return v.safeParse(entries[key]!, undefined, { message: expectedBy }).issues?.[0].message ?? 'given'
  const meant = nearest(key, names)
  return `has no field ${key}; its fields are ${names.join(', ')}${meant ? `; did you mean ${meant}?` : ''}`
}

/** An object that has no other fields, since a run would pass without what a misspelt field asks for. */
export const exactFields = <Entries extends v.ObjectEntries>(entries: Entries) =>
  v.pipe(anyObject(), v.strictObject(entries, describeField(entries)))

/** An object whose other fields are ignored. */
export const someFields = <Entries extends v.ObjectEntries>(entries: Entries) =>
  v.pipe(anyObject(), v.object(entries, describeField(entries)))

export const integer = (min: number, max = Infinity, what = 'an integer') =>
  v.custom<number>(
    (value) => Number.isSafeInteger(value) && Number(value) >= min && Number(value) <= max,
    max === Infinity ? `${what} of ${min} or more` : `${what} from ${min} to ${max}`,
  )

export function describeValue(value: unknown): string {
  if (value === undefined) return 'nothing'
  if (typeof value === 'function') return 'a function'
  const text =
    JSON.stringify(value, (_, each: unknown) => (typeof each === 'bigint' ? `${each}n` : each)) ??
    String(value)
  return text.length > 100 ? `${text.slice(0, 100)}…` : text
}
