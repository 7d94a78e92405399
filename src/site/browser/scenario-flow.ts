/** Renders a scenario file as a sequence diagram. Its dependencies are large, so `open-flows.ts` loads it lazily. */
import { tellScenario } from '../../check/scenario/told-scenario.js'
import { sequenceSvg } from '../../diagram/sequence/sequence-svg.js'
import { type Sequence, sequenceOf } from '../../diagram/sequence/sequence.js'

/** The SVG document. Throws an Error for an invalid file. */
export function scenarioFlow(text: string, file: string): string {
  const { processes, blocks, model, election } = tellScenario(text, file)
  const sequence = sequenceOf({ processes, steps: blocks.flatMap(({ steps }) => steps), violation: null })
  return sequenceSvg(
    model === undefined && election === undefined ? arrivingAtOnce(sequence) : sequence,
    file,
  )
}

/** Clients' scenarios record requests and answers, and not when they arrive. */
const arrivingAtOnce = (sequence: Sequence): Sequence => ({
  ...sequence,
  messages: sequence.messages.map((message) => ({ ...message, ends: message.sent })),
})
