/** The titles that cases had in earlier releases. Waivers, baselines, `--only` and `--except` still accept them. */
import { titleOf } from './result.js'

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

/** A case's title, and then its earlier ones. */
export function titlesOf(name: string): readonly string[] {
  const title = titleOf(name)
  return [title, ...(earlierTitles.get(title) ?? [])]
}

/** Whether a case's name contains a text, or did under an earlier title. */
export function nameIncludes(name: string, text: string): boolean {
  const [title, ...earlier] = titlesOf(name)
  if (title === 'a combination') return name.includes(text) || namesReplaced(text)
  const rules = name.slice(0, -title!.length)
  return name.includes(text) || earlier.some((each) => (rules + each).includes(text))
}

/** Whether one of the texts of `--only` selects a case; without any, all are selected. */
export const isSelected = (name: string, only: readonly string[]): boolean =>
  only.length === 0 ||
  only.some(
    (text) => nameIncludes(name, text) && (titleOf(name) !== 'a combination' || selectsCombinations(text)),
  )

/** Their names have nearly every operation, so a text that was meant for a written case must not select them. */
export const selectsCombinations = (text: string): boolean =>
  /^combination|=/.test(text) || namesReplaced(text)

const namesReplaced = (text: string): boolean =>
  /program \d+$/.test(text) && replacedByCombinations.some((title) => title.endsWith(titleOf(text)))
