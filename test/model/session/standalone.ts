/** Random scenarios for a standalone server. They start with a tick, so their waits end exactly where sessions become overdue. */
import fc from 'fast-check'

const timeOut = fc.constantFrom(4000, 6000, 8000)

/** The session is used, or only seems to be, in the last moment of its life. */
export const standalonePrograms: fc.Arbitrary<readonly (readonly string[])[]> = fc
  .tuple(
    timeOut,
    timeOut,
    fc.constantFrom(
      'a: ping',
      'a: auth ip any',
      'a: disconnect',
      'b: connect session=a passwd=wrong',
      'restart',
    ),
    fc.constantFrom(0, 2000),
  )
  .map(([first, second, use, excess]) => [
    [`a: connect timeout=${first}`, 'a: create /e mode=ephemeralSequential'],
    [`wait ${first}`],
    [use],
    ['wait 2000'],
    [`a: connect session=a timeout=${second}`],
    [`wait ${second + excess}`],
    ['a: getChildren /', 'a: closeSession', 'a: create /late'],
    ['b: connect session=a', 'b: connect', 'b: getChildren2 /'],
  ])
