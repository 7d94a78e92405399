/** Generates random durability tests for `generated-cases.ts`: they build state of every kind, restart all servers, write, and restart (SERVICE-70). */
import * as fc from 'fast-check'
import { pathsIn, setUp, type GeneratedSubtree, surveyOf, writeIn } from './writes.js'

/** The lines of a restart, by what the servers start from. */
export const restarts = {
  'a log': ['servers: kill', 'servers: start'],
  'a snapshot': ['snapshot', 'servers: kill', 'servers: start'],
  'a last log without a transaction': ['servers: kill', 'begin log', 'servers: start'],
  'an empty last log': ['servers: kill', 'begin empty log', 'servers: start'],
} as const

const subtrees: readonly GeneratedSubtree[] = [
  { root: '/plain', hasQuota: false },
  { root: '/limited', hasQuota: true },
]

/** Longer than a start, if the target allows it. */
const timeout = 'timeout=30000'

function writesBy(clients: readonly string[], count: number): fc.Arbitrary<readonly string[]> {
  const line = fc
    .tuple(fc.constantFrom(...clients), fc.oneof(...subtrees.map(writeIn)))
    .map(([client, write]) => `${client}: ${write}`)
  return fc.array(line, { minLength: count, maxLength: count })
}

/** The end of a session is the last change of its ephemerals' parents, so their pzxid is that of no request's reply. */
const endOfSession = (client: string): readonly string[] => [
  ...subtrees.map(({ root }) => `${client}: create ${root}/${client} data=${client} mode=ephemeral`),
  `${client}: closeSession`,
]

/** The clients return to their sessions, and read what a survey doesn't. */
const inspection = (clients: readonly string[]): readonly string[] => [
  ...clients.map((client) => `${client}: connect session=${client} ${timeout}`),
  ...subtrees.flatMap(surveyOf),
  ...subtrees.flatMap((each) => [each.root, ...pathsIn(each)]).map((path) => `a: getACL ${path}`),
  ...clients.map((client) => `${client}: getEphemerals /`),
]

export const acrossRestarts = (restart: readonly string[]): fc.Arbitrary<readonly string[]> =>
  fc
    .tuple(writesBy(['a', 'b', 'c'], 40), writesBy(['a', 'b'], 16), writesBy(['a'], 8))
    .map(([first, second, third]) => [
      ...['a', 'b', 'c'].map((client) => `${client}: connect ${timeout}`),
      ...subtrees.flatMap(setUp).map((request) => `a: ${request}`),
      ...first,
      ...endOfSession('c'),
      ...restart,
      ...inspection(['a', 'b']),
      ...second,
      ...endOfSession('b'),
      // A second restart checks that the recovered files, with the writes appended since, can be recovered too.
      ...restarts['a log'],
      ...inspection(['a']),
      ...third,
      ...subtrees.flatMap(surveyOf),
    ])
