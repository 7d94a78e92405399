/** The fast-check generators of writes for `pending-writes.ts` and `restarts.ts`. They use few paths, so most writes depend on earlier ones. */
import * as fc from 'fast-check'
import { quotas } from '../case-paths.js'

/** Small data stays below the quota and large data exceeds it, however old the counts are that a server uses (TREE-92). */
const limit = 'byteHardLimit=12'
const large = 'more-than-the-quota-allows'

export interface GeneratedSubtree {
  readonly root: string
  readonly hasQuota: boolean
}

/** The requests that create a subtree's root and its quota. */
export function setUp({ root, hasQuota }: GeneratedSubtree): readonly string[] {
  const quota = quotas + root
  const limited = [quota, `${quota}/zookeeper_limits data=${limit}`, `${quota}/zookeeper_stats`]
  return [root, ...(hasQuota ? limited : [])].map((path) => `create ${path}`)
}

/** The lines that compare all of a subtree with the spec. */
export const surveyOf = ({ root, hasQuota }: GeneratedSubtree): readonly string[] =>
  [root, ...(hasQuota ? [quotas + root] : [])].map((path) => `survey ${path}`)

/** The znodes whose names are fixed. */
export const pathsIn = ({ root }: GeneratedSubtree): readonly string[] => [
  `${root}/a`,
  `${root}/a/x`,
  `${root}/b`,
]

export function writeIn(subtree: GeneratedSubtree): fc.Arbitrary<string> {
  const { root, hasQuota } = subtree
  const words = (...parts: readonly fc.Arbitrary<string>[]) => fc.tuple(...parts).map((all) => all.join(''))
  const one = (...texts: readonly string[]) => fc.constantFrom(...texts)
  const path = one(...pathsIn(subtree))
  const prefix = one(`${root}/n-`, `${root}/n-`, `${root}/a/n-`)
  const numbered = words(prefix, one('0000000000', '0000000001', '0000000002', '0000000003'))
  const excess = hasQuota ? [` data=${large}`] : []
  const data = one('', ' data=1', ' data=2', ...excess)
  const version = one('', '', ' version=0', ' version=1', ' version=2')
  const part = fc.oneof(
    {
      weight: 3,
      arbitrary: words(one('create ', 'create2 '), path, data, one('', '', '', ' mode=ephemeral')),
    },
    {
      weight: 3,
      arbitrary: words(
        one('create '),
        prefix,
        one('', '', ...excess),
        one(' mode=persistentSequential', ' mode=ephemeralSequential'),
      ),
    },
    { weight: 3, arbitrary: words(one('setData '), fc.oneof(path, one(root)), data, version) },
    { weight: 2, arbitrary: words(one('delete '), fc.oneof(path, path, numbered), version) },
  )
  const last = fc.oneof(words(one('; check '), path, version), one('', `; delete ${root}/none`))
  const parts = fc.array(part, { minLength: 1, maxLength: 3 }).map((all) => all.join('; '))
  // Everyone keeps all permissions: Apache checks a pending write against the old ACL (ACL-61).
  const acl = words(one(' acl=world:anyone:cdrwa'), one('', ';ip:10.0.0.1:r', ';digest:ann:x:rw'))
  return fc.oneof(
    { weight: 8, arbitrary: part },
    { weight: 4, arbitrary: words(one('multi '), parts, last) },
    { weight: 1, arbitrary: words(one('setACL '), fc.oneof(path, one(root)), acl, version) },
  )
}
