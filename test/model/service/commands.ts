/** Random commands of several clients for a server without other clients. */
import * as fc from 'fast-check'
import { request as usual } from '../../../src/conform/suite/random-programs.js'

/** Commands for a server without other clients. */
const own = fc.oneof(
  fc
    .tuple(
      fc.constantFrom('getData', 'exists', 'getChildren2', 'getACL', 'delete', 'setData', 'create'),
      fc.constantFrom('/', '/zookeeper', '/zookeeper/quota'),
    )
    .map((words) => words.join(' ')),
  fc.constantFrom(
    'check / version=0',
    'check /a version=-1',
    'check /a/x version=1',
    'sasl token',
    'reconfig server.1',
  ),
)

/** A request, as text. */
export const request = fc.oneof({ weight: 25, arbitrary: usual }, { weight: 1, arbitrary: own })

const name = fc.constantFrom('a', 'b', 'c')

/** Commands that are sent without waiting between them; those that end a connection are on their own. */
export const block: fc.Arbitrary<readonly string[]> = fc.oneof(
  {
    weight: 30,
    arbitrary: fc.array(
      fc.tuple(name, request).map(([who, what]) => `${who}: ${what}`),
      { minLength: 1, maxLength: 5 },
    ),
  },
  {
    weight: 10,
    arbitrary: fc
      .tuple(name, fc.array(request, { minLength: 2, maxLength: 8 }))
      .map(([who, list]) => list.map((what) => `${who}: ${what}`)),
  },
  { weight: 2, arbitrary: name.map((who) => [`${who}: closeSession`]) },
  { weight: 1, arbitrary: name.map((who) => [`${who}: auth kerberos ticket`]) },
  { weight: 2, arbitrary: name.map((who) => [`${who}: disconnect`]) },
  {
    weight: 6,
    arbitrary: fc
      .tuple(
        name,
        name,
        fc.constantFrom('', '', '', '', ' passwd=wrong', ' seen=9999'),
        fc.constantFrom(4000, 8000, 14_000),
      )
      .map(([who, whose, oddity, timeout]) => [
        `${who}: connect session=${whose} timeout=${timeout}${oddity}`,
      ]),
  },
  { weight: 4, arbitrary: name.map((who) => [`${who}: connect timeout=6000`]) },
  { weight: 3, arbitrary: fc.constantFrom(['wait 2000'], ['wait 6000'], ['wait 20000']) },
  { weight: 1, arbitrary: fc.constant(['reap']) },
  { weight: 1, arbitrary: fc.constant(['restart']) },
)

/** Independent commands seldom set a watch and then change its znode twice, so this block does. */
const watchThenWriteTwice: fc.Arbitrary<readonly string[]> = fc
  .tuple(
    name,
    name,
    fc.constantFrom('/a', '/b'),
    fc.constantFrom('exists PATH watch', 'getData PATH watch', 'getChildren PATH watch', 'addWatch PATH'),
  )
  .map(([watcher, writer, path, watch]) => [
    `${writer}: create ${path}`,
    `${watcher}: ${watch.replace('PATH', path)}`,
    ...[1, 2].flatMap(() => [
      `${writer}: setData ${path}`,
      `${writer}: create ${path}/s mode=persistentSequential`,
    ]),
  ])

const connectAll = ['a: connect timeout=8000', 'b: connect timeout=12000', 'c: connect timeout=20000']

/** Runs that take each transition once, so that the coverage doesn't depend on the seed. */
export const tours: readonly (readonly (readonly string[])[])[] = [
  [
    connectAll,
    ['a: create /a', 'b: getData /a watch', 'a: setData /a', 'a: setData /a', 'b: addWatch /a'],
    [
      'a: ping',
      'a: whoAmI',
      'a: sync /',
      'a: auth digest ann:secret',
      'a: reconfig server.1',
      'a: malformed 4',
    ],
    ['a: createContainer /q', 'a: create /q/x', 'a: delete /q/x'],
    ['reap'],
    ['a: sasl token'],
    ['a: malformed 999'],
    ['b: disconnect'],
    ['b: connect session=b seen=9999', 'b: connect session=b passwd=wrong', 'b: connect session=b'],
    ['b: closeSession'],
    ['wait 22000'],
  ],
  [['set enforce.auth.schemes=digest'], ['a: connect'], ['a: ping']],
  [['set reconfigEnabled=true'], ['a: connect'], ['a: reconfig server.1']],
]

/** A whole run: three clients connect and one sets a watch, then anything happens. */
export const run: fc.Arbitrary<readonly (readonly string[])[]> = fc
  .tuple(
    fc.constantFrom<readonly string[]>([], ['set extendedTypesEnabled=true']),
    watchThenWriteTwice,
    fc.array(fc.oneof({ weight: 12, arbitrary: block }, { weight: 1, arbitrary: watchThenWriteTwice }), {
      minLength: 4,
      maxLength: 24,
    }),
  )
  .map(([settings, aimed, blocks]) => [
    ...(settings.length > 0 ? [settings] : []),
    connectAll,
    aimed,
    ...blocks,
  ])
