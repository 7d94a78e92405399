/**
 * The format of `ensemble.active` and `ensemble.next`: a configuration's text, below comments. Earlier releases read the first
 * comment and skip the others, which have the {@link ListHistory}.
 */
import { decodeText } from '../../base/text/decode-text.js'
import { ConfigError } from '../config/config-error.js'
import { readConfigText, readServersText } from '../config/dynamic-config.js'
import { configText, type EnsembleConfig, serversText } from '../config/ensemble-config.js'
import { type Member, memberText } from '../config/members.js'
import type { ListHistory } from './starting-lists.js'

export interface ListFile {
  /** The server's own line in `zoo.cfg`, as `formatOwner` writes it. */
  readonly owner: string | undefined
  readonly list: EnsembleConfig
  readonly history?: ListHistory | undefined
}

export const formatOwner = (sid: bigint, { quorum, election }: Member): string =>
  `server.${sid}=${memberText({ role: 'participant', quorum, election, client: undefined })}`

/** The sid in a text of `formatOwner`. */
export function parseOwner(owner = ''): bigint | undefined {
  const sid = /^server\.(\d+)=/.exec(owner)?.[1]
  return sid === undefined ? undefined : BigInt(sid)
}

export function formatListFile({ owner = '', list, history }: ListFile): string {
  const comments = [`of ${owner}`]
  if (history !== undefined)
    comments.push(
      `reconfigEnabled ${history.wasEnabled}`,
      `overrides ${history.overridden.toString(16)}`,
      ...history.earlier.map((each) => `earlier ${serversText(each)}`),
    )
  return [...comments.map((comment) => `# ${comment}`), configText(list), ''].join('\n')
}

/** Throws {@link ConfigError}. */
export function parseListFile(bytes: Buffer, file: string): ListFile {
  const text = decodeText(bytes)
  const comments = (name: string) =>
    [...text.matchAll(new RegExp(`^# ${name} (.*)$`, 'gm'))].map(([, value]) => value!.trim())
  const damaged = (problem: string) =>
    new ConfigError(
      `${file} is damaged (${problem}); write the current members to zoo.cfg, remove this file, and start again`,
    )
  // The version is the last line, so a truncated file lacks it or its epoch's digits.
  if (!/^version=(\w+\s|0|\w{9})/m.test(text)) throw damaged('it has no complete line version')
  const [[owner], [overrides], [enabled]] = [
    comments('of'),
    comments('overrides'),
    comments('reconfigEnabled'),
  ]
  if (!/^[\da-f]{1,16}$/.test(overrides ?? '0')) throw damaged(`overrides is "${overrides}"`)
  try {
    const list = readConfigText(text, 'the list')
    if (overrides === undefined) return { owner, list }
    const earlier = comments('earlier').map((line) => readServersText(line, 'an earlier list'))
    return {
      owner,
      list,
      history: { earlier, overridden: BigInt(`0x${overrides}`), wasEnabled: enabled === 'true' },
    }
  } catch (error) {
    throw error instanceof ConfigError ? damaged(error.message) : error
  }
}
