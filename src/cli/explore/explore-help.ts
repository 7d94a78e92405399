/** What `zoospec explore` can be told. */
import { formatHelp } from '../usage.js'

export const exploreFlags = {
  model: {
    value: 'NAME',
    about: 'the model that is opened, or the file of your own recipe or procedure (default: ensemble)',
  },
  variant: { value: 'FILE', about: 'a change of the protocol, at the bounds that it names' },
  port: { value: 'N', about: 'the port on this machine (default: any that is free)' },
  'no-open': { about: 'print the address, and open no browser' },
}

export const exploreHelp = formatHelp(
  'explore [FILE] [--model NAME | --variant FILE]',
  `Opens a browser with ZooKeeper at work: servers, messages and clients, driven by the spec's machines. The rules, the machines
and every reachable state are on the other pages.
FILE is a counterexample of check --out, a trace of serve, proxy or simulate --trace, or the output of postmortem --json:
it plays as a film. The address of a page that somebody else has open shows the same here.
Only this machine can reach the pages. Ctrl-C ends it.`,
  exploreFlags,
)
