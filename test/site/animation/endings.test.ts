/** The captions of the known bugs say what is on the disks, and their endings predict what happens when a reader tries them. */
// runner: computes, large
import { readdirSync, readFileSync } from 'node:fs'
import test from 'ava'
import { variant as ackEarly } from '../../../docs/examples/ack-early.js'
import { exploreAlone } from '../../../src/check/engine/explore-alone.js'
import { findModel } from '../../../src/check/models/built-in-models.js'
import { shippedVariants } from '../../../src/check/variants/shipped-variants.js'
import type { Story } from '../../../src/site/animation/chapters/chapter.js'
import { servingEnsemble } from '../../../src/site/animation/chapters/ensembles.js'
import type { EnsembleAnimation } from '../../../src/site/animation/ensemble/ensemble-animation.js'
import { lostWrites } from '../../../src/site/animation/lost-writes.js'
import { counterexampleStory } from '../../../src/site/animation/opened/counterexample-story.js'
import { tellEnding } from '../../../src/site/animation/opened/tell-ending.js'
import { Player } from '../../../src/site/animation/player.js'
import { tryToAnimate } from './animated-counterexample.js'
import { wrongCaptions } from './compare-captions.js'

/** Does what an ending says, and lets the animation play for some seconds after each command. */
function lostByFollowing(story: Story, ending: string, seconds: number): readonly string[] {
  const player = new Player(story)
  player.seek(player.end)
  const give = (command: string): void => {
    player.do(command)
    player.seek(player.time + seconds)
  }
  const [, crashes = '', rest = ''] = /If (.*, and )?(.*), every server ends up without/.exec(ending)!
  for (const sid of crashes.match(/\d/g) ?? []) give(`crash ${sid}`)
  const late = (rest.match(/\d/g) ?? []).map((sid) => `start ${sid}`)
  const repairs = () =>
    player
      .doable()
      .map(({ command }) => command)
      .filter((each) => /^(start|heal|hear)/.test(each))
  for (const command of repairs()) if (!late.includes(command)) give(command)
  player.seek(player.end)
  for (const command of repairs()) give(command)
  player.seek(player.end)
  return lostWrites(player.frame.picture)
}

/** The captions that are false, and the paces at which the ending is. */
function falsehoods(story: Story): readonly string[] {
  const { frames } = story.maker.animation
  const { text } = story.scenes.at(-1)!
  const paces = text.endsWith('every server ends up without the write.') ? [0, 0.5, 2, 10] : []
  return [
    ...wrongCaptions(frames, story.scenes),
    ...paces
      .filter((seconds) => lostByFollowing(story, text, seconds).length === 0)
      .map((seconds) => `with pauses of ${seconds} s: ${text}`),
  ]
}

test('every known bug of an ensemble has true captions and a true ending', (t) => {
  for (const name of readdirSync('docs/bugs').filter((each) => each.endsWith('.txt'))) {
    const story = tryToAnimate(readFileSync(`docs/bugs/${name}`, 'utf8'), name)
    if (story !== null && story.frames.at(-1)!.picture.recipe === undefined)
      t.deepEqual(falsehoods(story), [], name)
  }
})

for (const id of ['zookeeper-3911', 'zookeeper-4785', 'acks-outlive-connection'])
  test(`“Can you lose a write?” with ${id}: the ending says how to lose it, and that works`, async (t) => {
    const model = findModel('ensemble')!
    const usual = Object.fromEntries(
      Object.entries(model.bounds).map(([name, bound]) => [name, bound.default]),
    )
    const bounds = { ...usual, epochs: 2, transactions: 1, crashes: 1, history: 1 }
    const variant = shippedVariants.find((each) => each.id === id)
    const options = { request: { model: 'ensemble', bounds }, maxStates: 1e6, now: Date.now, onProgress() {} }
    const story = counterexampleStory(
      (await exploreAlone(model.make(bounds, variant), options)).found!,
      variant,
    )!
    t.regex(story.scenes.at(-1)!.text, /every server ends up without the write/)
    t.deepEqual(falsehoods(story), [])
  })

test('a write that a follower has in memory survives the crash of the only disk, so the ending names both crashes', (t) => {
  const story = servingEnsemble(3, false, ackEarly).scene('', '', 'crash 1')
  const animation = story.maker as EnsembleAnimation
  animation.do('write 3')
  const deliver = (from: number, to: number) => animation.take({ kind: 'deliver', lane: 0, from, to })
  animation.take({ kind: 'local', process: 2, event: { type: 'LOG' } })
  deliver(2, 1)
  t.regex(animation.animation.frames.at(-1)!.text, /and acknowledges it, but its disk lacks it/)
  deliver(1, 2)
  const ending = tellEnding('BROADCAST-77', animation)!
  t.regex(
    ending,
    /only server 3 has it on disk\. If server 2 crashes now, then server 3, and the others recover before server 3 restarts/,
  )
  t.deepEqual(lostByFollowing(story, ending, 2), ['1'])
  t.deepEqual(
    lostByFollowing(story, ending.replace('server 2 crashes now, then server 3', 'server 3 crashes now'), 2),
    [],
  )
})

test('servers that agree are not said to serve different data', (t) => {
  t.is(tellEnding('BROADCAST-74', servingEnsemble(3, true).maker), null)
})
