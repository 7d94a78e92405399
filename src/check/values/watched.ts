/** Finds out what a function reads of its arguments. */
import { type Fields, isFields } from './canonical.js'

/** The same value, which reports each field that is read, or `null` once all of it may have been. */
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

/** What was read of a value. @param fields null for all of it */
export const readOf = (value: unknown, fields: ReadonlySet<string> | null): unknown =>
  fields === null
    ? value
    : Object.fromEntries(Array.from(fields, (field) => [field, (value as Fields)[field]]))
