/** The coverage of the broadcast's machines. */
import assert from 'node:assert/strict'
import {
  type LearnerHandlerEvent,
  learnerHandlerMachine as specHandler,
} from '../../../spec/broadcast/learner-handler-machine.js'
import { learnerHandlerMachine } from '../../../src/core/broadcast/learner-handler-machine.js'
import { compilePure } from '../../../src/core/machine/compile-pure.js'
import { type Transition } from '../../../src/core/machine/structure.js'
import { TransitionCoverage } from '../support/transition-coverage.js'

const handler = compilePure(specHandler)

export class BroadcastCoverage extends TransitionCoverage {
  private readonly seen = new Set<Transition>()

  /**
   * The spec's leader looks the stages of a connection up in a table. So each step of the implementation's handler is repeated
   * here on the spec's machine. That machine begins after INFO.
   */
  override add(transition: Transition): void {
    if (this.seen.has(transition)) return
    this.seen.add(transition)
    super.add(transition)
    const { source, eventType, target } = transition
    if (source.machine !== learnerHandlerMachine || eventType === 'INFO') return
    const step = handler.step(source.key, {}, { type: eventType } as LearnerHandlerEvent)
    assert.equal(target?.[0]?.key, step?.value, `a learner's stage after ${eventType} in ${source.key}`)
  }
}
