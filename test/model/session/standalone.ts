/** Random scenarios for a standalone server. They start with a tick, so their waits end exactly where sessions become overdue. */
import * as fc from 'fast-check'

type Scenario = readonly (readonly string[])[]

const timeOut = fc.constantFrom(4000, 6000, 8000)

/** Some of these touch the session (SESSION-25), and the others only seem to. */
const lastMoments = [
  ...['ping', 'getData /missing', 'create /', 'setWatches', 'auth ip any', 'disconnect'].map(
    (text) => `a: ${text}`,
  ),
  'b: connect session=a passwd=wrong',
  // A restart takes a millisecond, which shifts all later waits, so it comes last.
  'restart',
]

/** Something happens in the last moment of a session's life. Then its client returns, and idles until or beyond the timeout. */
const almostExpire = (event: string): fc.Arbitrary<Scenario> =>
  fc
    .tuple(timeOut, timeOut, fc.constantFrom(0, 2000))
    .map(([first, second, excess]) => [
      [`a: connect timeout=${first}`, 'a: create /e mode=ephemeralSequential'],
      [`wait ${first}`],
      [event],
      ['wait 2000'],
      [`a: connect session=a timeout=${second}`],
      [`wait ${second + excess}`],
      ['a: getChildren /', 'a: closeSession', 'a: create /late'],
      ['b: connect session=a', 'b: connect', 'b: getChildren2 /'],
      ['b: closeSession'],
    ])

export const standalonePrograms: fc.Arbitrary<Scenario> = fc
  .tuple(...lastMoments.map(almostExpire))
  .map((parts) => parts.flat())
