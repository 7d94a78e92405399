/**
 * Binds the guards and actions of a machine to the methods of its input: the name `isOffered` calls `input.isOffered(event)`.
 * That object is the machine's "owner". It holds the machine's data, which actions change in place.
 */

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

/** For `setup`: methods that return a boolean are guards, all others are actions. */
interface Bound<Methods, Owner, Event> {
  readonly types: OwnerTypes<Owner, Event>
  readonly guards: {
    readonly [Name in NamesOf<Methods, boolean>]: (args: Args<Owner, Event>) => boolean
  }
  readonly actions: {
    readonly [Name in Exclude<NamesOf<Methods, unknown>, NamesOf<Methods, boolean>>]: (
      args: Args<Owner, Event>,
    ) => void
  }
}

interface Args<Owner, Event> {
  readonly context: Owned<Owner>
  readonly event: Event
}

type Methods = Readonly<Record<string, (...args: unknown[]) => unknown>>

/** The functions are made when xstate or `compile` looks up their names. */
const byName = (make: (name: string) => object): object =>
  new Proxy<Record<string, unknown>>({}, { get: (made, name: string) => (made[name] ??= make(name)) })

export function methodsOf<Owner, Event>(): Bound<Owner, Owner, Event> {
  // A compiled machine calls the `method` itself.
  const calls = byName((method) =>
    Object.assign(({ context, event }: Args<Methods, Event>) => context.owner[method]!(event), { method }),
  )
  return { guards: calls, actions: calls } as Bound<Owner, Owner, Event>
}

/** The same for a host that has the methods for many owners: `isOffered` calls `owner.host.isOffered(owner, event)`. */
export function hostMethodsOf<Owner extends { readonly host: object }, Event>(): Bound<
  Owner['host'],
  Owner,
  Event
> {
  const calls = byName(
    (name) =>
      ({ context, event }: Args<Owner, Event>) =>
        (context.owner.host as Methods)[name]!(context.owner, event),
  )
  return { guards: calls, actions: calls } as Bound<Owner['host'], Owner, Event>
}
