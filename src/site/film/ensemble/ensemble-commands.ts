/** The user's commands to an ensemble: `crash 2`, `cut 1-3`. Addresses and chapters contain them. */
import type { WorldAction } from '../../../../spec/ensemble/ensemble-world.js'
import type { Doable } from '../film-maker.js'

/** Null for steps that an ensemble takes by itself. */
export function commandOf(action: WorldAction): string | null {
  switch (action.do) {
    case 'start':
    case 'crash':
    case 'snapshot':
    case 'silence':
    case 'hear':
      return `${action.do} ${action.server}`
    case 'request':
      return `write ${action.server}`
    case 'cut':
    case 'heal':
      return `${action.do} ${action.between.join('-')}`
    default:
      return null
  }
}

const labels: Readonly<Partial<Record<WorldAction['do'], string>>> = {
  start: 'Start',
  crash: 'Crash',
  request: 'Write',
  snapshot: 'Take a snapshot',
  silence: 'Unplug its network',
  hear: 'Plug its network in',
  cut: 'Cut the link',
  heal: 'Restore the link',
}

export function doableOf(action: WorldAction): readonly Doable[] {
  const command = commandOf(action)
  if (command === null) return []
  const servers = 'between' in action ? action.between : 'server' in action ? [action.server] : []
  return [{ command, label: labels[action.do]!, to: servers.map((sid) => `server ${sid - 1}` as const) }]
}
