/**
 * Differential check of a user's variant of the machine `service`: compares a step with the spec's from the same state. Each
 * difference is attributed to its own rules, so that a rule that the variant replaces on purpose excuses no other difference.
 */
import { findReapingRule } from '../../../../spec/service/lifetime-invariants.js'
import { type Service, put } from '../../../../spec/service/service-state.js'
import type { Evaluate } from '../../../../spec/tree/tree-types.js'
import { ErrorCode, EventType, type Request } from '../../../../spec/vocabulary/index.js'
import type { Fired } from '../../../../spec/watcher/watcher-model.js'
import { isSameValue } from '../../../core/machine/same-value.js'
import { formatCode } from '../format-codes.js'
import { type StepViolation, comparison, differs } from '../statements.js'
import { treeDifferences } from '../tree/tree-differences.js'
import { formatExample, formatOutput } from './format-service.js'
import { isSameNotification, ruleOfEvent } from './notifications.js'
import { notificationsIn, replyIn, servedIn, type ServiceStep, type ServiceTransition } from './taken.js'

export const sameStep = comparison('SERVICE-10', 'serve clients alike')

/** Rules that can decide a difference here, although no transition or invariant names them. */
export const decidingRules = [
  'ACL-34',
  'ACL-35',
  'SERVICE-13',
  'SESSION-94',
  'TREE-85',
  'TREE-86',
  'TREE-87',
  'WATCHER-20',
  'WATCHER-26',
  'WATCHER-37',
  'WATCHER-42',
  'WATCHER-50',
  'WATCHER-52',
  'WATCHER-53',
  'WATCHER-54',
  'WATCHER-60',
  'WIRE-42',
  'WIRE-45',
]

export interface Sides {
  readonly variant: ServiceStep
  readonly spec: ServiceStep
}

/** @param expected the spec's state after the event; null if the spec doesn't allow it */
export function serviceDifferences(
  transition: ServiceTransition,
  expected: Service | null,
  sides: Sides,
): readonly StepViolation[] {
  const { after } = transition
  if (expected === null)
    return [
      differ(transition, 'a step', 'no step', [...rulesOfReaping(transition), ...after.rules.slice(0, 1)]),
    ]
  const differences = [...inAnswer(transition, expected, sides)]
  const compare = (part: string, of: (service: Service) => unknown, rules: readonly string[]) => {
    if (!isSameValue(of(after), of(expected)))
      differences.push(differ(transition, `other ${part}`, `the usual ${part}`, rules))
  }
  const ofService = expected.rules.filter(
    (rule) => !isWatchRule(rule) && (!isTreeRule(rule) || rule === 'TREE-85'),
  )
  compare('zxids', ({ zxid }) => zxid, ofService)
  compare('sessions', sessionsOf, ofService)
  compare('connections', connectionsOf, ofService)
  // Another outcome fires and sets other watches; `notifications.ts` checks those.
  if (!isSameValue(outcomeOf(after), outcomeOf(expected))) return differences
  const notifications = inNotifications(transition, expected)
  const ofWatches = [...expected.rules.filter(isWatchRule), ...rulesOfLists(transition)]
  compare('watches', ({ watches }) => watches, ofWatches.length > 0 ? ofWatches : expected.rules)
  return [...notifications, ...differences]
}

/** The variant takes no step where the spec takes this one. */
export const refusedStep = (bySpec: ServiceTransition): StepViolation =>
  differ(bySpec, 'no step', 'a step', [...rulesOfReaping(bySpec), ...bySpec.after.rules])

const rulesOfReaping = ({ before, event }: ServiceTransition): readonly string[] =>
  event.type === 'reap' ? [findReapingRule(before, event.path)] : []

/** @param refusing the rules by which the variant refuses a request that the spec serves */
function differ(
  transition: ServiceTransition,
  variant: string,
  spec: string,
  rules: readonly string[],
  refusing: readonly string[] = [],
): StepViolation {
  // Users are advised to list the first rule in `replaces`. The SERVICE rules would excuse the most, so they come last.
  const narrowFirst = [...new Set([...rules.filter((rule) => !rule.startsWith('SERVICE-')), ...rules])]
  const difference = {
    variant: { outcome: variant, rules: refusing },
    spec: { outcome: spec, rules: narrowFirst },
    example: formatExample(transition),
  }
  return differs(sameStep, difference, [...narrowFirst, ...refusing])
}

const isWatchRule = (rule: string): boolean => rule.startsWith('WATCHER-')
const isTreeRule = (rule: string): boolean => rule.startsWith('TREE-') || rule === 'ACL-45'

// Fields that a variant adds to these records make no difference until they change an answer.
const sessionsOf = ({ sessions }: Service) =>
  new Map(
    [...sessions].map(([id, each]) => [
      id,
      [each.passwd, each.timeOut, each.heard, each.connection, each.givenUp, each.isLocal],
    ]),
  )
const connectionsOf = ({ connections }: Service) =>
  new Map(
    [...connections].map(([id, each]) => [
      id,
      [
        each.session,
        each.identities,
        each.life,
        each.waiting.map(({ xid, request, isLate }) => [xid, request, isLate]),
      ],
    ]),
  )
const answersOf = ({ outputs }: Service) => outputs.filter(({ type }) => type !== 'notification')
const outcomeOf = (service: Service) => [service.tree, replyIn(service)?.err, answersOf(service).length]

