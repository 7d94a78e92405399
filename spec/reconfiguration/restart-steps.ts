/** The operator's steps in `restarting-network.ts`: starts with any `zoo.cfg`, overrides, and the return to static lists. */
import type { Configuration, Ensemble } from '../broadcast/broadcast-types.js'
import { isQuorum } from '../broadcast/ensemble-quorums.js'
import { activeOf, isChanging, withMembers } from '../broadcast/members.js'
import type { Sid } from '../broadcast/zxid.js'
import type { Event } from '../ensemble/ensemble-server.js'
import { none, type PossibleSteps, sidsWhere, viewOf, type World } from '../ensemble/ensemble-world.js'
import { formatMembers } from '../ensemble/format-ensemble.js'
import { subsets } from '../notation/subsets.js'
import type { List } from './compare-lists.js'
import type { ChangingStep, OwnView } from './own-elections.js'
import { allOf } from './procedure.js'
import { type Decide, isFromReconfig, type Start, type Written } from './starting-lists.js'
import {
  edits,
  formatStartInputs,
  type StartInputs,
  listsWith,
  type Stopped,
  untouched,
} from './written-lists.js'

export interface Operator {
  readonly decide: Decide
  /** The operator ignores the exceptions of RECONFIGURATION-56, and RECONFIGURATION-84. */
  readonly isCareless: boolean
}

export interface RestartingWorld extends World {
  /** The procedure that the operator has begun. There is only one, and no client asks for a reconfig after its first step. */
  readonly plan?: 'override' | 'alone' | 'static'
  /** The servers that must stay off. */
  readonly retired?: readonly Sid[]
}

/** `logged` is the last reconfig on the disk of a server that is down, and `loggedUntil` the `currentEpoch` on that disk. */
export type RestartingView = OwnView & { readonly logged?: Configuration; readonly loggedUntil?: number }

/** A start with the configurations that RECONFIGURATION-52 has decided. */
export type RestartingEvent = Event | { readonly type: 'START'; readonly ensemble: Ensemble }

export type RestartingStep = Omit<ChangingStep, 'action' | 'world' | 'events'> & {
  readonly action:
    | ChangingStep['action']
    | { readonly do: 'edit' | 'override'; readonly server: Sid; readonly with: string }
    | { readonly do: 'go on alone' | 'make static'; readonly server: Sid }
  readonly world: RestartingWorld
  readonly events: readonly { readonly process: number; readonly event: RestartingEvent }[]
}

export type RestartingPart = PossibleSteps<RestartingWorld, RestartingView, RestartingStep>

export function stoppedOf(world: World, view: RestartingView, sid: Sid, all: readonly Sid[]): Stopped {
  const { knows, logged, loggedUntil: currentEpoch } = view
  const { overridden = 0, reconfigEnabled: wasEnabled = true } = knows
  const active = activeOf(knows)!
  const committed = (world.activations ?? []).map(({ members }) => members)
  const earlier = [...committed.filter(({ version }) => version < active.version), active]
  const pending = knows.pending ?? undefined
  return {
    sid,
    all,
    committed,
    folder: { active, pending, earlier, overridden, wasEnabled, logged, currentEpoch },
  }
}

/** Thousands of lists are tried for a stopped server, and many states have the same one. */
export function remembered<Result>(compute: (stopped: Stopped) => Result): (stopped: Stopped) => Result {
  const known = new Map<string, Result>()
  return (stopped) => {
    const key = JSON.stringify(stopped)
    if (!known.has(key)) known.set(key, compute(stopped))
    return known.get(key)!
  }
}

/** The machines know no addresses: every line leads to its server. */
const withoutAddresses = ({ version, participants, observers, groups }: List): Configuration => ({
  version,
  participants,
  observers,
  ...(groups === undefined ? {} : { groups }),
})

