/** Isolates concurrent conformance cases: prefixes each path with the case's own znode, like a chroot, and strips the prefix for reports. */
import { argumentsOf, fieldOf, type Request } from '../../../spec/vocabulary/index.js'
import type { Deviation } from './oracle/deviation.js'
import { masked } from './oracle/failure-code.js'

/**
 * The path on the target. `@/` begins a path of the whole target; invalid paths and those below `/zookeeper` don't change, except that a
 * quota's path contains the path that it is for.
 */
export function placed(path: string, root: string): string {
  if (path.startsWith('@/')) return path.slice(1)
  if (path.startsWith(`${quotas}/`)) return quotas + root + path.slice(quotas.length)
  if (!path.startsWith('/') || path === '/zookeeper' || path.startsWith('/zookeeper/')) return path
  return path === '/' ? root : root + path
}

/** The path of a quota, by the path that it is for (TREE-90). */
export const quotas = '/zookeeper/quota'

/** The bit of a {@link CreateMode} that appends a number to the path. */
const sequential = 2

/** A request with its paths below the case's znode. */
export function placedRequest<T extends Request>(request: T, root: string): T {
  const at = (path: string) => placed(path, root)
  const all = (paths: readonly string[]) => paths.map(at)
  const change: Record<string, unknown> = {}
  for (const [name, kind] of argumentsOf(request.op)) {
    if (kind === 'path' || kind === 'prefix') change[name] = at(fieldOf(request, name))
    else if (kind === 'paths' || kind === 'nullablePaths') change[name] = all(fieldOf(request, name))
    else if (kind === 'writes' || kind === 'reads')
      change[name] = fieldOf<readonly Request[]>(request, name).map((part) => placedRequest(part, root))
  }
  // A sequential create of `/` needs the slash. Otherwise it would create a sibling of the case's znode.
  if ('flags' in request && request.path === '/' && (request.flags & sequential) !== 0)
    change.path = `${root}/`
  return { ...request, ...change }
}

/** A text about the target with the case's own paths. */
export function unplaced(text: string, root: string): string {
  return text.replaceAll(`${root}/`, '/').replaceAll(root, '/')
}

/** A deviation with the case's own paths. */
export const withoutRoot = (
  { code, why, allowed, symptoms, ...rest }: Deviation,
  root: string,
): Deviation => ({
  ...rest,
  code: unplaced(code!, masked(root)),
  why: unplaced(why, root),
  allowed: allowed.map((text) => unplaced(text, root)),
  ...(symptoms && { symptoms: symptoms.map((each) => withoutRoot(each, root)) }),
})
