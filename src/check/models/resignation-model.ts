/** The model of `zoospec check --model resignation`: voters whose disks slow down, stall and recover. It is finite without a fault budget. */
import { resignationMachine } from '../../../spec/ensemble/resignation/resignation-machine.js'
import {
  type ResignationStep,
  resignationWorld,
  type Voter,
} from '../../../spec/ensemble/resignation/resignation-world.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { Coverage } from '../coverage/coverage.js'
import { coveredMachine } from '../coverage/covered-steps.js'
import { type BoundOptions, type BoundValues, withDefaults } from '../model/model-options.js'
import type { Model } from '../model/model.js'

export const resignationBounds = {
  servers: { default: 3, min: 1, max: 7, about: 'servers that vote' },
  symmetry: {
    default: true,
    reduces: true,
    about: 'count states that differ only in the names of servers as one',
  },
} satisfies BoundOptions

const phrases = {
  elect: 'is elected',
  join: 'joins the leader',
  settle: 'finishes its writes',
  diskTimeout: 'has waited too long for its disk',
  epochTimeout: 'has waited too long for the write of its epoch',
  initTimeout: 'has waited for initLimit ticks',
  outage: 'loses its connections',
}

const nameOf = (at: number): string => `server ${at + 1}`
const keyOf = ({ value, disk, context }: Voter): string => `${value} ${disk} ${JSON.stringify(context)}`
const sorted = (voters: readonly Voter[]): readonly Voter[] =>
  voters
    .map((voter) => ({ voter, key: keyOf(voter) }))
    .sort((a, b) => Number(a.key > b.key) - Number(a.key < b.key))
    .map(({ voter }) => voter)

export function resignation(
  given: Partial<BoundValues<typeof resignationBounds>> = {},
  variant?: Variant,
): Model<readonly Voter[], ResignationStep> {
  const { servers, symmetry } = withDefaults(resignationBounds, given)
  const quorum = Math.floor(servers / 2) + 1
  const coverage = new Coverage()
  const machine = coveredMachine(resignationMachine, variant, coverage)
  /** @param rules collects those of the transitions */
  const createWorld = (rules?: Set<string>) =>
    resignationWorld(
      {
        can: ({ value, context }, event) => machine.can(value, context, event),
        step(voter, event) {
          const after = machine.step(voter.value, voter.context, event)
          if (after === null) return voter
          for (const rule of after.transition.rules) rules?.add(rule)
          return { value: after.value, context: after.context, disk: voter.disk }
        },
      },
      quorum,
    )
  const { steps, next, goal } = createWorld()
  const processes = Array.from({ length: servers }, (_, at) => nameOf(at))
  const unreduced = () => ({
    bounds: { symmetry: false },
    model: resignation({ servers, symmetry: false }, variant),
    key: (voters: readonly Voter[]) => sorted(voters).map(keyOf).join(),
  })

  return {
    name: 'resignation',
    coverage,
    processes,
    initial() {
      const { value, context } = machine.initial({ quorum })
      return [processes.map(() => ({ value, context, disk: 'fast' }))]
    },
    actions: steps,
    next: symmetry ? (voters, step) => sorted(next(voters, step)) : next,
    ...(symmetry ? { unreduced } : {}),
    invariants: [],
    goal,
    tell(voters, step) {
      const rules = new Set<string>()
      createWorld(rules).next(voters, step)
      const phrase = step.kind === 'disk' ? `has a ${step.disk} disk from now on` : phrases[step.kind]
      return { text: `${nameOf(step.at)} ${phrase}`, rules: [...rules], process: step.at }
    },
    show: (voters) =>
      Object.fromEntries(voters.map(({ value, disk }, at) => [nameOf(at), { state: value, disk }])),
  }
}
