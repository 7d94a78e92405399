/** Dependency tracking for memoization: a Proxy records which fields a function reads, so that its cache key needs only those. */
import { type Fields, isFields } from './canonical.js'

/** Wraps a value to call `onRead` with each field that is read, or with `null` if all fields may have been. */
export function watched(value: unknown, onRead: (field: string | null) => void): unknown {
  if (!isFields(value)) {
    onRead(null)
    return value
  }
  return new Proxy(value, {
    get(fields, field: string) {
      onRead(field)
      return fields[field]
    },
    ownKeys(fields) {
      onRead(null)
      return Reflect.ownKeys(fields)
    },
  })
}

/** Projects a value to some fields. @param fields null for the whole value */
export const readOf = (value: unknown, fields: ReadonlySet<string> | null): unknown =>
  fields === null
    ? value
    : Object.fromEntries(Array.from(fields, (field) => [field, (value as Fields)[field]]))
