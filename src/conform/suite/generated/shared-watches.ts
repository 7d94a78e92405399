/** Generates programs in which three clients watch, change and leave one small tree. They use only requests of the class Essential. */
import * as fc from 'fast-check'

const one = (...texts: readonly string[]) => fc.constantFrom(...texts)
const words = (...parts: readonly fc.Arbitrary<string>[]) => fc.tuple(...parts).map((all) => all.join(''))

const leaf = one('/a/b/c', '/a/b/d', '/a/bb', '/e')
const path = fc.oneof(leaf, one('/', '/a', '/a/b'))
const data = one('', ' data=1', ' data=22')

/** No write can fail two checks, because their order is Exact (TREE-14). */
const write = fc.oneof(
  words(one('create '), leaf, data, one('', ' mode=ephemeral')),
  words(one('create '), leaf, one('', ' mode=ephemeral', '- mode=ephemeralSequential')),
  words(one('delete '), leaf, one('', '', ' version=0', ' version=1')),
  words(one('setData '), path, data, one('', '', ' version=0', ' version=1')),
)

const read = words(one('exists ', 'getData ', 'getChildren ', 'getChildren2 '), path, one(' watch'))
const several = (part: fc.Arbitrary<string>) => fc.array(part, { minLength: 2, maxLength: 3 })

/** It has one path, because the order of several lists is Exact (WATCHER-60b). */
const restore = words(
  one('setWatches2 since='),
  one('0', '-1', '-3'),
  one(' data=', ' exist=', ' child=', ' persistent=', ' recursive='),
  path,
)

function stepOf(client: string): fc.Arbitrary<readonly string[]> {
  const request = fc.oneof(
    { weight: 8, arbitrary: write },
    { weight: 8, arbitrary: read },
    { weight: 3, arbitrary: several(write).map((parts) => `multi ${parts.join('; ')}`) },
    { weight: 2, arbitrary: several(fc.oneof(write, read)).map((all) => all.join('\n  ')) },
    { weight: 2, arbitrary: words(one('addWatch '), path, one('', ' mode=persistentRecursive')) },
    { weight: 1, arbitrary: words(one('removeWatches '), path) },
  )
  return fc
    .oneof(
      { weight: 25, arbitrary: request.map((each) => [each]) },
      {
        weight: 1,
        arbitrary: several(restore).map((all) => ['disconnect', `connect session=${client}`, ...all]),
      },
      { weight: 1, arbitrary: fc.constant(['closeSession', 'connect']) },
    )
    .map((commands) => commands.map((each) => `${client}: ${each}`))
}

const clients = ['a', 'b', 'c']

export const sharedWatches: fc.Arbitrary<readonly string[]> = fc
  .array(fc.oneof(...clients.map(stepOf)), { minLength: 200, maxLength: 200 })
  .map((steps) => [
    ...clients.map((each) => `${each}: connect`),
    'a: create /a',
    'a: create /a/b',
    ...steps.flat(),
    'survey /a',
  ])
