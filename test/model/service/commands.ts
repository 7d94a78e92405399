/** Random commands of several clients for a server without other clients. */
import fc from 'fast-check'
import { request as usual } from '../../../src/conform/suite/random-requests.js'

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

/** A whole run: three clients connect, then anything happens. */
export const run: fc.Arbitrary<readonly (readonly string[])[]> = fc
  .tuple(
    fc.constantFrom<readonly string[]>([], ['set extendedTypesEnabled=true']),
    fc.array(block, { minLength: 4, maxLength: 24 }),
  )
  .map(([settings, blocks]) => [
    ...(settings.length > 0 ? [settings] : []),
    ['a: connect timeout=8000', 'b: connect timeout=12000', 'c: connect timeout=20000'],
    ...blocks,
  ])