function inAnswer(transition: ServiceTransition, expected: Service, sides: Sides): readonly StepViolation[] {
  const { after } = transition
  const isSameTree = isSameValue(after.tree, expected.tree)
  if (isSameTree && isSameValue(answersOf(after), answersOf(expected))) return []
  const byTree = expected.rules.some(isTreeRule) ? inTreeRequest(transition, sides) : []
  if (byTree.length > 0) return byTree
  const format = (service: Service) =>
    answersOf(service)
      .map((output) => formatOutput(output).short)
      .join(', ') || 'no answer'
  const [own, usual] = [format(after), format(expected)]
  const detail = own !== usual ? '' : isSameTree ? ' with other fields' : ' with another tree'
  const rules = expected.rules.filter((rule) => !isWatchRule(rule))
  const isRefused = Boolean(replyIn(after)?.err) && replyIn(expected)?.err === ErrorCode.Ok
  return [
    differ(
      transition,
      own + detail,
      usual,
      rules.length > 0 ? rules : expected.rules,
      isRefused ? after.rules : [],
    ),
  ]
}

/** Adapts both services to the tree's `Evaluate`, so that a difference gets the same rules as in the model `tree`. */
function inTreeRequest(transition: ServiceTransition, sides: Sides): readonly StepViolation[] {
  const { before, event } = transition
  const servedRequest = servedIn(transition)
  if (event.type !== 'serve' || servedRequest === undefined || servedRequest.request.op === 'closeSession')
    return []
  const from = before.connections.get(event.connection)!
  const evaluateBy =
    (step: ServiceStep): Evaluate =>
    (tree, request) => {
      const waiting = [{ ...from.waiting[0]!, request: request as Request }]
      const asked = {
        ...before,
        tree,
        connections: put(before.connections, from.id, { ...from, waiting, life: 'open' }),
      }
      const after = step(asked, event) ?? { ...asked, outputs: [], rules: [] }
      const { err = ErrorCode.ConnectionLoss, result } = replyIn(after) ?? {}
      const rule = after.rules.find(isTreeRule) ?? after.rules.at(-1) ?? sameStep.rule
      return { tree: after.tree, err, ...(result && { result }), changes: [], rule }
    }
  const [variant, spec] = [evaluateBy(sides.variant), evaluateBy(sides.spec)]
  const asked: Parameters<Evaluate> = [
    before.tree,
    servedRequest.request as Request,
    servedRequest.by,
    { zxid: before.zxid + 1n, now: event.now },
    before.settings,
  ]
  return treeDifferences({ variant, spec }, asked, variant(...asked), () => formatExample(transition))
}

function inNotifications(transition: ServiceTransition, expected: Service): readonly StepViolation[] {
  // WATCHER-38: the order among connections is open.
  const framesOf = ({ outputs }: Service) =>
    outputs.filter((output) => output.type === 'notification').sort((a, b) => a.connection - b.connection)
  const [ownFrames, usualFrames] = [framesOf(transition.after), framesOf(expected)]
  if (isSameValue(ownFrames, usualFrames)) return []
  const [own, usual] = [notificationsIn(transition.after), notificationsIn(expected)]
  const nameOf = ({ event }: Fired) => formatCode(EventType, event.type)
  const rulesOf = ({ event }: Fired, isLost: boolean): readonly string[] => {
    // WATCHER-64 demands no notification, so it can't excuse a lost one.
    const ofLists = rulesOfLists(transition, event.path).filter((rule) => !isLost || rule !== 'WATCHER-64')
    if (ofLists.length > 0) return ofLists
    return [ruleOfEvent(event.type), ...(isLost ? [] : ['WATCHER-34', ...expected.rules.slice(-1)])]
  }
  const differences = [
    ...subtract(usual, own).map((lost) =>
      differ(transition, 'no notification', nameOf(lost), rulesOf(lost, true)),
    ),
    ...subtract(own, usual).map((added) =>
      differ(transition, nameOf(added), 'no notification', rulesOf(added, false)),
    ),
  ]
  if (differences.length > 0) return differences
  const isReordered = ownFrames.every((frame) => usualFrames.some((other) => isSameValue(frame, other)))
  return isReordered
    ? [differ(transition, 'notifications in another order', 'the order of the changes', ['WATCHER-42'])]
    : [differ(transition, 'notifications with another zxid or state', 'the usual ones', ['WATCHER-37'])]
}

/** Each of `removed` cancels one equal notification. */
function subtract(all: readonly Fired[], removed: readonly Fired[]): readonly Fired[] {
  const left = [...all]
  for (const each of removed) {
    const at = left.findIndex((other) => isSameNotification(each, other))
    if (at !== -1) left.splice(at, 1)
  }
  return left
}

/** For `setWatches`: the rules of its lists that cover a path, or any path. */
function rulesOfLists(transition: ServiceTransition, path?: string): readonly string[] {
  const request = servedIn(transition)?.request
  if (request?.op !== 'setWatches' && request?.op !== 'setWatches2') return []
  const has = (list: readonly string[]) => list.some((each) => path === undefined || each === path)
  const covers = {
    'WATCHER-61': has(request.dataWatches),
    'WATCHER-62': has(request.existWatches),
    'WATCHER-63': has(request.childWatches),
    'WATCHER-64':
      request.op === 'setWatches2' &&
      (has(request.persistentWatches) ||
        request.persistentRecursiveWatches.some((root) => (path ?? root).startsWith(root))),
  }
  return Object.entries(covers).flatMap(([rule, isCovered]) => (isCovered ? rule : []))
}
