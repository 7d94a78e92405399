/** Every kept counterexample plays as an animation whose captions say what its pictures show. */
// runner: computes
import { readdirSync, readFileSync } from 'node:fs'
import test from 'ava'
import { Player } from '../../../src/site/animation/player.js'
import { wrongCaptions } from './compare-captions.js'
import { tryToAnimate } from './animated-counterexample.js'
import { rotate } from '../../support/skips.js'

const folders = ['docs/bugs', 'docs/findings', 'docs/walks']
const files = folders.flatMap((folder) => readdirSync(folder).map((name) => `${folder}/${name}`))

for (const [declare, file] of rotate(
  test,
  files.filter((name) => name.endsWith('.txt')),
))
  declare(`${file} is an animation with as many steps, if its model has one`, (t) => {
    const text = readFileSync(file, 'utf8')
    const story = tryToAnimate(text, file)
    t.is(story === null, /^model (client|lease|recovery|resignation)$/m.test(text))
    if (story === null) return
    const { steps, frames, scenes, end, maker } = story
    t.is(frames.length, steps + 1)
    const { recipe } = frames.at(-1)!.picture
    if (recipe === undefined) t.deepEqual(wrongCaptions(frames, scenes), [])
    t.is(scenes.at(-1)!.from, end)
    const player = new Player({ maker, scenes })
    for (let taken = 0; taken <= steps + scenes.length; taken++) player.step(1)
    t.is(player.scene, scenes.length - 1)
    t.notRegex(player.caption.text, /null|undefined/)
  })
