/** The result of a health probe by `zoospec status`. */

export type Finding =
  | {
      readonly kind: 'mode'
      /** `standalone`, `leader`, `follower`, `observer` or `read-only`. */
      readonly mode: string
      /** The server's whole answer. */
      readonly answer: string
      /** The counted voters and those of `zoo.cfg`, if they differ. */
      readonly voters: string | undefined
    }
  /** It answers, but a probe learns nothing of its mode. */
  | { readonly kind: 'alive'; readonly reason: string; readonly details?: string }
  | { readonly kind: 'silent'; readonly reason: string }

/** Both the four-letter words and the admin server answer so without a quorum, or with the reason why they can't commit. */
export const notServing = 'not currently serving requests'

/** The finding for such an answer. */
export function parseNotServing(answer: string): Finding {
  const reason = new RegExp(`${notServing}: ([^"\\n]+)`).exec(answer)?.[1]
  const details = /^Reconfig: .*/m.exec(answer)?.[0]
  return { kind: 'alive', reason: reason ?? 'no quorum', ...(details === undefined ? {} : { details }) }
}
