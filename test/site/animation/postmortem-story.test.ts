/** The output of `postmortem --json` plays as an animation. */
import test from 'ava'
import type { Report } from '../../../src/postmortem/report.js'
import { postmortemStory } from '../../../src/site/animation/opened/postmortem-story.js'
import { detectKind } from '../../../src/site/file-kind.js'
import { Player } from '../../../src/site/animation/player.js'
import { archiveOf } from '../../postmortem/known-incidents.js'
import { run } from '../../postmortem/run-postmortem.js'

test('the film of an incident shows who leads, the fault, and ends with the verdict', async (t) => {
  const { text } = await run(archiveOf('trunc-kept-in-memory'), '--json')
  t.is(detectKind(text, 'report'), 'post-mortem')
  const story = postmortemStory(text)
  const { frames } = story.maker.animation
  for (const { text: caption, picture } of frames) {
    const [, leader] = /Server (\d) leads\./.exec(caption) ?? []
    if (leader !== undefined) t.is(picture.servers[Number(leader) - 1]!.role, 'leading')
  }
  t.true(frames.some((frame) => /^The log of server \d lacks/.test(frame.text)))
  const player = new Player(story)
  for (let steps = 0; steps <= frames.length + story.scenes.length; steps++) player.step(1)
  t.regex(story.scenes[player.scene]!.text, /ZOOKEEPER-5094/)
})

test('the film opens with the finding, and marks the fault and the damaged servers', async (t) => {
  const { text } = await run(archiveOf('trunc-kept-in-memory'), '--json')
  // Earlier releases wrote no `trees` and no `open`.
  const report = JSON.parse(text) as Report
  const player = new Player(postmortemStory(JSON.stringify({ ...report, trees: undefined, open: undefined })))
  const damaged = () =>
    player.frame.picture.servers.filter(({ isDamaged }) => isDamaged).map(({ name }) => name)
  t.is(player.scenes[player.scene]!.text, report.sentence)
  t.regex(player.caption.text, /^The log of server \d lacks/)
  t.deepEqual([player.frame.isFault, damaged()], [true, [...report.causes[0]!.servers]])
  player.toScene(1)
  t.deepEqual([player.frame.isFault, damaged()], [false, []])
})
