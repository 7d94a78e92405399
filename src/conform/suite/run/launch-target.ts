/** Starts the server or ensemble under test by the user's command, for `--launch`. */
import { LaunchedTarget } from '../../io/launched-target.js'
import { onOtherPorts } from '../../io/retried-process.js'
import { StartupExitError, UnusableTarget } from '../../io/unusable-target.js'
import { defaultReplyTimeout } from '../ask-within.js'
import { connectWhenReady, disconnect } from '../suite-sessions.js'
import type { Address, SpareTarget } from '../target/target.js'
import type { SuiteOptions } from './options.js'

export interface TargetSetup {
  /** Several addresses are one ensemble; empty until launched servers have started. */
  readonly addresses: readonly Address[]
  /** How many servers to launch. */
  readonly servers: number
  /** Lines of zoo.cfg for the launched servers. */
  readonly lines: readonly string[]
  readonly options: SuiteOptions
}

/** Shows a line of progress while the work takes long. */
type ShowProgress = <T>(line: () => string, work: () => Promise<T>) => Promise<T>

/** Starts the servers, and stops them after the work. */
export async function withLaunched<Setup extends TargetSetup, T>(
  setup: Setup,
  command: string,
  showProgress: ShowProgress | undefined,
  work: (launched: Setup) => Promise<T>,
): Promise<T> {
  const target = await onOtherPorts(() => launchUntilServing(setup, command, showProgress))
  const withObserver: SpareTarget = async (other) => {
    const observed = await onOtherPorts(() => launchUntilServing(setup, command, undefined, true))
    await other(observed.addresses, observed).finally(() => observed.remove())
  }
  const canObserve = setup.servers > 1 && target.configure !== undefined
  try {
    return await work({
      ...setup,
      addresses: target.addresses,
      options: { ...setup.options, control: target, ...(canObserve && { withObserver }) },
    })
  } finally {
    await target.remove()
  }
}

/** Further targets like the main one, each of which starts only if it is needed. */
export function planSpares(setup: TargetSetup, command: string, count: number): readonly SpareTarget[] {
  const spare: SpareTarget = (work) =>
    withLaunched(setup, command, undefined, ({ addresses, options }) => work(addresses, options.control!))
  return Array.from({ length: count }, () => spare)
}

async function launchUntilServing(
  setup: TargetSetup,
  command: string,
  showProgress: ShowProgress | undefined,
  hasObserver = false,
): Promise<LaunchedTarget> {
  const target = await LaunchedTarget.launch(command, setup.servers, setup.lines, hasObserver).catch(
    (error: Error) => {
      throw new StartupExitError(error.message)
    },
  )
  const { addresses } = target
  const { replyTimeout = defaultReplyTimeout, signal } = setup.options
  try {
    for (const [at, address] of addresses.entries()) {
      const hasEnded = () => target.hasEnded(at + 1)
      const openSession = () => connectWhenReady(address, { hasEnded, replyTimeout, signal })
      const starting = () => `waiting until server ${at + 1} of ${addresses.length} creates sessions`
      const opened = showProgress?.(starting, openSession) ?? openSession()
      const client = await opened.catch((error: Error) => {
        target.demandPorts()
        const why = hasEnded() ? 'the command ended' : `${error.message}\nIt printed`
        const message = `${why}: ${target.outputOf(at + 1) || 'nothing'}`
        throw hasEnded() ? new StartupExitError(message) : new UnusableTarget(message)
      })
      target.noteAnswer(at + 1)
      await disconnect(client)
    }
    return target
  } catch (error) {
    await target.remove()
    throw error
  }
}
