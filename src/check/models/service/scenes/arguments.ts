/** Generates test inputs for the checker's model `service`: replaces one or two arguments of a sample request by values of the same kind. */
import { CreateMode, Perms, type Request } from '../../../../../spec/vocabulary/index.js'
import { isFields } from '../../../values/canonical.js'
import { sessionOf } from '../plain-state.js'
import { alice, forAnyone, isAbsolute, onlyFor, permissions, usualPaths } from './catalogue.js'

/** The replacements for paths and session ids. They depend on the user's samples, and on the number of sessions. */
export interface Values {
  readonly paths: readonly string[]
  readonly sessions: readonly bigint[]
}

export function buildValues(sessions: number, sampled: readonly string[] = []): Values {
  const parents = [...usualPaths, '/q', ...sampled.filter((path) => path !== '/')]
  return {
    paths: [...parents.flatMap((path) => [path, `${path}/y`]), '/q/f', '/', '/y', '/zookeeper', '/a/'],
    // The last session doesn't exist.
    sessions: [0n, ...Array.from({ length: sessions + 1 }, (_, client) => sessionOf(client))],
  }
}

const acls = [
  ...[0, ...permissions].flatMap((perm) => [forAnyone(Perms.ALL & ~perm), forAnyone(perm)]),
  onlyFor(alice),
  [...forAnyone(Perms.READ), ...onlyFor(alice)],
  onlyFor({ scheme: 'auth', id: '' }),
  [],
]

/** An argument: `keys` is its path within the request, such as `ops, 0, version`, and `others` has its replacements. */
interface Argument {
  readonly keys: readonly string[]
  readonly others: readonly unknown[]
}

/** The request with one argument changed. */
export const varyEach = (request: Request, values: Values): readonly Request[] =>
  findArguments(request, values).flatMap((argument) => vary(request, argument))

/** Pairs grow with the square of this number. */
const maxPairedArguments = 4

/** The request with two arguments changed. */
export const varyPairs = (request: Request, values: Values): readonly Request[] =>
  findArguments(request, values)
    .slice(0, maxPairedArguments)
    .flatMap((first, at, all) =>
      vary(request, first).flatMap((each) => all.slice(at + 1).flatMap((second) => vary(each, second))),
    )

const vary = (request: Request, { keys, others }: Argument): readonly Request[] =>
  others.map((value) => replace(request, keys, value) as Request)

function findArguments(value: unknown, values: Values, keys: readonly string[] = []): readonly Argument[] {
  const alike = valuesLike(value, keys.at(-1) ?? '', values)
  if (alike !== undefined) return [{ keys, others: alike.filter((other) => other !== value) }]
  if (!Array.isArray(value) && !(isFields(value) && value.constructor === Object)) return []
  return Object.entries(value).flatMap(([key, inner]) => findArguments(inner, values, [...keys, key]))
}

/** Guesses an argument's kind from its value and name, since users can add requests. Returns that kind's values, if any. */
function valuesLike(value: unknown, name: string, values: Values): readonly unknown[] | undefined {
  const namesSession = /(session|owner)(id)?$/i.test(name)
  if (isAbsolute(value)) return values.paths
  if (Array.isArray(value) && isFields(value[0]) && 'perms' in value[0] && 'id' in value[0]) return acls
  if (typeof value === 'boolean') return [false, true]
  if (typeof value === 'bigint') return value > 0n || namesSession ? values.sessions : undefined
  if (typeof value !== 'number') return undefined
  if (namesSession) return values.sessions.map(Number)
  if (name === 'flags') return Object.values(CreateMode)
  return value === -1 || value === 0 || /version/i.test(name) ? [-1, 0, 1] : undefined
}

function replace(whole: unknown, [key, ...inner]: readonly string[], value: unknown): unknown {
  if (key === undefined) return value
  const part = replace((whole as Record<string, unknown>)[key], inner, value)
  return Array.isArray(whole) ? whole.with(Number(key), part) : { ...(whole as object), [key]: part }
}
