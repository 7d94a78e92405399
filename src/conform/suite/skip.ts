/** Why a case was skipped. Verdicts depend on the `kind` alone, and never on the words. */
import type { Feature } from './target/target.js'

/** Why a case was skipped. */
export type Skip = {
  readonly text: string
  /** The change of the command line that would run the case. */
  readonly remedy?: string
} & (
  | { readonly kind: 'interrupted' }
  /** The user's flags don't allow the case, don't state a setting, or don't provide the servers that it needs. */
  | { readonly kind: 'destructive' | 'unconfigured' | 'setup' }
  /** The server lacks features. */
  | { readonly kind: 'missing'; readonly features: readonly Feature[] }
  /** The failure with this cause has prevented it. `feature` is set if the probe of that feature has failed. */
  | { readonly kind: 'prevented'; readonly cause: string; readonly feature?: Feature }
  /** The server or the client behaves in a way with which the case can't work. */
  | { readonly kind: 'unsuitable' }
)

export const formatSkip = ({ text, remedy }: Skip): string =>
  remedy === undefined ? text : `${text} (${remedy})`

export const interrupted: Skip = { kind: 'interrupted', text: 'the run was interrupted' }

export const mayHarm: Skip = {
  kind: 'destructive',
  text: 'the server may be harmed',
  remedy: 'use --destructive',
}

export const writesOutside: Skip = {
  ...mayHarm,
  text: "a request could change znodes that aren't the suite's",
}

export const notOffered = (features: readonly Feature[]): Skip => ({
  kind: 'missing',
  features,
  text: `the server does not offer ${features.join(', ')}`,
})

export const notReached = (cause: string, feature?: Feature): Skip => ({
  kind: 'prevented',
  cause,
  text: `not reached: ${cause}`,
  ...(feature && { feature }),
})

export const unsuitable = (text: string): Skip => ({ kind: 'unsuitable', text })
