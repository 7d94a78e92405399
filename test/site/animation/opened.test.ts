/** Counterexamples and traces play in the same view as the chapters. */
// runner: computes, large
import { readFileSync } from 'node:fs'
import test from 'ava'
import { service } from '../../../spec/service/standard-service.js'
import { Coverage } from '../../../src/compare/traces/rule-coverage.js'
import { TraceValidator } from '../../../src/compare/traces/validate-trace.js'
import { drawSchedule } from '../../../src/simulate/ensemble/draw-schedule.js'
import { runSchedule } from '../../../src/simulate/ensemble/run-schedule.js'
import type { TraceEvent } from '../../../src/server/trace/trace-event.js'
import { Highlights } from '../../../src/site/animation/opened/highlights.js'
import { Player } from '../../../src/site/animation/player.js'
import { animationOfMembers } from '../../../src/site/animation/opened/member-trace-animation.js'
import { traceStory } from '../../../src/site/animation/opened/trace-story.js'
import { encodeEvent } from '../../../src/server/trace/trace-codec.js'
import { formatHex } from '../../../src/core/tree/zxid.js'
import { showServer } from '../../../src/site/trace/describe-event.js'
import { playTrace } from '../../../src/site/trace/played-trace.js'
import { ChangingMembers, line } from '../../support/changing-members.js'
import { wrongCaptions } from './compare-captions.js'
import { countLeaders } from './impossible-claims.js'
import { animated } from './animated-counterexample.js'

test('a counterexample begins with its name and what goes wrong, and ends with the broken rule', (t) => {
  const file = 'docs/bugs/zookeeper-4685.txt'
  const { steps, frames, scenes } = animated(readFileSync(file, 'utf8'), file)
  t.is(frames.length, steps + 1)
  t.deepEqual(
    scenes.map(({ title }) => title),
    [
      'ZOOKEEPER-4685: a server gets a message that it can’t handle',
      'What happens',
      'A server gets a message that it can’t handle',
    ],
  )
})

test('a lost write ends with who has it, and what the model does next', (t) => {
  const endOf = (name: string): string => {
    const file = `docs/bugs/${name}.txt`
    return animated(readFileSync(file, 'utf8'), file).scenes.at(-1)!.text
  }
  t.regex(
    endOf('acks-outlive-connection'),
    /^The client was told that write 1 is done, and only server 1 has/,
  )
  t.regex(
    endOf('zookeeper-4643'),
    /only server 2 has it on disk\. If server 2 crashes now, and the others recover before server 2 restarts, every server ends up without/,
  )
  t.regex(endOf('zookeeper-3642'), /^Server 3 has write 2 on disk, and lacks write 1.* If it restarts now/)
})

test('an election that never ends names the server that is left out', (t) => {
  const file = 'docs/bugs/zookeeper-1805.txt'
  t.regex(
    animated(readFileSync(file, 'utf8'), file).scenes.at(-1)!.text,
    /^Server 2 leads, without server 3\./,
  )
})

for (const name of [
  'walks/uncommitted-survives',
  'bugs/zookeeper-4643',
  'bugs/acks-outlive-connection',
  'bugs/pending-members-activated',
])
  test(`${name}: each caption says what its picture shows`, (t) => {
    const file = `docs/${name}.txt`
    const { frames, scenes } = animated(readFileSync(file, 'utf8'), file)
    t.deepEqual(wrongCaptions(frames, scenes), [])
  })

test('a COMMIT says that its write is committed only if it is', (t) => {
  const file = 'docs/walks/uncommitted-survives.txt'
  const { frames, maker } = animated(readFileSync(file, 'utf8'), file)
  const commits = maker.animation.flights.filter(({ label }) => label === 'COMMIT 2')
  t.true(commits.length > 1)
  for (const { sentAt, content } of commits) {
    const { committed } = frames.findLast(({ at }) => at <= sentAt)!.picture
    t.is(/^This write is committed/.test(content!.meaning), committed.includes('2'))
  }
})

test('a film in which any server wins a tie says so at its beginning', (t) => {
  const beginningOf = (file: string) => animated(readFileSync(file, 'utf8'), file).scenes[0]!.text
  t.regex(beginningOf('docs/bugs/zookeeper-4643.txt'), /any can win here/)
  t.notRegex(beginningOf('docs/findings/acknowledged-write-lost-with-elections.txt'), /any can win here/)
})

test('servers whose members change are on the common stage, each with its own list', (t) => {
  const file = 'docs/bugs/pending-members-activated.txt'
  const { frames, scenes } = animated(readFileSync(file, 'utf8'), file)
  const { servers } = frames.at(-1)!.picture
  t.deepEqual(
    servers.map(({ members }) => members),
    ['1 2', '1 2', '3'],
  )
  t.regex(scenes.at(-1)!.text, /different lists of members: .* server 3 by \{3\}\.$/)
})

test('single steps lead to what has gone wrong, and back', (t) => {
  const file = 'docs/bugs/acks-outlive-connection.txt'
  const player = new Player(animated(readFileSync(file, 'utf8'), file))
  const seen: string[] = []
  for (let taken = 0; taken < 100; taken++) {
    seen.push(player.caption.text)
    player.step(1)
  }
  t.is(player.scene, player.scenes.length - 1)
  t.is(player.time, player.end)
  player.step(-1)
  t.is(player.scene, player.scenes.length - 2)
  t.is(player.caption.text, seen.at(-1)!)
  player.step(-1)
  t.not(player.caption.text, seen.at(-1)!)
})

