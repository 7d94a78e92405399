/** `zoospec conform peer --real N`: plays counterexamples of the checker on an ensemble of the user's servers. */
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Counterexample } from '../../check/model/counterexample.js'
import { followedJson, formatFollowed } from '../../simulate/on-servers/format-followed.js'
import { type Played, playScenario } from '../../conform/real/io/play-scenario.js'
import { locateRequest, readCounterexampleFile } from '../../check/io/counterexample-files.js'
import { spaceOf } from '../../check/io/requested-space.js'
import { type Output, progress } from '../terminal/output.js'
import { type Flags, UsageError } from '../usage.js'
import { checkWritableFolder } from '../arguments/output-files.js'
import { wholeNumber } from '../arguments/whole-number.js'

/** Flags that `--real` excludes. */
const caseFlags = [
  'level',
  'only',
  'walks',
  'walk',
  'ports',
  'seed',
  'shorten',
  'tick-time',
  'patience',
  'at-once',
  'shard',
  'report',
  'after',
  'waive',
  'junit',
  'tap',
  'html',
]

const root = fileURLToPath(new URL('../../../../', import.meta.url))
const mostServers = 7

/** @returns the exit code: 0 if the servers follow the rules, 1 if they violate one. Throws `UnusableTarget` if they can't be started */
export async function conformReal(
  launch: string,
  flags: Flags,
  output: Output,
  help: string,
): Promise<number> {
  if (!flags.has('real')) throw new UsageError('--scenario, --tries and --keep need --real N', help)
  const servers = wholeNumber(flags, 'real', help, { usual: 3, most: mostServers })
  const tries = wholeNumber(flags, 'tries', help, { usual: 1, most: 100 })
  const conflicting = caseFlags.find((name) => flags.has(name))
  if (conflicting !== undefined) throw new UsageError(`--${conflicting} can't be combined with --real`, help)
  const scenarios = scenariosFor(servers, flags.get('scenario'), help)
  const keep = folderToKeep(flags, help)
  let isBroken = false
  for (const scenario of scenarios) {
    const { plain } = await spaceOf(scenario.request)
    const { steps } = scenario
    const taken = (count: number) => progress(output, `${count} of ${steps.length} steps`)
    let played = await playScenario(scenario, plain, { launch, taken, keep })
    for (let left = tries - 1; left > 0 && played.broken === null; left--) {
      const again = await playScenario(scenario, plain, { launch, taken, keep })
      if (again.broken !== null || again.matched > played.matched) played = again
    }
    progress(output, '')
    printPlayed(scenario, played, flags, output)
    isBroken ||= played.broken !== null
  }
  return isBroken ? 1 : 0
}

function folderToKeep(flags: Flags, help: string): string | undefined {
  const folder = flags.get('keep')
  if (typeof folder !== 'string') return undefined
  if (!flags.has('scenario')) throw new UsageError('--keep needs --scenario FILE', help)
  checkWritableFolder(flags, 'keep', help)
  if (existsSync(folder) && readdirSync(folder).length > 0)
    throw new UsageError(`--keep: ${folder} has files; expected an empty or a new folder`, help)
  return folder
}

function scenariosFor(servers: number, file: string | true | undefined, help: string): Counterexample[] {
  if (typeof file === 'string') {
    const scenario = located(file)
    const needed = scenario.processes.length
    if (needed === servers) return [scenario]
    throw new UsageError(`${file} is a scenario of ${needed} servers; expected --real ${needed}`, help)
  }
  const folder = join(root, 'docs/findings')
  const all = readdirSync(folder).map((name) => located(join(folder, name)))
  const playable = all.filter(({ request }) => isPlayable(request))
  const found = playable.filter(({ processes }) => processes.length === servers)
  if (found.length > 0) return found
  const sizes = [...new Set(playable.map(({ processes }) => processes.length))].sort()
  throw new UsageError(
    `docs/findings/ has no scenario for ${servers} servers; expected --real ${sizes.join(' or ')}, or --scenario FILE`,
    help,
  )
}

/** Real processes rarely reach the disks of `ensemble` scenarios without a variant, and `composed` ones need a slow disk. */
function isPlayable({ model, variant }: Counterexample['request']): boolean {
  return model === 'broadcast' || (model === 'ensemble' && variant !== undefined)
}

function located(file: string): Counterexample {
  const read = readCounterexampleFile(file)
  return { ...read, request: locateRequest(read.request, ['.', root]) }
}

function printPlayed(scenario: Counterexample, played: Played, flags: Flags, output: Output): void {
  const { sids, epochsAhead } = played
  if (flags.has('json')) return output.write(followedJson(scenario, played, { sids, epochsAhead }))
  const hasOwnIds = sids.some((sid, at) => sid !== at + 1)
  const ids = sids.map((sid, at) => `server ${at + 1} is ${sid}`).join(', ')
  const notes = [
    "the servers are real processes: their disk writes can't be observed, and count as taken",
    ...(hasOwnIds ? [`ids: ${ids}; the highest id wins a tied election`] : []),
    ...(epochsAhead === 0 ? [] : [`the servers' epochs are ${epochsAhead} higher than in the scenario`]),
  ]
  output.write(`${formatFollowed(scenario, played, output.look, { notes, end: 'a crash of all' })}\n`)
}
