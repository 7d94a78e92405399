/**
 * Binds the guards and actions of a machine to the methods of its input: the name `isOffered` calls `input.isOffered(event)`.
 * That object is the machine's "owner". It holds the machine's data, which actions change in place.
 */
import { type AnyStateNode, type EventObject, setup } from 'xstate'

/** The context of an xstate actor. It only refers to the owner, because xstate copies a context, and a copy has no methods. */
export interface Owned<Owner> {
  readonly owner: Owner
}

/** The `types` for `setup`. */
export interface OwnerTypes<Owner, Event> {
  readonly input: Owner
  readonly context: Owned<Owner>
  readonly events: Event
}

/** A machine's `context`, so that `createActor(machine, { input: owner })` works. */
export function fromInput<Owner>({ input }: { readonly input: Owner }): Owned<Owner> {
  if (input === undefined)
    throw new TypeError('the machine needs an input: the object whose methods are its guards and actions')
  return { owner: input }
}

type NamesOf<Methods, Result> = {
  [Name in keyof Methods]: Methods[Name] extends (event: never) => Result ? Name : never
}[keyof Methods]

/** Methods that return a boolean are guards, all others are actions. */
type Guards<Methods> = Record<NamesOf<Methods, boolean> & string, undefined>
type Actions<Methods> = Record<
  Exclude<NamesOf<Methods, unknown>, NamesOf<Methods, boolean>> & string,
  undefined
>
type None = Record<never, never>

interface Args<Owner, Event> {
  readonly context: Owned<Owner>
  readonly event: Event
}

type Methods = Readonly<Record<string, (...args: unknown[]) => unknown>>

/** xstate's `setup`, with a function for each guard and action that the machine's definition names. */
function setupCalls<Methods, Owner, Event extends EventObject>(callOf: (name: string) => object) {
  const guards: Record<string, object> = {}
  const actions: Record<string, object> = {}
  const bind = (node: AnyStateNode): void => {
    const transitions = [...node.transitions.values(), node.always ?? []].flat()
    for (const { guard } of transitions) if (typeof guard === 'string') guards[guard] ??= callOf(guard)
    for (const action of [...transitions.flatMap((each) => each.actions), ...node.entry, ...node.exit])
      if (typeof action === 'string') actions[action] ??= callOf(action)
    Object.values<AnyStateNode>(node.states).forEach(bind)
  }
  const { createMachine } = setup<
    Owned<Owner>,
    Event,
    None,
    None,
    Actions<Methods>,
    Guards<Methods>,
    never,
    string,
    Owner
  >({ guards, actions } as never)
  const createBound = (config: never) => {
    const machine = createMachine(config)
    bind(machine.root as AnyStateNode)
    return machine
  }
  return { createMachine: createBound as unknown as typeof createMachine }
}

export const setupMethods = <Owner, Event extends EventObject>() =>
  // A compiled machine calls the `method` itself.
  setupCalls<Owner, Owner, Event>((method) =>
    Object.assign(({ context, event }: Args<Methods, Event>) => context.owner[method]!(event), { method }),
  )

/** The same for a host that has the methods for many owners: `isOffered` calls `owner.host.isOffered(owner, event)`. */
export const setupHostMethods = <Owner extends { readonly host: object }, Event extends EventObject>() =>
  setupCalls<Owner['host'], Owner, Event>(
    (name) =>
      ({ context, event }: Args<Owner, Event>) =>
        (context.owner.host as Methods)[name]!(context.owner, event),
  )
