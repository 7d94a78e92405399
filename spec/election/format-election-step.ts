/**
 * This file defines the actions that the environment ("world") takes in the election's model, and formats them as text for
 * counterexamples.
 */

/**
 * An action of the environment, in the form that traces store. `process` and `from` are indexes of servers. With `look`, a
 * server starts a new election because its leader or quorum is gone. With `lapse`, it does so after a spurious timeout.
 */
export type ElectionWorldAction =
  | {
      readonly type: 'start' | 'crash' | 'look' | 'lapse' | 'establish' | 'synchronize'
      readonly process: number
    }
  | { readonly type: 'deliver'; readonly from: number; readonly process: number }

/** Describes an action of the environment in one line. `names` lists the servers' names by index. */
export function formatAction(action: ElectionWorldAction, names: readonly string[]): string {
  const name = names[action.process]
  switch (action.type) {
    case 'deliver':
      return `${name} takes a notification from ${names[action.from]}`
    case 'start':
      return `${name} starts`
    case 'crash':
      return `${name} crashes`
    case 'look':
      return `${name} gives up what it has settled on`
    case 'lapse':
      return `${name} loses touch with a leader that leads`
    case 'establish':
      return `the epoch of ${name} is established`
    case 'synchronize':
      return `${name} is synchronized with its established leader`
  }
}
