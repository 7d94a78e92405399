/** Flags and help of `zoospec status`. */
import { type Flag, formatHelp } from '../usage.js'

export const statusFlags = {
  alive: { about: 'succeed for a server without a quorum too' },
  details: { about: 'print the full reply: the last zxid, the number of znodes and more' },
  cert: { value: 'FILE', about: 'the client certificate, in PEM, for ports that require one' },
  key: { value: 'FILE', about: "the certificate's private key, if --cert doesn't contain it" },
  timeout: { value: 'SECONDS', about: 'the time to wait for the reply (default 10)' },
} satisfies Record<string, Flag>

export const statusHelp = formatHelp(
  'status [SERVER] [--alive] [--details] [--cert FILE --key FILE] [--timeout SECONDS]',
  `Prints the mode of a server: standalone, leader, follower, observer or read-only. SERVER is one of these:
  PORT, HOST:PORT          its port for clients, with or without TLS
  zoo.cfg                  the file that it was started with
  http://127.0.0.1:8080    its admin server
Without SERVER it queries the local server of zoospec serve: the port from the container's variables, or else 2181.
Exit codes: 0: it serves clients; 1: it is alive, but has no quorum or doesn't report its mode; 2: it does not answer, or the arguments are wrong.`,
  statusFlags,
)
