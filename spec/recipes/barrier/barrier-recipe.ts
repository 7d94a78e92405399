/** The double barrier recipe as input for the model checker: the application's calls to `barrier-machine.ts`, and its properties. */
import { statement } from '../../notation/invariant.js'
import { clientsIn, isIn, oneZnodeEach, type Recipe, hasZnode, znodesIn } from '../recipe.js'
import type { RecipeWorld } from '../recipe-world.js'
import { numberOf } from '../request.js'
import type { Znodes } from '../znodes.js'
import { type BarrierContext, barrierMachine, size } from './barrier-machine.js'

/** Each waiting client has a sequential "member" znode. The znode `gate-N` admits all members with numbers up to N. */
const isGate = ({ path }: { readonly path: string }): boolean => path.startsWith('/barrier/gate-')

/** Counts the members that a new gate admits, and that no existing gate does. */
function newcomers(znodes: Znodes, gate: string): number {
  const gates = znodes.filter(isGate)
  const isLetIn = (path: string): boolean => gates.some((each) => numberOf(path) <= numberOf(each.path))
  return znodes.filter(
    (each) => !isGate(each) && numberOf(each.path) <= numberOf(gate) && !isLetIn(each.path),
  ).length
}

export const barrierRecipe: Recipe<BarrierContext> = {
  name: 'barrier',
  machine: barrierMachine,
  calls: { ENTER: 'wants to get in', LEAVE: 'wants to get out' },
  invariants: [
    oneZnodeEach('BARRIER-33', '/barrier/{me}'),
    {
      rule: 'BARRIER-30',
      name: 'a gate opens only while enough are there',
      broken(after, before) {
        const opened = znodesIn(after).find(
          (each) => isGate(each) && !znodesIn(before).some(({ path }) => path === each.path),
        )
        if (opened === undefined) return null
        const members = newcomers(znodesIn(before), opened.path)
        return members >= size ? null : `${opened.path} opens for ${members}`
      },
    },
    {
      rule: 'BARRIER-31',
      name: 'nobody gets out before all are gone that got in together',
      broken(after: RecipeWorld<BarrierContext>, before: RecipeWorld<BarrierContext>, step) {
        // BARRIER-14: without its session, a client is out at once.
        if (step.kind !== 'read' && step.kind !== 'change') return null
        const { value, context } = before.clients[step.client]!
        if (value === 'out' || value === 'withdrawing' || after.clients[step.client]!.value !== 'out')
          return null
        const left = znodesIn(after).find(
          (each) => !isGate(each) && numberOf(each.path) <= numberOf(context.gate!),
        )
        return left === undefined ? null : `${left.path} is still there`
      },
    },
    statement('BARRIER-34', 'a client that is in, and whose session lives, has a member', (world) =>
      world.clients.every(({ value, isOver }, at) => !isIn(value, 'in') || isOver || hasZnode(world, at)),
    ),
  ],
  atLastNumber: [],
  goal: {
    rule: 'BARRIER-32',
    name: 'clients get in when enough have come, and out when all want to',
    holds(world) {
      // No client may wait needlessly: too few are entering, none of them is admitted, and leavers still wait for a member.
      const entering = clientsIn(world, 'entering')
      const gates = znodesIn(world).filter(isGate)
      const isWelcome = (own: string | null): boolean =>
        own !== null && gates.some(({ path }) => numberOf(own) <= numberOf(path))
      const hasMembers = (gate: string): boolean =>
        znodesIn(world).some((each) => !isGate(each) && numberOf(each.path) <= numberOf(gate))
      return (
        entering.length < size &&
        !entering.some(({ context }) => isWelcome(context.own)) &&
        clientsIn(world, 'leaving').every(({ context }) => hasMembers(context.gate!))
      )
    },
  },
}
