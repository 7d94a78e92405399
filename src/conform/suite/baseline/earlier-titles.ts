/** The titles that cases had in earlier releases. Stored baselines and waivers are translated when they are loaded. */
const replacedByCombinations = [1, 3, 5, 7, 9, 11].map(
  (nth) => `pending writes see each other, program ${nth}`,
)

/** By the current title. Each part of a case that was split has its title. */
const earlierTitles = new Map(
  Object.entries({
    'a combination': replacedByCombinations,
    "a missing time to live is reported before an earlier part's error, except in 3.8": [
      'an earlier part that fails is reported before a missing time to live',
    ],
    'a null path of checkWatches is answered -5 or -121': ['a null path of checkWatches is answered -5'],
    'a persistent watch stays after a standard one on its path has fired': [
      'addWatch turns a standard watch into a persistent one',
    ],
    'a refused request keeps a session without pings': [
      'deleteContainer keeps a session without pings',
      'setWatches2, reconfig and deleteContainer keep a session without pings',
    ],
    'addWatch in the other mode keeps the first watch, except in 3.8': [
      'addWatch in the other mode replaces the first watch',
    ],
    'an invalid administrative request takes no zxid': ['a truncated reconfig takes no zxid'],
    'an invalid write takes at most one zxid': [
      'an invalid write takes no zxid',
      'a multi with a null path takes no zxid',
    ],
    "clients can't send the service's own operation": ["clients can't send deleteContainer"],
    'create2 in a multi returns the Stat, except in 3.8': ['create2 in a multi returns no Stat'],
    'createContainer with other flags creates a container, except in 3.8': [
      'createContainer with other flags creates the kind that they name',
    ],
    'exists needs READ, except in early releases': ['exists needs no permission'],
    'invalid arguments of a creation are refused': [
      'createTTL without a time to live, and with the flags of a persistent znode',
    ],
    'setWatches2 and reconfig keep a session without pings': [
      'setWatches2, reconfig and deleteContainer keep a session without pings',
    ],
    'the connection continues after an invalid write': [
      'an undecodable multi fails, and the connection continues',
    ],
    'the reply to an operation for tests is only a header': [
      'the reply to a check outside a multi is only a header',
    ],
    "the service's own operation is refused, whatever its record": [
      "the service's own operation is a bad argument, whatever its record",
      'deleteContainer is a bad argument, whatever its record',
    ],
    'the type any removes a persistent watch': ['the type any removes both halves of a persistent watch'],
    'the type for children leaves a persistent watch, and in 3.8 half of it': [
      'the other half of a persistent watch stays',
    ],
  }),
)

/** Two pairs of cases shared a title. One of each pair has kept it, so the rules tell them apart. */
const renamed = new Map([
  ['TREE-56: a missing znode is reported before a wrong version', 'for setData, '],
  ['SESSION-47: a client that has seen more than the server gets no reply', 'in raw bytes, '],
])

/** Today's form of a case's name, or of a waiver's rule and title. */
export const findCurrentName = (name: string): string => name.replace(': ', `: ${renamed.get(name) ?? ''}`)

/** The titles that a case with this title has today. There are several if it was split. */
export function findCurrentTitles(title: string): readonly string[] {
  const found = [...earlierTitles].flatMap(([current, earlier]) => (earlier.includes(title) ? current : []))
  return found.length === 0 ? [title] : found
}
