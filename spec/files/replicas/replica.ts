/** One server's copy of the tree. Its version of the machine `recovery` logs and applies each transaction, and takes its snapshots. */
import { isWithin } from '../../notation/is-within.js'
import type { RecoveryContext, RecoveryEvent } from '../recovery-machine.js'
import { isRecovered, type RecoveringServer } from '../recovery-world.js'
import { type Database, update } from '../replay-model.js'
import { knowsType, type Release, type Version } from './release.js'
import { type Effect, recountQuotas } from './write-effects.js'

/** The transaction of one write. `types` are those that FILES-21 doesn't have. */
export interface LogEntry {
  readonly types: readonly string[]
  readonly effects: readonly Effect[]
}

export interface Replica {
  readonly version: Version
  readonly memory: RecoveryContext
  readonly log: readonly LogEntry[]
}

/** The type of transaction, or the event, at which a server can't continue. */
export interface Halt {
  readonly haltsAt: string
}

export const isHalt = (outcome: object): outcome is Halt => 'haltsAt' in outcome

/** The effects as a leader proposes them. Its action `append` may rewrite them. */
export function propose(
  release: Release,
  memory: RecoveryContext,
  effects: readonly Effect[],
): readonly Effect[] {
  return effects.flatMap((effect): readonly Effect[] => {
    if (effect.type === 'UPDATE') return [effect]
    return (
      release.recovery.step('saved', memory, { type: 'COMMIT', transaction: effect })?.context.log ?? [effect]
    )
  })
}

/** FILES-24: a committed transaction is applied as a replayed one is. */
export function apply(release: Release, memory: RecoveryContext, entry: LogEntry): RecoveryContext | Halt {
  const started = release.recovery.step('saved', release.recovery.initial().context, { type: 'CRASH' })
  if (started === null) return { haltsAt: 'CRASH' }
  const applied = replay(release, { value: started.value, context: { ...started.context, ...memory } }, [
    entry,
  ])
  return isHalt(applied) ? applied : settle(applied.context)
}

/** FILES-46: each step of a snapshot sees the memory that `liveAt` returns for its number. */
export function takeSnapshot(
  { recovery }: Release,
  liveAt: (step: number) => Database,
): RecoveryContext | Halt {
  let server: RecoveringServer | null = recovery.step('serving', recovery.initial().context, {
    type: 'SNAPSHOT',
  })
  for (let step = 0; server !== null; step++) {
    const { value, context }: RecoveringServer = server
    if (isWithin(value, 'saved')) return context
    const live = liveAt(step)
    const events: readonly RecoveryEvent[] = [
      ...context.unvisited.slice(0, 1).map((path) => ({ type: 'VISIT', live, path }) as const),
      { type: 'SAVE_SESSIONS', live },
      { type: 'SAVE_ACLS', live },
      { type: 'SEAL' },
    ]
    server = null
    for (const event of events) server ??= recovery.step(value, context, event)
  }
  return { haltsAt: 'SNAPSHOT' }
}

/** FILES-46: loads a snapshot, which the other version may have written, and replays the later transactions. */
export function recover(
  release: Release,
  snapshot: RecoveryContext,
  log: readonly LogEntry[],
): RecoveryContext | Halt {
  const { recovery } = release
  const loaded = recovery.step('saved', { ...recovery.initial().context, ...snapshot }, { type: 'CRASH' })
  const replayed = loaded === null ? { haltsAt: 'CRASH' } : replay(release, loaded, log)
  if (isHalt(replayed)) return replayed
  const ended = recovery.step(replayed.value, replayed.context, { type: 'END_OF_LOG' })
  return ended !== null && isRecovered(ended) ? settle(ended.context) : { haltsAt: 'END_OF_LOG' }
}

function replay(
  release: Release,
  first: RecoveringServer,
  log: readonly LogEntry[],
): RecoveringServer | Halt {
  const skips = release.unknown.transaction === 'skip'
  let server = first
  for (const { types, effects } of log) {
    const unknown = types.find((type) => !knowsType(release, type))
    if (unknown !== undefined && !skips) return { haltsAt: unknown }
    for (const effect of unknown === undefined ? effects : []) {
      const next = replayEffect(release, server, effect) ?? (skips ? server : null)
      if (next === null || !isWithin(next.value, 'replaying')) return { haltsAt: effect.type }
      server = next
    }
  }
  return server
}

function replayEffect(
  { recovery }: Release,
  { value, context }: RecoveringServer,
  effect: Effect,
): RecoveringServer | null {
  return effect.type === 'UPDATE'
    ? { value, context: { ...context, ...update(context, effect.path, effect.fields) } }
    : recovery.step(value, { ...context, log: [effect] }, effect)
}

/** A memory without the leftovers of a recovery, and with sorted znodes, so that equal trees make equal states. */
function settle(context: RecoveryContext): RecoveryContext {
  const znodes = [...recountQuotas(context.tree)].sort(([a], [b]) => (a < b ? -1 : 1))
  return { ...context, tree: new Map(znodes), acls: [], unvisited: [], log: [] }
}
