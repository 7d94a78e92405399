/** What `--no-messages` costs: it reports no false violation, and misses the known bugs that need a slow server. */
// runner: computes
import test from 'ava'
import { shippedVariants } from '../../../src/check/variants/shipped-variants.js'
import { exploreReconfiguration } from './explore-reconfiguration.js'

const bounds = { servers: 1, joining: 1, leaving: 0, epochs: 1, crashes: 1, transactions: 1 }
const changesServers = ({ machines, quorums }: (typeof shippedVariants)[number]): boolean =>
  quorums === undefined && ['server', 'leader', 'follower'].some((id) => id in machines)

/** Known bugs that show without slow servers, and those that need one. */
const shown = [
  'paper-commit-ld',
  'zookeeper-2845',
  'zookeeper-3104',
  'zookeeper-4394',
  'zookeeper-4646',
  'zookeeper-4685',
  'zookeeper-4712',
  'zookeeper-4785',
]
const hidden = [
  'acks-outlive-connection',
  'paper-broadcast-set',
  'paper-redundant-proposal',
  'trunc-kept-in-memory',
  'zookeeper-3642',
  'zookeeper-3911',
]

test('every known bug that shows without slow servers shows message by message', async (t) => {
  t.timeout(300_000)
  const found: string[] = []
  const missed: string[] = []
  const variants = shippedVariants.filter(changesServers)
  for (const variant of variants) {
    const whole = await exploreReconfiguration({ ...bounds, messages: true }, variant)
    const prompt = await exploreReconfiguration({ ...bounds, messages: false }, variant)
    if (prompt.verdict === 'violated') {
      t.is(whole.verdict, 'violated', variant.id)
      found.push(variant.id)
    } else if (whole.verdict === 'violated') missed.push(variant.id)
  }
  const among = (ids: readonly string[]) => variants.filter(({ id }) => ids.includes(id)).map(({ id }) => id)
  t.deepEqual(found, among(shown))
  t.deepEqual(missed, among(hidden))
  t.true(found.length > 0 && missed.length > 0)
})
