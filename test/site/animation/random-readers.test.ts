/** Readers who play, pause, step, rewind, intervene and reload at random always see one consistent animation. */
// runner: computes, large
import { readFileSync } from 'node:fs'
import test from 'ava'
import { Random } from '../../../src/base/random/random.js'
import { captionsOf } from '../../../src/site/animation/captions.js'
import type { Story } from '../../../src/site/animation/chapters/chapter.js'
import { chapters } from '../../../src/site/animation/chapters/index.js'
import { EnsembleAnimation } from '../../../src/site/animation/ensemble/ensemble-animation.js'
import { type EnsembleState, partsOf } from '../../../src/site/animation/ensemble/ensemble-picture.js'
import { playerAt, writeAddress } from '../../../src/site/animation/player-address.js'
import { Player } from '../../../src/site/animation/player.js'
import { runs, seed } from '../../support/runs.js'
import { animated } from './animated-counterexample.js'
import { wrongCaptions } from './compare-captions.js'
import { countLeaders, findImpossibleClaims } from './impossible-claims.js'

const bugs = ['zookeeper-4785', 'acks-outlive-connection'].map((id) => ({
  id,
  tell: (): Story => animated(readFileSync(`docs/bugs/${id}.txt`, 'utf8'), id),
}))

const shownBy = (player: Player) => ({
  step: player.at,
  frame: player.frame,
  caption: player.caption,
  scene: player.scene,
  commands: offeredBy(player),
})

const offeredBy = (player: Player): readonly string[] => [
  ...player.doable().map(({ command }) => command),
  ...(player.canHold ? player.flights() : []).map(({ id, isHeld }) => `${isHeld ? 'release' : 'hold'} ${id}`),
]

/** The leaders in the model's state at the player's moment. Animations of clients have at most one. */
function countLeadersInState({ story, interventions, moment }: Player): number {
  if (!(story.maker instanceof EnsembleAnimation)) return 1
  let { maker } = story
  const ends = [...interventions.filter(({ at }) => at <= moment), { at: moment, command: null }]
  for (const [number, { at, command }] of ends.entries()) {
    while (number > 0 && (maker.next(true)?.due ?? Infinity) <= at + 1e-6) maker.next(true)!.take()
    maker = maker.upTo(at + 1e-6)
    if (command !== null) maker.do(command, at)
  }
  const { locals } = maker.state as EnsembleState
  return locals.filter((local) => partsOf(local).server?.life === 'leading').length
}

for (const [number, { id, tell }] of [...chapters, ...bugs].entries())
  test(`${id}: steps can be undone, addresses reproduce their moment, and all offered commands work`, (t) => {
    const story = tell()
    const random = new Random(seed * 100 + number)
    const player = new Player(story)
    const address = () => writeAddress({ id }, player)
    const actions = [
      function play() {
        player.play()
        for (let ticks = random.below(80); ticks > 0; ticks--) player.advance(0.093)
      },
      () => player.pause(),
      () => player.seek((random.below(1001) / 1000) * player.end),
      () => player.seek((random.below(1001) / 1000) * player.time),
      function stepThereAndBack() {
        const by = random.below(2) === 0 ? 1 : -1
        player.step(by)
        const [time, before] = [player.time, shownBy(player)]
        player.step(by)
        t.true((player.time - time) * by >= 0, address())
        if (player.time === time)
          return t.true(by > 0 ? player.at === player.frames.length - 1 : time === 0, address())
        player.step(-by)
        t.deepEqual(shownBy(player), before, address())
      },
      function intervene() {
        const offered = offeredBy(player)
        if (offered.length === 0) return
        const [command, { at, frame }] = [offered[random.below(offered.length)]!, player]
        t.notThrows(() => player.do(command), `${command} at ${address()}`)
        t.deepEqual([player.at, player.frames[at]], [at + 1, frame], address())
        const aboutDisks = wrongCaptions(player.frames, [...player.scenes]).filter((text) =>
          /^step \d+: (?!nothing is known).*\bon disk, /.test(text),
        )
        t.deepEqual(aboutDisks, [], address())
        t.deepEqual(findImpossibleClaims(player), [], address())
      },
      function reload() {
        const again = playerAt(story, new URLSearchParams(address().slice(1)))
        t.deepEqual(shownBy(again), shownBy(player), address())
        t.is(again.end, player.end, address())
      },
    ]
    for (let left = runs(300); left > 0; left--) {
      actions[random.below(actions.length)]!()
      const leaders = countLeaders(player.frame.picture)
      if (leaders > 1) t.true(leaders <= countLeadersInState(player), address())
    }
  })

for (const [id, did] of [
  ['write', '0:write 1;0.15:write 2;0.3:cut 1-2'],
  ['watch', '2.6:crash 2'],
  ['two-holders', '3.6:client 1 expire;5.4:client 2 expire;7.2:client 2 call ACQUIRE'],
] as const)
  test(`${id}: the captions after ${did} are possible`, (t) => {
    const story = chapters.find((chapter) => chapter.id === id)!.tell()
    t.deepEqual(findImpossibleClaims(playerAt(story, new URLSearchParams({ did }))), [])
  })

test('a crash gets its own caption, also if the last fault was a crash', (t) => {
  const story = chapters.find(({ id }) => id === 'better-vote')!.tell()
  const did = '0.01:crash 2;6.48:crash 5;18.53:crash 4'
  const { frames, scenes } = playerAt(story, new URLSearchParams({ did }))
  const crashed = captionsOf(frames, [...scenes]).flatMap(
    ({ text }) => /^Server (\d) crashes/.exec(text)?.[1] ?? [],
  )
  t.deepEqual(crashed, ['2', '5', '4'])
})
