/** Every kept counterexample plays as an animation whose captions say what its pictures show. */
// runner: computes
import { readdirSync, readFileSync } from 'node:fs'
import test from 'ava'
import { Player } from '../../../src/site/animation/player.js'
import { wrongCaptions } from './compare-captions.js'
import { animated } from './animated-counterexample.js'
import { rotate } from '../../support/skips.js'

const folders = ['docs/bugs', 'docs/findings', 'docs/walks']
const files = folders.flatMap((folder) => readdirSync(folder).map((name) => `${folder}/${name}`))

for (const [declare, file] of rotate(
  test,
  files.filter((name) => name.endsWith('.txt')),
))
  declare(`${file} is a film with as many steps`, (t) => {
    const { steps, frames, scenes, end, maker } = animated(readFileSync(file, 'utf8'), file)
    t.is(frames.length, steps + 1)
    const { recipe, facts } = frames.at(-1)!.picture
    if (recipe === undefined && facts === undefined) t.deepEqual(wrongCaptions(frames, scenes), [])
    t.is(scenes.at(-1)!.from, end)
    const player = new Player({ maker, scenes })
    for (let taken = 0; taken <= steps + scenes.length; taken++) player.step(1)
    t.is(player.scene, scenes.length - 1)
    t.notRegex(player.caption.text, /null|undefined/)
  })
