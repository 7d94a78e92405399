/** A player tells a story scene by scene, until a person takes over. */
// runner: computes, large
import test from 'ava'
import { chapters } from '../../../src/site/animation/chapters/index.js'
import type { Flight } from '../../../src/site/animation/picture.js'
import { Player } from '../../../src/site/animation/player.js'

const playerOf = (id: string) => new Player(chapters.find((each) => each.id === id)!.tell())
const run = (player: Player, seconds: number) => {
  for (let gone = 0; gone < seconds; gone += 0.1) player.advance(0.1)
}

test('a scene stops at its end, and the next one begins when it is asked for', (t) => {
  const player = playerOf('write')
  player.play()
  run(player, 100)
  t.false(player.isPlaying)
  t.is(player.time, player.scenes[1]!.from)
  t.is(player.scene, 0)
  t.true(player.isAtEnd)
  player.play()
  run(player, 100)
  t.is(player.time, player.end)
})

test('steps go from caption to caption, and a moment has its messages', (t) => {
  const player = playerOf('write')
  player.step(1)
  t.regex(player.caption.text, /^A client asks server 1/)
  t.is(player.steps.length, 2)
  t.deepEqual(
    player.flights().map(({ label }) => label),
    ['PROPOSAL 1', 'PROPOSAL 1'],
  )
  player.step(-1)
  t.is(player.at, 0)
  player.step(-1)
  t.is(player.at, 0)
})

test('an election’s result is shown when there is a leader, and not before', (t) => {
  const player = playerOf('no-answer')
  player.toScene(1)
  const told = new Set<string>()
  for (let gone = 0; gone < 60; gone += 0.1) {
    player.advance(0.1)
    const { text } = player.caption
    const [, leader] = /elect server (\d)/.exec(text) ?? []
    if (leader !== undefined) t.true(player.frame.picture.servers[Number(leader) - 1]!.isServing)
    told.add(text)
  }
  t.deepEqual(
    [...told].filter((text) => text !== ''),
    [
      'The servers elect a leader. Clients can’t write until it has a quorum.',
      'Servers 1 and 2 elect server 2. Epoch 2 begins, and clients can write. This commits write 2.',
    ],
  )
})

test('a vote that has long been stuck at a link is not explained beside the film', (t) => {
  const player = playerOf('leader-fails')
  player.seek(player.scenes[2]!.from)
  const labels = (flights: readonly Flight[]) => flights.map(({ label }) => label)
  t.true(labels(player.flights()).includes('vote 5'))
  t.false(labels(player.messages).includes('vote 5'))
  t.true(labels(player.messages).includes('vote 3'))
})

test('a user’s commands continue the film, and others can repeat them', (t) => {
  const player = playerOf('write')
  player.seek(3)
  player.do('crash 3')
  t.true(player.isOwn)
  run(player, 60)
  t.regex(player.frame.picture.servers.map(({ role }) => role).join(), /leading.*,down$/)
  const again = playerOf('write')
  again.repeat(player.interventions, player.time)
  t.deepEqual(again.frame, player.frame)
  t.deepEqual(again.flights(), player.flights())
  t.throws(() => again.do('start 1'), { message: /"start 1" is not possible here/ })
})

test('clients can be led another way, too', (t) => {
  const player = playerOf('session')
  player.seek(player.scenes[1]!.from)
  t.true(player.doable().some(({ command }) => command === 'A disconnect'))
  player.do('A delete /lock')
  run(player, 12)
  t.deepEqual(player.frame.picture.tree, [])
})

test('a client of a server that crashes continues its session on another one, once a quorum runs', (t) => {
  const player = playerOf('session')
  player.seek(6)
  player.do('crash 1')
  run(player, 30)
  t.is(player.frame.picture.clients[0]!.server, 1)
  player.do('crash 3')
  run(player, 30)
  t.is(player.frame.picture.clients[0]!.server, null)
  t.false(player.doable().some(({ command }) => command.startsWith('A connect')))
  player.do('start 3')
  run(player, 60)
  const { servers, clients, tree } = player.frame.picture
  t.deepEqual(
    servers.map(({ role }) => role),
    ['down', 'following', 'leading'],
  )
  t.is(clients[0]!.server, 1)
  t.is(tree![0]!.path, '/lock')
})

test('a message that is held back waits, and what needs it too', (t) => {
  const player = playerOf('write')
  player.seek(1)
  const [request] = player.flights()
  player.do(`hold ${request!.id}`)
  run(player, 10)
  t.deepEqual(player.frame.picture.committed, [])
  t.true(player.flights()[0]!.isHeld)
  const again = playerOf('write')
  again.repeat(player.interventions, player.time)
  t.deepEqual(again.flights(), player.flights())
  player.do(`release ${request!.id}`)
  run(player, 30)
  t.deepEqual(player.frame.picture.committed, ['1'])
})

test('a rewind releases a held message, and forgets the command', (t) => {
  const player = playerOf('write')
  player.seek(2.4)
  player.do(`hold ${player.flights().find(({ label }) => label.startsWith('PROPOSAL'))!.id}`)
  player.seek(1)
  player.do('write 3')
  t.deepEqual(
    player.interventions.map(({ command }) => command),
    ['write 3'],
  )
  t.deepEqual(player.frames.at(-1)!.picture.committed.toSorted(), ['1', '2'])
})

test('after a crash, each step shows the next sentence, and going back shows the same ones', (t) => {
  const player = playerOf('write')
  player.seek(6.06)
  player.do('crash 3')
  const captions = [player.caption]
  for (const by of [1, 1, 1, -1, -1]) {
    player.step(by)
    captions.push(player.caption)
  }
  t.regex(captions[0]!.text, /^Server 3 crashes/)
  t.deepEqual(
    captions.slice(1, 4).map(({ from }) => from),
    captions.slice(0, 3).map(({ to }) => to + 1),
  )
  t.deepEqual(captions.slice(4), [captions[2], captions[1]])
})