export function restartSteps(first: Ensemble, all: readonly Sid[], { decide, isCareless }: Operator) {
  const ensembleAfter = ({ active, pending, overridden }: Start, { reconfigEnabled }: Written): Ensemble => ({
    ...withMembers(first, withoutAddresses(active)),
    pending: pending === undefined ? null : withoutAddresses(pending),
    ...(overridden === 0 ? {} : { overridden }),
    ...(reconfigEnabled ? {} : { reconfigEnabled }),
  })

  /** No step if the server refuses: it stays down until the operator writes another list. */
  function startsOf(sid: Sid, found: StartInputs) {
    const start = decide(sid, found.written, found.folder)
    if (start === null) return []
    const event = { type: 'START', ensemble: ensembleAfter(start, found.written) } as const
    const text = `server ${sid} starts by the row ${start.row}, with ${formatStartInputs(found)}`
    return [
      {
        ...none,
        isRepair: true as const,
        events: [{ process: sid - 1, event }],
        text,
        rules: ['RECONFIGURATION-52'],
      },
    ]
  }

  /** Of the edits with the same result, one is enough. */
  const editsOf = remembered((stopped) => {
    const { sid } = stopped
    const resultOf = ({ written, folder }: StartInputs) => {
      const start = decide(sid, written, folder)
      return start && JSON.stringify(ensembleAfter(start, written))
    }
    const seen = new Set([null, resultOf(untouched(stopped))])
    return edits(stopped, isCareless).flatMap((found) => {
      const result = resultOf(found)
      if (seen.has(result)) return []
      seen.add(result)
      const action = { do: 'edit', server: sid, with: formatStartInputs(found) } as const
      return startsOf(sid, found).map((step) => ({ ...step, action }))
    })
  })

  const chosen = ({ folder }: Stopped, listed: List): StartInputs => ({
    written: { listed, reconfigEnabled: folder.wasEnabled, isChosen: true },
    folder,
  })

  const ofEachStopped = (
    steps: (
      world: RestartingWorld,
      views: readonly RestartingView[],
      stopped: Stopped,
    ) => readonly RestartingStep[],
  ): readonly RestartingPart[] =>
    all.map((sid) => (world, views) => {
      const view = viewOf(views, sid)
      const mayStart = view.life === 'down' && !view.isStuck && world.retired?.includes(sid) !== true
      return mayStart ? steps(world, views, stoppedOf(world, view, sid, all)) : []
    })

  const stop = (views: readonly OwnView[], sids: readonly Sid[]) => {
    const crashed = sids.filter((sid) => viewOf(views, sid).life !== 'down').map((sid) => sid - 1)
    return { crashed, events: crashed.map((process) => ({ process, event: { type: 'CRASH' } as const })) }
  }

  return {
    /** ENSEMBLE-31, with the `zoo.cfg` that the server has left. */
    plain: ofEachStopped((world, _views, stopped) =>
      startsOf(stopped.sid, untouched(stopped)).map((step) => ({
        ...step,
        world,
        action: { do: 'start', server: stopped.sid },
      })),
    ),

    edits: ofEachStopped((world, _views, stopped) => editsOf(stopped).map((step) => ({ ...step, world }))),

    /** RECONFIGURATION-53: any list that RECONFIGURATION-84 allows, while the others run. */
    overrides: ofEachStopped((world, views, stopped) =>
      listsWith(stopped.sid, all)
        .filter((list) => isCareless || meetsAll(withMembers(first, list), views, all))
        .flatMap((list) =>
          startsOf(stopped.sid, chosen(stopped, list)).map((step) => ({
            ...step,
            world: { ...world, plan: 'override' },
            action: { do: 'override', server: stopped.sid, with: formatMembers(list) },
          })),
        ),
    ),

    /** After the loss of a majority, the others stay off for good. The writes that the survivor lacks are given up. */
    alone: ofEachStopped((world, views, stopped) => {
      const { sid } = stopped
      const retired = isCareless ? [] : all.filter((other) => other !== sid)
      const committed = world.committed.filter(({ request }) => viewOf(views, sid).onDisk.includes(request))
      const { crashed, events } = stop(views, retired)
      return startsOf(sid, chosen(stopped, { version: 0, participants: [sid], observers: [] })).map(
        (step) => ({
          ...step,
          crashed,
          events: [...events, ...step.events],
          world: { ...world, plan: 'alone', retired, committed, established: [{ epoch: 0, leader: 0 }] },
          action: { do: 'go on alone', server: sid },
          text: isCareless ? step.text : `the others stop for good, and ${step.text}`,
        }),
      )
    }),

    /**
     * The return to static lists. When all members serve and show the same reconfig, the removed servers stop. Then each member
     * restarts without `reconfigEnabled`, whenever all serve.
     */
    toStatic: all.map((sid): RestartingPart => (world, views) => {
      const view = viewOf(views, sid)
      const active = activeOf(view.knows)!
      const members = allOf(active)
      const isReady = ({ isServing, knows }: OwnView) =>
        isServing && (world.plan === 'static' || knows.version === active.version)
      if (!isFromReconfig(active) || !members.includes(sid)) return []
      if (!members.every((each) => isReady(viewOf(views, each)) && !isChanging(viewOf(views, each).knows)))
        return []
      const retired = all.filter((each) => !members.includes(each))
      const { crashed, events } = stop(views, [...retired, sid])
      const written = { listed: { ...active, version: 0 }, reconfigEnabled: false, isChosen: false }
      return startsOf(sid, { written, folder: stoppedOf(world, view, sid, all).folder }).map((step) => ({
        ...step,
        crashed,
        events: [...events, ...step.events],
        world: { ...world, plan: 'static', retired },
        action: { do: 'make static', server: sid },
        text: step.text.replace('starts', 'restarts'),
      }))
    }),
  }
}

/** RECONFIGURATION-84: whether each quorum of a list meets each quorum of every server's active and pending one. */
function meetsAll(list: Ensemble, views: readonly OwnView[], all: readonly Sid[]): boolean {
  const inForce = views.flatMap(({ knows }) =>
    [activeOf(knows)!, knows.pending ?? []].flat().map((members) => withMembers(list, members)),
  )
  return subsets(all).every((some) => {
    const rest = sidsWhere(views, (_view, sid) => !some.includes(sid))
    return !isQuorum(list, some) || !inForce.some((other) => isQuorum(other, rest))
  })
}
