/** What a probe has found out about a server. */

export type Finding =
  | {
      readonly kind: 'mode'
      /** `standalone`, `leader`, `follower`, `observer` or `read-only`. */
      readonly mode: string
      /** The server's whole answer. */
      readonly answer: string
    }
  /** It answers, but a probe learns nothing of its mode. */
  | { readonly kind: 'alive'; readonly reason: string }
  | { readonly kind: 'silent'; readonly reason: string }

/** The finding for a member that looks for a leader. */
export const withoutQuorum: Finding = { kind: 'alive', reason: 'no quorum' }

/** Both the four-letter words and the admin server answer so without a quorum. */
export const notServing = 'not currently serving requests'
