/** Every caption of every chapter is true of the picture at its end, every single step of its own, and each can be read. */
// runner: computes, large
import test from 'ava'
import { chapters as all } from '../../../src/site/animation/chapters/index.js'
import type { Story } from '../../../src/site/animation/chapters/chapter.js'
import { Player } from '../../../src/site/animation/player.js'
import { roleText } from '../../../src/site/animation/role-text.js'
import { wrongCaptions } from './compare-captions.js'
import type { Scenery } from './scenery.js'
import { scenesSayings } from './scenes-sayings.js'

/** Each chapter is played once for all tests, which only read it. */
const chapters = all.map(({ id, title, tell }) => {
  let story: Story | undefined
  return { id, title, tell: () => (story ??= tell()) }
})

for (const { title, tell } of chapters)
  test(`${title}: each caption says what its picture shows`, (t) => {
    const { maker, scenes } = tell()
    t.deepEqual(wrongCaptions(maker.animation.frames, scenes), [])
  })

for (const { title, tell } of chapters)
  test(`${title}: a server that has a follower doesn't say that it hears nothing`, (t) => {
    for (const { at, picture } of tell().maker.animation.frames)
      for (const [place, server] of picture.servers.entries())
        if (picture.servers.some(({ leader }) => leader === place))
          t.not(roleText(server), 'hears nothing', `${at} s`)
    t.pass()
  })

/** A sentence about this picture. What will happen, questions and general rules need none. */
const isOfPicture = (sentence: string): boolean =>
  /\b(?:servers?|write|client) [\dAB]\b|has no answer\b/i.test(sentence) && !/\bwill\b|\?$/.test(sentence)

for (const { id, title, tell } of chapters)
  test(`${title}: a scene's text is true from start to end, and its outcome at the end`, (t) => {
    const { maker, scenes } = tell()
    const { frames } = maker.animation
    const check = (text: string, until: number): void => {
      const { picture } = frames.findLast(({ at }) => at <= until + 1e-6)!
      const scenery: Scenery = {
        picture,
        before: picture,
        voters: picture.servers,
        server: (name) => picture.servers[Number(name) - 1]!,
        client: (name) => picture.clients.find((client) => client.name === name)!,
      }
      for (const sentence of text.split(/(?<=[.?]) (?=[A-Z])/).filter(isOfPicture)) {
        const [pattern, holds] = scenesSayings.find(([each]) => each.test(sentence)) ?? []
        t.true(holds?.(scenery, ...pattern!.exec(sentence)!.slice(1)), `${id}, ${until} s: ${sentence}`)
      }
    }
    for (const [at, { from, text, outcome = '' }] of scenes.entries()) {
      const end = scenes[at + 1]?.from ?? maker.end
      check(text, from)
      check(`${text} ${outcome}`.trim(), end)
    }
    t.pass()
  })

for (const { id, title, tell } of chapters)
  test(`${title}: each text can be read at 250 words a minute`, (t) => {
    const player = new Player(tell())
    const tick = 0.05
    const visible = new Map<string, number>()
    for (let scene = 0; scene < player.scenes.length; scene++) {
      player.play()
      for (let ticks = 0; player.isPlaying; ticks++) {
        if (ticks > 10_000) return t.fail(`${id}: scene ${scene} does not end`)
        const text = player.caption.text || player.scenes[player.scene]!.text
        const key = `${scene} ${player.caption.from} ${text}`
        visible.set(key, (visible.get(key) ?? 0) + tick)
        player.advance(tick)
      }
      // A scene waits at its end, with its last caption.
      visible.set(`${scene} ${player.caption.from} ${player.caption.text}`, Infinity)
    }
    for (const [key, seconds] of visible) {
      const words = key.split(' ').length - 2
      t.true(seconds >= (words / 250) * 60, `${id}: ${seconds.toFixed(1)} s for ${key}`)
    }
  })
