/** The ways in which a request can fail each check of the tree. `case-coverage.test.ts` demands a case for each, with each operation. */
import { fixup } from '../../../spec/acl/acl-model.js'
import type { CheckName } from '../../../spec/tree/check-order.js'
import { hasTtlMode } from '../../../spec/tree/creation-modes.js'
import { parentOf, specialPaths } from '../../../spec/tree/paths.js'
import type { Asked } from '../../../spec/tree/tree-types.js'
import { type AskedAcl, Perms } from '../../../spec/vocabulary/index.js'

interface Fields {
  readonly path: string
  readonly flags: number
  readonly ttl?: bigint
  readonly version: number
  readonly acl: readonly AskedAcl[] | null
}

type Conditions = Readonly<Record<string, (fields: Fields, asked: Asked) => boolean>>

const ofPath = (patterns: Readonly<Record<string, RegExp>>): Conditions =>
  Object.fromEntries(
    Object.entries(patterns).map(([name, pattern]) => [name, ({ path }: Fields) => pattern.test(path)]),
  )
const hasUnit = (min: number, max: number) => (fields: Fields) =>
  fields.path.split('').some((unit) => unit.charCodeAt(0) >= min && unit.charCodeAt(0) <= max)

const withoutParent = { ...ofPath({ 'no slash': /^[^/]+$/ }), NUL: hasUnit(0, 0) }

/** TREE-10, TREE-11 */
const ofName = {
  ...ofPath({ 'a slash at the end': /.\/$/, 'a dot': /\/\.$/, 'two dots': /\/\.\.$/ }),
  'U+0001 to U+001F': hasUnit(0x1, 0x1f),
  'U+007F to U+009F': hasUnit(0x7f, 0x9f),
  'a surrogate': hasUnit(0xd800, 0xdfff),
  'private use': hasUnit(0xe000, 0xf8ff),
  'U+FFF0 to U+FFFF': hasUnit(0xfff0, 0xffff),
}

const isInvalid = (entry: AskedAcl, { by, settings }: Asked) =>
  'err' in fixup([entry], by.identities, settings)
const ofScheme = (scheme: string) => (fields: Fields, asked: Asked) =>
  fields.acl?.some((entry) => entry.id.scheme === scheme && isInvalid(entry, asked)) === true

/** ACL-23, ACL-50: a server that asks for another permission, or ignores the identity, must not refuse the request by chance. */
function ofPermission(needed: (asked: Asked) => number, guardOf = (path: string) => path): Conditions {
  const granted = (scheme: string, { path }: Fields, { tree }: Asked) =>
    tree.get(guardOf(path))!.acl.find(({ id }) => id.scheme === scheme)?.perms
  return {
    'all other permissions': (fields, asked) =>
      granted('world', fields, asked) === (Perms.ALL & ~needed(asked)),
    'the permission of another user': (fields, asked) => granted('digest', fields, asked) === Perms.ALL,
  }
}

function ofVersion(name: 'version' | 'aversion'): Conditions {
  const current = ({ path }: Fields, { tree }: Asked) => tree.get(path)![name]
  return {
    'an earlier version': (fields, asked) => fields.version >= 0 && fields.version < current(fields, asked),
    'a later version': (fields, asked) => fields.version > current(fields, asked),
    'a version below -1': ({ version }) => version < -1,
  }
}

const toRead = ofPermission(({ request }) => Perms.READ | (request.op === 'getACL' ? Perms.ADMIN : 0))

/** A check that isn't here has one way to fail. */
export const conditions: Partial<Record<CheckName, Conditions>> = {
  flagsAreKnown: { 'negative flags': ({ flags }) => flags < 0, 'the flags 7': ({ flags }) => flags === 7 },
  ttlFitsMode: {
    'flags without their TTL': ({ ttl }) => ttl === undefined,
    'a TTL without its flags': ({ flags }) => !hasTtlMode(flags),
    'a TTL of 0': ({ flags, ttl }) => hasTtlMode(flags) && ttl === 0n,
    'a TTL of 2^40': ({ flags, ttl }) => hasTtlMode(flags) && ttl === 2n ** 40n,
  },
  pathHasParent: withoutParent,
  pathIsDeletable: {
    ...withoutParent,
    ...Object.fromEntries([...specialPaths].map((each) => [each, ({ path }: Fields) => path === each])),
  },
  pathIsOne: { ...withoutParent, ...ofName, ...ofPath({ 'an empty name': /\/\/./ }) },
  pathToBeIsOne: ofName,
  aclIsValid: {
    'no entry': ({ acl }) => acl?.length === 0,
    ...Object.fromEntries(
      ['world', 'digest', 'ip', 'auth', 'super', 'nosuch'].map((scheme) => [
        `the scheme ${scheme}`,
        ofScheme(scheme),
      ]),
    ),
    'a valid first entry': ({ acl }, asked) => acl?.[0] !== undefined && !isInvalid(acl[0], asked),
  },
  mayCreate: ofPermission(
    () => Perms.CREATE,
    (path) => parentOf(path)!,
  ),
  mayDelete: ofPermission(
    () => Perms.DELETE,
    (path) => parentOf(path)!,
  ),
  mayWrite: ofPermission(() => Perms.WRITE),
  mayAdmin: ofPermission(() => Perms.ADMIN),
  mayRead: toRead,
  mayReadIt: toRead,
  mayLook: toRead,
  versionMatches: ofVersion('version'),
  aversionMatches: ofVersion('aversion'),
}

/** The conditions that a refused request meets. */
export const findConditions = (check: CheckName, asked: Asked): readonly string[] =>
  Object.entries(conditions[check] ?? {})
    .filter(([, isMet]) => isMet(asked.request as unknown as Fields, asked))
    .map(([name]) => name)
