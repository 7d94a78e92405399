/** Scenarios of the spec as animations: each step is shown, and each comment begins a scene. */
// runner: computes, large
import { readdirSync, readFileSync } from 'node:fs'
import test from 'ava'
import { tellScenario } from '../../../src/check/scenario/told-scenario.js'
import { scenarioStory } from '../../../src/site/animation/opened/scenario-story.js'
import { roleText } from '../../../src/site/animation/role-text.js'
import { wrongCaptions } from './compare-captions.js'

const read = (subsystem: string, name: string) => readFileSync(`spec/${subsystem}/scenarios/${name}`, 'utf8')

test("a client's scenario: its requests and the recorded answers are messages", (t) => {
  const { processes, blocks } = tellScenario(read('watcher', 'deletion-told-once.txt'), 'deletion')
  t.deepEqual(processes, ['client a', 'server'])
  const told = blocks[3]!.steps.map(({ text, messages }) => [text, messages[0]?.from, messages[0]?.to])
  t.deepEqual(told, [
    ['a: delete /a', 0, 1],
    ['server to a: watch NodeDeleted /a', 1, 0],
    ['server to a: watch NodeChildrenChanged /', 1, 0],
    ['server to a: delete: ok zxid=3', 1, 0],
  ])
})

test('every scenario of clients and of elections is a film', (t) => {
  for (const subsystem of ['tree', 'acl', 'session', 'watcher', 'service', 'election'])
    for (const name of readdirSync(`spec/${subsystem}/scenarios`)) {
      const text = read(subsystem, name)
      const { maker, scenes } = scenarioStory(text, `scenario.${subsystem}.${name}`)
      t.true(maker.animation.frames.length > 3, name)
      t.true(scenes[0]!.text !== '', name)
      const { servers } = maker.animation.frames.at(-1)!.picture
      if (servers.length === 1 && subsystem !== 'election') t.is(roleText(servers[0]!), 'serves', name)
    }
})

test("an ensemble's scenario is played on the spec, and ends as it says", (t) => {
  const text = read('ensemble', 'first-election-and-write.txt')
  const { maker, scenes } = scenarioStory(text, 'scenario.ensemble.first-election-and-write.txt')
  t.is(scenes[0]!.title, 'First election and write')
  t.regex(scenes[0]!.text, /^BROADCAST-20 to BROADCAST-30.*from empty servers to the first write/)
  t.true(scenes.every(({ from }, at) => at === 0 || from > scenes[at - 1]!.from))
  const { picture } = maker.animation.frames.at(-1)!
  t.is(picture.committed.length, 1)
  t.true(picture.servers.every(({ log }) => log.length === 1))
})

test('the caption of a commit counts no observer', (t) => {
  const { maker } = scenarioStory(read('ensemble', 'observer.txt'), 'scenario.ensemble.observer.txt')
  t.regex(maker.animation.frames.map(({ text }) => text).join('\n'), /from 2 of 3 servers, and commits it/)
})

test("an election's scenario is played on the spec: an observer asks, and never votes", (t) => {
  const { maker } = scenarioStory(read('election', 'observer.txt'), 'scenario.election.observer.txt')
  const { frames, flights } = maker.animation
  t.regex(frames[1]!.text, /^Server 4 starts. It is an observer: it has no vote/)
  t.is(frames[1]!.picture.servers[3]!.vote, null)
  t.like(flights[0], { from: 'server 3', to: 'server 0', label: 'who leads?' })
  t.deepEqual(
    frames.at(-1)!.picture.servers.map(({ role }) => role),
    ['following', 'leading', 'following', 'observing'],
  )
})

test("each caption of an election's scenario says what its picture shows", (t) => {
  for (const name of readdirSync('spec/election/scenarios')) {
    // There a server settles on votes that others have changed since.
    if (name === 'waiting.txt') continue
    const { maker, scenes } = scenarioStory(read('election', name), name)
    t.deepEqual(wrongCaptions(maker.animation.frames, scenes), [], name)
  }
})

const reconfigAnimation = (name: string) => scenarioStory(read('reconfiguration', name), name).maker.animation

test('the film of a reconfig begins with a running ensemble, and shows who votes', (t) => {
  const { maker, scenes } = scenarioStory(read('reconfiguration', 'replaced-server.txt'), 'replaced')
  const { frames } = maker.animation
  const roles = (at: number) => frames.at(at)!.picture.servers.map(roleText)
  t.deepEqual(roles(0), ['follows 3', 'follows 3', 'leads epoch 1', 'follows 3, no vote'])
  t.deepEqual(roles(-1), ['follows 3, no vote', 'follows 3', 'leads epoch 1', 'follows 3'])
  t.deepEqual(wrongCaptions(frames, scenes), [])
})

test('a film calls a reconfig by its name, and counts both lists at its commit', (t) => {
  const animation = reconfigAnimation('replaced-server.txt')
  t.notRegex(JSON.stringify(animation), /write 1|the write/)
  t.is(
    animation.frames.find(({ picture }) => picture.committed.length > 0)!.text,
    'The leader commits reconfig 1. It has acknowledgements from 2 of the old voters {1 2 3}, and from 2 of the new voters {2 3 4}.',
  )
})

test('the caption of a commit counts no former member', (t) => {
  const { frames } = reconfigAnimation('leader-leaves.txt')
  t.regex(frames.map(({ text }) => text).join('\n'), /of write 2 from 2 of 2 servers/)
})
