/** Runs the model of the interactive election page until it is quiescent. All notifications are delivered before any timer fires. */
import { choose, type WalkedPath } from '../../explorer/walked-path.js'

/** Steps that happen by themselves, by priority: a server leaves its leader only when no server is about to join it. */
const ordinary = ['deliver', 'SETTLE', 'look']

/** Far more than any election of few servers takes. */
const maxSteps = 2000

export function runElection(walkedPath: WalkedPath): WalkedPath {
  let path = untilQuiet(walkedPath)
  // Some notifications may have been sent before others started, so ELECTION-35 repeats them. That may change nothing.
  for (;;) {
    const afterResend = untilQuiet(resendAll(path))
    if (lastStateText(afterResend) === lastStateText(path) || afterResend.steps.length > maxSteps) return path
    path = afterResend
  }
}

function untilQuiet(walkedPath: WalkedPath): WalkedPath {
  let path = walkedPath
  while (path.steps.length <= maxSteps) {
    const kinds = kindsAfter(path)
    const kind = ordinary.find((each) => kinds.includes(each))
    if (kind === undefined) return path
    path = choose(path, kinds.indexOf(kind))
  }
  return path
}

const resendAll = (walkedPath: WalkedPath): WalkedPath =>
  kindsAfter(walkedPath)
    .flatMap((kind, number) => (kind === 'RESEND' ? [actionsAfter(walkedPath)[number]!.process] : []))
    .reduce((path, server) => {
      const number = actionsAfter(path).findIndex(
        ({ event, process }) => event?.type === 'RESEND' && process === server,
      )
      return number === -1 ? path : choose(path, number)
    }, walkedPath)

const lastStateText = ({ model, states }: WalkedPath): string => JSON.stringify(model.show(states.at(-1)))

/** Starts or crashes a server. Returns the same path if that isn't possible. */
export function doTo(path: WalkedPath, type: 'start' | 'crash', server: number): WalkedPath {
  const number = actionsAfter(path).findIndex(
    ({ action }) => action?.type === type && action.process === server,
  )
  return number === -1 ? path : choose(path, number)
}

/** An action of the model: a server's own `event`, or an `action` of the environment, such as a crash. */
interface ModelAction {
  readonly process?: number
  readonly event?: { readonly type: string }
  readonly action?: { readonly type: string; readonly process: number }
}

const actionsAfter = ({ model, states }: WalkedPath) => model.actions(states.at(-1)) as readonly ModelAction[]

const kindsAfter = (path: WalkedPath): readonly string[] =>
  actionsAfter(path).map(({ event, action }) => event?.type ?? action!.type)
