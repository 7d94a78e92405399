/** The ending of a counterexample's animation predicts only what happens when a reader tries it. */
// runner: computes
import test from 'ava'
import { variant as ackEarly } from '../../../docs/examples/ack-early.js'
import { servingEnsemble } from '../../../src/site/animation/chapters/ensembles.js'
import type { EnsembleAnimation } from '../../../src/site/animation/ensemble/ensemble-animation.js'
import { type Animator, settle } from '../../../src/site/animation/animator.js'
import { lostWrites } from '../../../src/site/animation/lost-writes.js'
import { tellEnding } from '../../../src/site/animation/opened/tell-ending.js'

function lostAfter(maker: Animator, ...phases: readonly (readonly string[])[]): readonly string[] {
  const copy = maker.upTo(maker.end)
  for (const commands of phases) {
    for (const command of commands) copy.do(command)
    settle(copy)
  }
  return lostWrites(copy.animation.frames.at(-1)!.picture)
}

test('a write that a follower has in memory survives the crash of the only disk, so the ending names both crashes', (t) => {
  const { maker } = servingEnsemble(3, false, ackEarly).scene('', '', 'crash 1')
  const animation = maker as EnsembleAnimation
  animation.do('write 3')
  const deliver = (from: number, to: number) => animation.take({ kind: 'deliver', lane: 0, from, to })
  animation.take({ kind: 'local', process: 2, event: { type: 'LOG' } })
  deliver(2, 1)
  deliver(1, 2)
  t.regex(
    tellEnding('BROADCAST-77', maker)!,
    /only server 3 has it on disk\. If servers 2 and 3 crash now, and the others recover before server 3 restarts, every server ends up without/,
  )
  t.deepEqual(lostAfter(maker, ['crash 3', 'start 1'], ['start 3']), [])
  t.deepEqual(lostAfter(maker, ['crash 2', 'crash 3', 'start 1', 'start 2'], ['start 3']), ['1'])
})

test('servers that agree are not said to serve different data', (t) => {
  t.is(tellEnding('BROADCAST-74', servingEnsemble(3, true).maker), null)
})
