/** RECONFIGURATION-52d: the refusal of a `zoo.cfg` that contradicts the data, with both ways out. */
import { shellWord } from '../../base/text/shell-word.js'
import { ConfigError } from '../config/config-error.js'
import { type EnsembleConfig, serversText, versionOf } from '../config/ensemble-config.js'

interface ContradictingLists {
  readonly sid: bigint | undefined
  /** The list of `zoo.cfg`, if it has one, and its place. */
  readonly listed: EnsembleConfig | undefined
  readonly listedIn: string
  /** The data's list, and its place. */
  readonly found: EnsembleConfig
  readonly foundIn: string
  /** The path of `ensemble.override`. */
  readonly overrideFile: string
}

/** RECONFIGURATION-53 */
export const describeOverride = (overrideFile: string): string =>
  `run \`touch ${shellWord(overrideFile)}\`, and start again`

export const overrideRisk =
  'Risk: if the stored members can still form a quorum, there are two ensembles. And if the running servers have started empty, stop them first, or they serve without this server’s data'

export function refuseLists(lists: ContradictingLists): ConfigError {
  const { sid, listed, listedIn, found, foundIn, overrideFile } = lists
  const withOwn =
    sid !== undefined && found.members.has(sid) ? '' : ', with this server and reconfigEnabled=true'
  return new ConfigError(
    [
      `${listedIn} lists ${listed === undefined ? 'no server' : serversText(listed)}, but configuration ${versionOf(found).toString(16)} in ${foundIn} has ${serversText(found)}.`,
      'First compare both lists with the running servers: `config` in zoospec shell or zkCli.sh prints theirs.',
      `If this server belongs to an ensemble that has the latter list, write that list to ${listedIn}${withOwn}, and change it only by reconfig.`,
      'Risk: with an outdated list this server leads beside the others, and as a copy it takes the place of the original. Both lose writes.',
      `If the data is a copy for another ensemble, or ${listedIn} has the right members, ${describeOverride(overrideFile)}.`,
      'If several servers have moved, stop all servers and do that on each, before you start any.',
      `${overrideRisk}.`,
    ].join(' '),
  )
}
