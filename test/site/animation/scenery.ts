/** What a caption can be compared with. */
import type { ClientPicture, Picture, ServerPicture } from '../../../src/site/animation/picture.js'

export interface Scenery {
  readonly picture: Picture
  readonly before: Picture
  /** The servers whose votes count. */
  readonly voters: readonly ServerPicture[]
  server(name: string): ServerPicture
  client(name: string): ClientPicture
}
export type Check = (scenery: Scenery, ...found: string[]) => boolean

/** A kind of caption, and what the picture must show then. */
export type CaptionCheck = readonly [RegExp, Check]

export const onDisk = ({ log }: ServerPicture, write: string): boolean =>
  log.some((entry) => entry.write === write && entry.isOnDisk)
export const logNames = ({ log }: ServerPicture): string => log.map(({ write }) => write).join()
export const leaderOf = ({ servers }: Picture, { leader }: ServerPicture) => servers[leader!]!
export const isLooking: Check = ({ server }, name) => server(name!).role === 'looking'
export const canClientsWrite = ({ servers }: Picture) =>
  servers.some(({ role, isServing }) => role === 'leading' && isServing)
/** All servers that a caption lists: `1, 2 and 4`. */
export const each = (
  { server }: Scenery,
  names: string,
  holds: (server: ServerPicture) => boolean,
): boolean => (names.match(/\d/g) ?? []).every((name) => holds(server(name)))
