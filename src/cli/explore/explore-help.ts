/** What `zoospec explore` can be told. */
import { formatHelp } from '../usage.js'

export const exploreFlags = {
  model: {
    value: 'NAME',
    about: 'the model to open, or the file of your own recipe or procedure (default: ensemble)',
  },
  variant: { value: 'FILE', about: 'a protocol change, at the bounds in its file' },
  port: { value: 'N', about: 'the port on this machine (default: any free port)' },
  'no-open': { about: 'print the address without opening a browser' },
}

export const exploreHelp = formatHelp(
  'explore [FILE] [--model NAME | --variant FILE]',
  `Opens a browser with ZooKeeper at work: servers, messages and clients, driven by the spec's machines. The rules, the machines
and every reachable state are on the other pages.
FILE is a counterexample of check --out, a trace of serve, proxy or simulate --trace, or the output of postmortem --json:
it plays as a film. A page's address encodes its state, so it can be shared.
Only this machine can reach the pages. Ctrl-C stops the web server.`,
  exploreFlags,
)
