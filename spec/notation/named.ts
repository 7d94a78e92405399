/**
 * Typed helpers that turn pure functions of (context, event) into xstate guards (`when`) and actions (`does`). The spec's
 * machines register them by name, so that a user can override a single one with `provide`.
 */
import { assign } from 'xstate'

type EventOfType<Event extends { readonly type: string }, Type extends Event['type']> = Extract<
  Event,
  { readonly type: Type }
>

/**
 * The events that a function accepts, only for the compiler: it has no value at run time. It takes the place of xstate's
 * function parameters, so a machine's type includes it, and `provide` rejects functions for other events.
 */
export interface Taking<Type extends string> {
  readonly 'taken on'?: Type
}

/** The arguments of a guard. */
export interface GuardArgs<Context, Event> {
  readonly context: Context
  readonly event: Event
}

/**
 * For a machine's context and events: makes guards (`when`) and actions (`does`) of functions. Extra arguments are passed to
 * each function after its event. The result has the function as `of`, for tools that show it.
 */
export function named<
  Context extends object,
  Event extends { readonly type: string },
  Given extends readonly unknown[] = [],
>(...given: Given) {
  return {
    when<Type extends Event['type']>(
      guard: (context: Context, event: EventOfType<Event, Type>, ...given: Given) => boolean,
    ) {
      const made: (args: GuardArgs<Context, Event>, taking?: Taking<Type>) => boolean = ({
        context,
        event,
      }) => guard(context, event as EventOfType<Event, Type>, ...given)
      return Object.assign(made, { of: guard }) as typeof made
    },
    does<Type extends Event['type']>(
      action: (context: Context, event: EventOfType<Event, Type>, ...given: Given) => Partial<Context>,
    ) {
      const made = assign<Context, Event, Taking<Type> | undefined, Event, never>(
        ({ context, event }) =>
          action(context as Context, event as unknown as EventOfType<Event, Type>, ...given) as Partial<
            typeof context
          >,
      )
      return Object.assign(made, { of: action }) as typeof made
    },
  }
}
