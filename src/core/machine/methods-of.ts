/** Binds the guards and actions of a machine to its context's methods: the name `isOffered` calls `context.isOffered(event)`. */

type NamesOf<Methods, Result> = {
  [Name in keyof Methods]: Methods[Name] extends (event: never) => Result ? Name : never
}[keyof Methods]

/** For `setup`: methods that return a boolean are guards, all others are actions. */
interface Bound<Methods, Context, Event> {
  readonly guards: {
    readonly [Name in NamesOf<Methods, boolean>]: (args: Args<Context, Event>) => boolean
  }
  readonly actions: {
    readonly [Name in Exclude<NamesOf<Methods, unknown>, NamesOf<Methods, boolean>>]: (
      args: Args<Context, Event>,
    ) => void
  }
}

interface Args<Context, Event> {
  readonly context: Context
  readonly event: Event
}

type Methods = Readonly<Record<string, (...args: unknown[]) => unknown>>

/** The functions are made when xstate or `compile` looks up their names. */
const byName = (make: (name: string) => object): object =>
  new Proxy<Record<string, unknown>>({}, { get: (made, name: string) => (made[name] ??= make(name)) })

export function methodsOf<Context, Event>(): Bound<Context, Context, Event> {
  // A compiled machine calls the `method` itself.
  const calls = byName((method) =>
    Object.assign(({ context, event }: Args<Methods, Event>) => context[method]!(event), { method }),
  )
  return { guards: calls, actions: calls } as Bound<Context, Context, Event>
}

/** The same for a host that has the methods for many contexts: `isOffered` calls `context.host.isOffered(context, event)`. */
export function hostMethodsOf<Context extends { readonly host: object }, Event>(): Bound<
  Context['host'],
  Context,
  Event
> {
  const calls = byName(
    (name) =>
      ({ context, event }: Args<Context, Event>) =>
        (context.host as Methods)[name]!(context, event),
  )
  return { guards: calls, actions: calls } as Bound<Context['host'], Context, Event>
}
