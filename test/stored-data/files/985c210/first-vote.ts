import type { electionMachine } from 'zoospec/spec/election/election-machine'
import { defineVariant, provide } from 'zoospec/variant'

export const variant = defineVariant({
  id: 'first-vote',
  title: 'any vote decides',
  forbidden: [],
  bounds: { model: 'election' },
  machines: { election: provide<typeof electionMachine>({ guards: { hasQuorum: () => true } }) },
})
