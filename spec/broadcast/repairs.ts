/**
 * A repair is a step that zoospec has added to Apache's protocol. A server can run without some of them, so that a change of the
 * protocol can be checked on Apache's too (`spec/variants/apache.ts`). That is a setting of the server, and not a replaced action,
 * because a change that imports one of the spec's actions would otherwise bring the repair back.
 */
import type { Store } from './broadcast-types.js'

/** The rules whose repair a setting can turn off. */
export type OptionalRepair =
  | 'BROADCAST-41'
  | 'BROADCAST-41c'
  | 'BROADCAST-61'
  | 'BROADCAST-63'
  | 'BROADCAST-64'
  | 'RECONFIGURATION-40'

/** The part of BROADCAST-64 that hides a known bug of Apache. That bug needs three servers. */
const afterTrunc = 'BROADCAST-64 after TRUNC'

/** The setting for an ensemble that lacks these repairs. With two servers, no part of BROADCAST-64 has to stay. */
export const settingWithout = (repairs: readonly string[], servers: number): readonly string[] =>
  servers <= 2 && repairs.includes('BROADCAST-64') ? [...repairs, afterTrunc] : repairs

/** Counts the calls of {@link lacks}. No machine reads it; it tells the checker which steps can depend on the protocol. */
export const questions = { asked: 0 }

export function lacks(
  { ensemble }: Pick<Store, 'ensemble'>,
  repair: OptionalRepair | typeof afterTrunc,
): boolean {
  questions.asked++
  return ensemble.without?.includes(repair) === true
}
