/** Cases with the sizes of real applications. They find servers that cut a list, or do only the first part of a long job. */
import { maxPendingRequests } from '../target/pace.js'

const numbers = (count: number): readonly number[] => Array.from({ length: count }, (_, at) => at + 1)

/** The number of requests in each step. */
const splitIntoSteps = (count: number): readonly number[] =>
  numbers(Math.ceil(count / maxPendingRequests)).map((_, at) =>
    Math.min(maxPendingRequests, count - at * maxPendingRequests),
  )

/** The steps that send a request for `count` names, which replace `NAME`. */
const repeat = (count: number, line: string): readonly string[] =>
  splitIntoSteps(count).map((size, at) => line.replace('NAME', `${at + 1}-{1..${size}}`))

/** The paths that {@link repeat} names, as a list of `setWatches`. */
const listPaths = (count: number, prefix: string): string =>
  splitIntoSteps(count)
    .flatMap((size, at) => numbers(size).map((nth) => `${prefix}${at + 1}-${nth}`))
    .join()

const pathOfDepth = (depth: number): string => '/a-folder-of-an-application'.repeat(depth)

/**
 * The lines of each case, by its heading. No list takes more than an eighth of the default `jute.maxbuffer`.
 * @param fit reduces a count for a lower limit. A list that is only in a reply needs none (WIRE-16a)
 */
export const listSizeCases = (
  fit = (count: number) => count,
): Readonly<Record<string, readonly string[]>> => ({
  'TREE-74, TREE-42: a znode lists 5,000 sequential children': [
    ...repeat(5000, 'a: create /iNAME- mode=persistentSequential'),
    'a: getChildren /',
    'a: getChildren2 /',
  ],
  'TREE-85, SERVICE-57: a closed session loses 2,500 ephemerals, and each fires its watch': [
    ...repeat(fit(2500), 'a: create /NAME mode=ephemeral'),
    ...repeat(fit(2500), 'b: exists /NAME watch'),
    'a: closeSession',
    'b: getChildren2 /',
  ],
  'TREE-85, SERVICE-56: an expired session loses 2,500 ephemerals': [
    ...repeat(fit(2500), 'a: create /NAME mode=ephemeral'),
    'a: connect session=a timeout=1',
    'expire a',
    'b: getChildren2 /',
  ],
  'WATCHER-60, SERVICE-43: setWatches restores 2,500 watches of each kind, or reports what they missed': [
    `b: setWatches exist=${listPaths(fit(2500), '/')}`,
    ...repeat(fit(2500), 'a: create /NAME'),
    `b: setWatches data=${listPaths(fit(2500), '/')}`,
    `c: setWatches child=${listPaths(fit(2500), '/')}`,
    ...repeat(fit(2500), 'a: delete /NAME'),
    `b: setWatches data=${listPaths(fit(2500), '/')}`,
  ],
  'TREE-80: a multi has 500 parts': [
    `a: multi ${numbers(fit(500))
      .map((nth) => `create /${nth}`)
      .join('; ')}`,
    'a: getChildren2 /',
  ],
  'TREE-59, TREE-73: a znode has 1,000 versions, and data of nearly the longest frame': [
    'a: create /x',
    ...repeat(1000, 'a: setData /x data=NAME'),
    'a: setData /x version=1000 frame=max-1000',
    'b: getData /x',
  ],
  'TREE-41, WATCHER-34: a path has 40 names and 1,000 characters': [
    'b: addWatch / mode=persistentRecursive',
    ...numbers(fit(40)).map((depth) => `a: create ${pathOfDepth(depth)}`),
    `a: create /${'long-name-'.repeat(fit(30))}`,
    'a: getChildren /',
  ],
})
