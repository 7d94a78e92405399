/** Lints a user's xstate machine for configuration keys that have no effect, such as typos and the names of xstate 4. */
import type { AnyStateNode } from 'xstate'
import { closest } from '../../base/text/nearest-name.js'
import { isFields } from '../values/canonical.js'

export interface IgnoredKey {
  /** The key and its place, as a sentence. */
  readonly found: string
  /** The key that it probably stands for: it is misspelled, or from xstate 4. */
  readonly meant: string | undefined
}

const stateKeys = 'id type initial states on always after invoke entry exit description meta tags'.split(' ')
const machineKeys = [...stateKeys, 'context', 'version', 'types', 'schemas']
const transitionKeys = 'target guard actions reenter description meta'.split(' ')

const renamedSinceXstate4 = new Map([
  ['cond', 'guard'],
  ['in', 'guard: stateIn(…)'],
  ['internal', 'reenter'],
  ['onEntry', 'entry'],
  ['onExit', 'exit'],
])

/** Searches a state and its inner states. */
export function findIgnoredKeys(node: AnyStateNode): readonly IgnoredKey[] {
  const { id, config, parent } = node
  const inReferences = (references: readonly unknown[]) =>
    references.flatMap((each) => otherKeys(`${id}: a guard or an action`, each, ['type', 'params']))
  return [
    ...otherKeys(`${id}: the state`, config, parent === undefined ? machineKeys : stateKeys),
    ...otherKeys(`${id}: \`initial\``, config.initial, ['target', 'description', 'meta']),
    ...inReferences([...node.entry, ...node.exit]),
    ...[...node.transitions.values(), node.always ?? []].flat().flatMap((transition) => {
      // xstate adds these keys to the written ones.
      const written = { ...transition, source: undefined, eventType: undefined, toJSON: undefined }
      return [
        ...otherKeys(`${id}: the transition on ${transition.eventType || 'always'}`, written, transitionKeys),
        ...inReferences([transition.guard, ...transition.actions]),
      ]
    }),
    ...Object.values<AnyStateNode>(node.states).flatMap(findIgnoredKeys),
  ]
}

export const formatIgnoredKey = ({ found, meant }: IgnoredKey): string =>
  meant === undefined ? found : `${found}; did you mean ${meant}?`

function otherKeys(place: string, fields: unknown, known: readonly string[]): readonly IgnoredKey[] {
  return Object.entries(isFields(fields) ? fields : {})
    .filter(([key, value]) => value !== undefined && !known.includes(key))
    .map(([key]) => ({
      found: `${place} has \`${key}\`, which changes no step`,
      meant: renamedSinceXstate4.get(key) ?? closest(key, known, 1),
    }))
}
