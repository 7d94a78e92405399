/** What variants rely on in a machine, besides its names: the numbers of its transitions, and the events of its functions. */
import type ts from 'typescript'
import type { AnyStateNode } from 'xstate'

export type Line = readonly [path: string, names: readonly string[]]

/** A transition is known by its first rule, its target and its guard. `!` marks an exception. */
export function listTransitions(path: string, node: AnyStateNode): Line[] {
  const own = [...node.transitions, ['always', node.always ?? []] as const].map(([event, list]): Line => [
    `${path} on ${event}`,
    list.map(({ meta, target, guard }) => {
      const { rule, isException } = (meta ?? {}) as { rule?: string; isException?: boolean }
      const name = typeof guard === 'object' ? guard.type : typeof guard === 'string' ? guard : ''
      return `${isException ? '!' : ''}${String(rule).split(',')[0]}/${target?.[0]?.key ?? ''}/${name}`
    }),
  ])
  const inner = Object.values<AnyStateNode>(node.states)
  return [...own, ...inner.flatMap((each) => listTransitions(`${path} ${each.key}`, each))]
}

/** Reads the `Taking` of each guard and action from the machine's type. `*` stands for all events. */
export function listEventsOfFunctions(path: string, machine: ts.Type, checker: ts.TypeChecker): Line[] {
  const casesOf = (type?: ts.Type) => (type === undefined ? [] : type.isUnion() ? type.types : [type])
  const read = (types: readonly ts.Type[], member: string) =>
    types
      .flatMap((type) => type.getProperty(member) ?? [])
      .flatMap((each) => casesOf(checker.getTypeOfSymbol(each)))
  const names = (types: readonly ts.Type[]) =>
    types.flatMap((each) => (each.isStringLiteral() ? each.value : []))
  const [, events, , , actions, guards] = checker.getTypeArguments(machine as ts.TypeReference)
  const all = names(read(casesOf(events), 'type'))
  return Object.entries({ actions, guards }).flatMap(([kind, functions]) =>
    casesOf(functions).map((each): Line => {
      const taken = names(read(read([each], 'params'), 'taken on')).sort()
      const isAll = taken.length === 0 || all.every((event) => taken.includes(event))
      return [`${path} (${kind}) ${names(read([each], 'type')).join()}`, [isAll ? '*' : taken.join()]]
    }),
  )
}

/**
 * The pinned lines that a variant can't rely on today. A transition may gain a guard, and a list may grow at its end.
 * A patch without a number must still apply, so only exceptions may follow a single transition.
 */
export function findChanged(pin: readonly Line[], today: readonly Line[]): readonly string[] {
  const lines = new Map(today)
  const needsNumber = (names: readonly string[]) => names.slice(1).some((name) => !name.startsWith('!'))
  return pin.flatMap(([path, pinned]) => {
    const found = lines.get(path) ?? []
    const isKept = pinned.every(
      (name, at) => name === (name.endsWith('/') ? found[at]?.replace(/\w+$/, '') : found[at]),
    )
    return isKept && needsNumber(found) === needsNumber(pinned) ? [] : [`${path}: ${found.join(' ')}`]
  })
}
