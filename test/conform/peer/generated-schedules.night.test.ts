/** Tests the generator of schedules, without a server. */
// runner: computes
import test from 'ava'
import { ScheduleGenerator } from '../../../src/conform/peer/schedules/generate-schedule.js'
import { type ScheduledEnsemble, replaySchedule } from '../../../src/conform/peer/schedules/schedule.js'
import type { ScheduleTurn } from '../../../src/conform/peer/schedules/turn.js'

/** Forbidden packets that the server under test gets. */
function refusedIn({ turns }: ScheduledEnsemble): readonly string[] {
  return turns
    .filter(({ isRefused }) => isRefused)
    .map(({ event, before, rules }) => {
      const isNothing =
        event.type === 'COMMIT' && before.life === 'following' && before.peer.pending.length === 0
      return `${event.type} ${rules.join()}${isNothing ? ' with nothing pending' : ''}`
    })
}

/** Known mistakes that the server under test would show. */
function shownIn(ensemble: ScheduledEnsemble): readonly string[] {
  const { turns, isRead, taken } = ensemble
  const deeds = turns.flatMap(({ divergences: instead }: ScheduleTurn) =>
    instead.map(({ mistake }) => mistake),
  )
  return [...deeds, ...(isRead ? ensemble.mistakesShownBy('read', taken.length) : [])].map(({ id }) => id)
}

const mistakes = [
  'acks-outlive-connection',
  'trunc-kept-in-memory',
  'zookeeper-1549',
  'zookeeper-3642',
  'zookeeper-4394',
]
const packets = [
  'ACK BROADCAST-38',
  'PROPOSAL BROADCAST-43',
  'COMMIT BROADCAST-55 with nothing pending',
  'NEWLEADER BROADCAST-47',
  'UPTODATE BROADCAST-47',
]

test('some seeds expose every known mistake and contain every forbidden packet', async (t) => {
  t.timeout(900_000)
  const missing = new Set([...mistakes, ...packets])
  // What one seed misses in 25 schedules, another one has.
  for (let seed = 1; seed <= 10 && missing.size > 0; seed++) {
    const schedules = new ScheduleGenerator(seed)
    for (let made = 0; made < 25 && missing.size > 0; made++) {
      const ensemble = replaySchedule(await schedules.next())
      for (const found of [...shownIn(ensemble), ...refusedIn(ensemble)]) missing.delete(found)
    }
  }
  t.deepEqual([...missing], [])
})
