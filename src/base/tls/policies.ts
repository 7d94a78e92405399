/** Checks X.509 certificate policies (RFC 5280, 6.1): a chain must have a policy if one of its certificates requires that. */
import type { CertificateFields } from './certificate-fields.js'
import { contentOf, derValues, oidOf } from './der.js'

export const policyIds = {
  policies: '2.5.29.32',
  mappings: '2.5.29.33',
  constraints: '2.5.29.36',
  inhibitAny: '2.5.29.54',
}
const anyPolicy = '2.5.29.32.0'
/** The tag of `requireExplicitPolicy` in the policy constraints. */
const demandTag = 0x80

/** Stricter than the RFC: a requirement applies to the whole chain, and skips no certificates. @param chain the root first */
export function hasDemandedPolicy(chain: readonly CertificateFields[]): boolean {
  if (!chain.some(demandsPolicy)) return true
  /** The policies that all certificates so far share; undefined while they allow any policy. */
  let common: readonly string[] | undefined
  for (const { extensions } of chain) {
    const own = namesIn(extensions.get(policyIds.policies)?.value).map(([name]) => name!)
    if (!own.includes(anyPolicy)) common = common?.filter((each) => own.includes(each)) ?? own
    if (common?.length === 0) return false
    const mappings = namesIn(extensions.get(policyIds.mappings)?.value)
    common = common?.flatMap((each) => {
      const others = mappings.filter(([from]) => from === each).map(([, to]) => to!)
      return others.length > 0 ? others : [each]
    })
  }
  return true
}

function demandsPolicy({ extensions }: CertificateFields): boolean {
  const constraints = extensions.get(policyIds.constraints)
  return (
    constraints !== undefined && derValues(contentOf(constraints.value)).some(({ tag }) => tag === demandTag)
  )
}

/** Decodes each entry's object identifiers: a policy begins with its own, and a mapping is `[from, to]`. */
function namesIn(list: Uint8Array | undefined): readonly (readonly string[])[] {
  if (list === undefined) return []
  return derValues(contentOf(list)).map(({ content }) =>
    derValues(content).map((each) => oidOf(each.content)),
  )
}
