/** The choices of `lose-a-write.tsx`: bugs of Apache's releases that lose a write with three servers, one crash and two leaders. */
import { type Setup, usualSetup } from '../../explorer/setup.js'

interface OldBug {
  /** The variant's id; null for the protocol without a bug. */
  readonly variant: string | null
  readonly title: string
  readonly about: string
}

export const oldBugs: readonly OldBug[] = [
  {
    variant: null,
    title: 'No bug',
    about: 'ZooKeeper as its rules describe it',
  },
  {
    variant: 'zookeeper-3911',
    title: '“I have it”, said too early',
    about: 'A server confirms writes that its disk doesn’t have yet. Releases up to 3.6.2.',
  },
  {
    variant: 'zookeeper-4785',
    title: 'Still too early',
    about: 'The same after two fixes. Releases up to 3.8.4 and 3.9.1.',
  },
  {
    variant: 'acks-outlive-connection',
    title: 'A confirmation from a disk that has forgotten',
    about:
      'The leader counts a server that has restarted since, and must remove the write. Still there in 3.9.6.',
  },
]

/** Small enough to be searched completely in a page, and large enough for each of the bugs. */
const size = { epochs: 2, transactions: 1, crashes: 1, history: 1 }

export function setupWith(variant: string | null): Setup {
  const { model, bounds } = usualSetup('ensemble')
  return { model, bounds: { ...bounds, ...size }, ...(variant !== null && { variant }) }
}
