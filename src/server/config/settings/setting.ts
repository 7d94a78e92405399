/** Settings of the server: each is declared once, with its default and the keys of `zoo.cfg` that change it. */
import { plainHost } from '../addresses.js'

export interface Setting<T> {
  readonly initial: T
  readonly keys: readonly Key<T>[]
}

/** A key as the documentation describes it. */
export interface DescribedKey {
  readonly key: string
  /** The valid values, after "expected ". */
  readonly expects: string
  /** What to expect instead of a value that misses a limit which `expects` leaves out. */
  readonly missedLimit?: (value: string) => string | undefined
  /** The default in words, when it isn't simply the value. */
  readonly default: string
  readonly about: string
  /** The value that Apache makes of an invalid one; undefined for the default. */
  readonly otherwise?: string
  /** For an open-ended key: lines with another value don't belong to this setting. */
  readonly onlyValue?: string
}

export interface Key<T> extends DescribedKey {
  /** The setting by a line's value, and by its earlier lines; undefined for an invalid value. */
  readonly read: (value: string, earlier: T) => T | undefined
}

type Description = Pick<DescribedKey, 'about'> & Partial<Pick<DescribedKey, 'default' | 'otherwise'>>

/** A setting with a key of any kind. */
export function parsed<T>(
  key: string,
  initial: T,
  description: Description & Pick<Key<T>, 'expects' | 'missedLimit' | 'onlyValue' | 'read'>,
): Setting<T> {
  return { initial, keys: [{ key, default: String(initial ?? 'none'), ...description }] }
}

/** A setting that several keys change. */
export function either<T>(one: Setting<T>, other: Setting<T>): Setting<T> {
  return { initial: one.initial, keys: [...one.keys, ...other.keys] }
}

/** A setting of several parts, each with keys of its own. */
export function combined<T extends object>(
  initial: T,
  parts: { readonly [Name in keyof T]?: Setting<T[Name]> },
): Setting<T> {
  const keys = Object.entries<Setting<T[keyof T]>>(parts as never).flatMap(([name, part]) =>
    part.keys.map(({ read, ...described }): Key<T> => ({
      ...described,
      read: (value, earlier) => {
        const found = read(value, earlier[name as keyof T])
        return found === undefined ? undefined : { ...earlier, [name]: found }
      },
    })),
  )
  return { initial, keys }
}

const filled = (value: string): string | undefined => (value === '' ? undefined : value)

/** A text that isn't empty. */
export function text(key: string, initial: string, description: Description & { expects: string }) {
  return parsed(key, initial, { read: filled, ...description })
}

/** A text that may be left out. */
export function optional(key: string, description: Description & { expects: string }) {
  return parsed<string | null>(key, null, { read: filled, ...description })
}

/** An address to listen on; null for every address of this machine. */
export function address(key: string, initial: string | null, description: Description) {
  return parsed(key, initial, {
    expects: 'an address of this machine',
    default: 'every address',
    read: (value) => {
      const host = plainHost(value)
      return host === '0.0.0.0' || host === '::' ? null : host
    },
    ...description,
  })
}

/** The parts of a list that are not empty. */
export const listOf = (value: string): readonly string[] =>
  value.split(',').flatMap((each) => each.trim() || [])

const largest = 2 ** 31 - 1

/** How a number is written: in decimal, or in any form that Java's `Integer.decode` accepts. */
type Notation = 'decimal' | 'decoded'

const shapes: Readonly<Record<Notation, RegExp>> = {
  decimal: /^[+-]?\d+$/,
  decoded: /^[+-]?(?:(?:0x|#)[\da-f]+|0[0-7]*|[1-9]\d*)$/i,
}

/** The parsed number; undefined for an invalid one. */
function numberOf(text: string, notation: Notation): number | undefined {
  if (!shapes[notation].test(text)) return undefined
  if (notation === 'decimal') return Number(text)
  const [, sign, hex, octal, decimal] = /^([+-]?)(?:(?:0x|#)([\da-f]+)|0([0-7]+)|(\d+))$/i.exec(text)!
  const size =
    hex !== undefined ? parseInt(hex, 16) : octal !== undefined ? parseInt(octal, 8) : Number(decimal)
  return sign === '-' ? -size : size
}

function number(notation: Notation) {
  return <T = number>(
    key: string,
    initial: NoInfer<T> | number,
    { min = 0, max = largest, ...description }: Description & { min?: number; max?: number },
  ) => {
    const minimum = min === -(2 ** 31) ? '' : ` of at least ${min}`
    return parsed<T | number>(key, initial, {
      expects: `a whole number${max === largest ? minimum : ` from ${min} to ${max}`}`,
      missedLimit: (value) => {
        const read = numberOf(value, notation)
        if (read === undefined || max !== largest) return undefined
        return `a whole number of ${read > max ? `at most ${max}` : `at least ${min}`}`
      },
      read: (value) => {
        const read = numberOf(value, notation)
        return read === undefined || read < min || read > max ? undefined : read
      },
      ...description,
    })
  }
}

/** A number that Apache reads with `Integer.parseInt`. */
export const int = number('decimal')

/** A number that Apache reads from a system property: `0x` or `#` begins a hexadecimal one, `0` an octal one. */
export const decodedInt = number('decoded')

/** A number that isn't negative, such as 0.02. */
export function decimal(key: string, initial: number, description: Description) {
  return parsed(key, initial, {
    expects: 'a number such as 0.02',
    read: (value) => (/^(\d+\.?\d*|\.\d+)$/.test(value) ? Number(value) : undefined),
    ...description,
  })
}

/** A switch. As in Apache, `true` and `false` may be in capitals, `yes` and `no` not. */
export function flag<T = boolean>(
  key: string,
  initial: NoInfer<T> | boolean,
  { word = 'true', ...description }: Description & { word?: 'true' | 'yes' },
) {
  const [yes, no] = word === 'true' ? ['true', 'false'] : ['yes', 'no']
  return parsed<T | boolean>(key, initial, {
    expects: `${yes} or ${no}`,
    default: initial ? yes : no,
    ...(initial && word === 'true' ? { otherwise: 'false' } : {}),
    read: (value) => {
      const read = word === 'true' ? value.toLowerCase() : value
      return read === yes ? true : read === no ? false : undefined
    },
    ...description,
  })
}
