/** AUTHENTICATION-20 to 42: the server's reply to a client's SASL token, the identities that it grants, and whether it disconnects. */
import { ErrorCode, type Bytes, type Id } from '../vocabulary/index.js'

/** The SASL mechanism's result: its next token and, after the last round, the user's name. */
export type Finding = { readonly token: Bytes | null; readonly identity?: string } | 'failed'

export interface SaslSettings {
  /** `allowSaslFailedClients`. */
  readonly allowsFailed?: boolean
  /** The values of `superUser` and `superUser.NAME`. */
  readonly superUsers?: readonly string[]
}

export interface TokenAnswer {
  readonly err: number
  readonly token: Bytes | null
  /** The identities that it proves. */
  readonly proved: readonly Id[]
  readonly closes: boolean
  readonly rule: string
}

/** @param finding undefined without a mechanism @param demanded the schemes that the server demands */
export function answerToken(
  finding: Finding | undefined,
  { allowsFailed = false, superUsers = [] }: SaslSettings,
  demanded: readonly string[] = [],
): TokenAnswer {
  const nothing = { err: ErrorCode.Ok, token: null, proved: [], closes: false }
  if (finding === undefined) return { ...nothing, rule: 'AUTHENTICATION-21' }
  if (finding !== 'failed') {
    const { token, identity } = finding
    if (identity === undefined) return { ...nothing, token, rule: 'AUTHENTICATION-20' }
    const user = { scheme: 'sasl', id: identity }
    const proved = superUsers.includes(identity) ? [user, { scheme: 'super', id: '' }] : [user]
    return { ...nothing, token, proved, rule: 'AUTHENTICATION-23' }
  }
  if (demanded.includes('sasl'))
    return {
      ...nothing,
      err: ErrorCode.SessionClosedRequireSaslAuth,
      closes: true,
      rule: 'AUTHENTICATION-42',
    }
  if (allowsFailed) return { ...nothing, rule: 'AUTHENTICATION-41' }
  return { ...nothing, err: ErrorCode.AuthFailed, closes: true, rule: 'AUTHENTICATION-40' }
}
