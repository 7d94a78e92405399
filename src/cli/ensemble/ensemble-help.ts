/** Flags and help of `zoospec ensemble`. */
import { type Flag, formatHelp } from '../usage.js'

export const ensembleFlags = {
  'client-port': {
    value: 'N',
    about:
      "the first server's port for clients; the others use the next ones (default: free ports from 2181 on)",
  },
  'admin-port': {
    value: 'N',
    about: "the first server's admin port; the others use the next ones (default: free ports from 8080 on)",
  },
  'data-dir': {
    value: 'D',
    about: 'the folder for the servers’ data (default: a temporary one, removed at the end)',
  },
  'tick-time': { value: 'MS', about: 'the length of a tick in milliseconds (default 1000)' },
  'kill-leader-every': {
    value: 'TIME',
    about: 'kill the leader at this interval, such as 10s, and restart it after a third of the interval',
  },
} satisfies Record<string, Flag>

export const ensembleHelp = formatHelp(
  'ensemble [N] [--client-port N] [--admin-port N] [--data-dir D] [--tick-time MS] [--kill-leader-every TIME]',
  'Runs N servers (default 3, at most 9) as processes on the loopback address until SIGTERM or SIGINT, and reports the leader.',
  ensembleFlags,
)
