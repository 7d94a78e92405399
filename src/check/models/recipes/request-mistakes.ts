/** Validates at run time the ZooKeeper requests of a user's recipe (a client algorithm), since its file is not type-checked. */
import { didYouMean } from '../../model/input-error.js'

/** The optional fields of each request. Its name is the key of its path: `{ delete: '/a', version }`. */
const shapes: Readonly<Record<string, readonly string[]>> = {
  create: ['data', 'ephemeral', 'sequential'],
  setData: ['data', 'version'],
  delete: ['version'],
  check: ['version'],
  getData: [],
  getChildren: [],
  sync: [],
}
const changes = ['create', 'setData', 'delete', 'check']

/** Describes a request's mistake, or returns null. The string `change` waits for a watch, and a list of writes is a multi. */
export function mistakeIn(request: unknown): string | null {
  if (request === 'change') return null
  if (Array.isArray(request)) {
    const wrong = request.find((each) => !changes.some((name) => has(each, name)))
    if (wrong !== undefined) return `${JSON.stringify(wrong)} is no change; a list has ${changes.join(', ')}`
    return request.map(mistakeIn).find((mistake) => mistake !== null) ?? null
  }
  const known = Object.keys(shapes)
  const shape = Object.entries(shapes).find(([name]) => has(request, name))
  if (shape === undefined) {
    const [first = ''] =
      typeof request === 'object' && request !== null ? Object.keys(request) : [String(request)]
    const all = [...known, "'change'"].join(', ')
    return `${JSON.stringify(request)} is no request; there are ${all}${didYouMean(first, [...known, 'change'])}`
  }
  const [name, fields] = shape
  const { [name]: path, ...rest } = request as Readonly<Record<string, unknown>>
  if (typeof path !== 'string' || !path.startsWith('/'))
    return `the path of ${name} is ${JSON.stringify(path)}; a path begins with a slash`
  const wrong = Object.keys(rest).find((field) => !fields.includes(field))
  return wrong === undefined ? null : `${name} has no ${wrong}${didYouMean(wrong, fields)}`
}

const has = (value: unknown, field: string): boolean =>
  typeof value === 'object' && value !== null && Object.hasOwn(value, field)
