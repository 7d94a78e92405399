/** Flags and help of `zoospec proxy`. */
import { type Flag, formatHelp } from '../usage.js'

export const proxyFlags = {
  listen: { value: '[HOST:]PORT', about: 'the address to listen on (default: a free port of 127.0.0.1)' },
  target: { value: 'HOST:PORT', about: 'the server to forward to' },
  print: { about: 'print each message' },
  trace: { value: 'FILE', about: 'write all messages to a file for zoospec trace check' },
} satisfies Record<string, Flag>

export const proxyHelp = formatHelp(
  'proxy --target HOST:PORT [--listen PORT] [--print] [--trace FILE]',
  `Forwards connections to a running server unchanged, and reports violated rules until Ctrl-C: replies out of order, zxids that decrease,
notifications without a watch or too late, impossible errors. Other clients may bypass the proxy, so it checks nothing that depends on the whole tree.
Exit code 1: a rule was violated.`,
  proxyFlags,
)