test('a trace of clients ends with what no rule allows', (t) => {
  const validator = new TraceValidator(service, new Coverage())
  const events = []
  let rejection
  for (const line of readFileSync('docs/walks/wrong-version.ndjson', 'utf8').split('\n')) {
    const read = validator.read(line)
    if (read === null) continue
    events.push({ event: read.event, rules: [], tree: validator.stateOf(read.event.server).tree })
    if ((rejection = read.rejection) !== undefined) break
  }
  const { maker, scenes } = traceStory(events, rejection ?? null)
  t.is(scenes.at(-1)!.text, 'TREE-59: stat.version is 2, but must be 1.')
  t.deepEqual(
    maker.animation.frames.at(-1)!.picture.tree!.map(({ path, data }) => `${path} ${data}`),
    ['/a y'],
  )
})

test('a long trace opens at its elections and faults', async (t) => {
  const events: TraceEvent[] = []
  const size = { servers: 3, observers: 0, clients: 1, duration: 3000 }
  await runSchedule(drawSchedule(1, size, []), { tracer: (event) => void events.push(event) })
  const ofMembers = events.filter(({ subsystem }) => ['election', 'leader', 'learner'].includes(subsystem))
  const [election] = ofMembers
  const routine = ofMembers.find(({ input }) => input.type === 'HALF_TICK')!
  // Hours without an event of interest, and then an election.
  const quiet = Array.from({ length: 3000 }, () => ({ ...routine, time: election!.time - 1 }))
  const highlights = new Highlights()
  const recorded = [...quiet, ...ofMembers].map((event) => ({
    event,
    rules: [],
    tree: new Map(),
    isHighlight: highlights.isNear(event),
  }))
  const { maker, scenes } = traceStory(recorded, null)
  t.regex(scenes[0]!.text, /shows its elections and faults/)
  t.true(maker.animation.frames.some(({ text }) => text.endsWith('is elected and starts to lead.')))
})

test('a simulated ensemble elects a leader, and commits writes', async (t) => {
  const events: TraceEvent[] = []
  const size = { servers: 3, observers: 0, clients: 1, duration: 3000 }
  await runSchedule(drawSchedule(1, size, []), { tracer: (event) => void events.push(event) })
  const { maker } = traceStory(
    events.map((event) => ({ event, rules: [], tree: new Map() })),
    null,
  )
  const { servers, committed } = maker.animation.frames.at(-1)!.picture
  t.is(servers.filter(({ role, isServing }) => role === 'leading' && isServing).length, 1)
  t.true(committed.length > 0)
  t.true(maker.animation.flights.some(({ label }) => label === 'PROPOSAL 1'))
})

test('a trace shows a crashed leader as down, whether it restarts or not, and each server with its own state', async (t) => {
  const events: TraceEvent[] = []
  const schedule = drawSchedule(1, { servers: 3, observers: 0, clients: 1, duration: 4000 }, [])
  const faults = [{ at: 1500, fault: { type: 'crash', sid: 3, kind: 'kill', for: 1500 } } as const]
  await runSchedule({ ...schedule, faults }, { tracer: (event) => void events.push(event) })
  const restart = events.findLastIndex(({ seq }) => seq === 1)
  for (const trace of [events, events.slice(0, restart)]) {
    const { frames } = animationOfMembers(trace)
    t.deepEqual(
      frames.filter(({ picture }) => countLeaders(picture) > 1),
      [],
    )
    const crashes = frames.flatMap(({ text }, at) => (text.includes('crashes') ? at : []))
    t.deepEqual(
      crashes.map((at) => [at - 1, at].map((each) => frames[each]!.picture.servers[2]!.role)),
      [['leading', 'down']],
    )
  }
  const played = playTrace(events.map(encodeEvent).join('\n')).events
  const { event, state } = played.findLast((each) => each.event.server === 'server.3')!
  const logged = events.findLast(({ server, input }) => server === 'server.3' && input.type === 'LOGGED')!
  const zxid = formatHex((logged.input as { zxid?: bigint }).zxid!)
  t.deepEqual(showServer(event.server, state), {
    'server.3': { election: 'following', learner: 'broadcast', 'last zxid': zxid },
  })
})

test('RECONFIGURATION-24: a change of the servers is applied like other writes', async (t) => {
  const members = new ChangingMembers()
  members.start([1, 2, 3])
  await members.until('a leader', () => members.modes === '1 following, 2 following, 3 leading')
  const client = await members.client(1)
  await members.reconfigure(client, { joiningServers: line(2, 'observer') })
  const { frames, flights } = animationOfMembers(members.steps)
  const { committed, servers } = frames.at(-1)!.picture
  t.deepEqual(committed, ['1', '2'])
  t.true(servers[0]!.log.every(({ isApplied }) => isApplied))
  t.true(flights.some(({ label, kind }) => label === 'COMMITANDACTIVATE 2' && kind === 'commit'))
})
