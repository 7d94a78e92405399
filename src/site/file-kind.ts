/** Tells the kind of an opened file by its content, because users name their files as they like. */
import { InputError } from '../check/model/input-error.js'

const marks = [
  ['post-mortem', /"format":\s*"zoospec-postmortem\//],
  ['counterexample', /"format":\s*"zoospec-counterexample\/|^model \S+\s*$/m],
  ['trace', /^\s*\{.*"seq":/m],
  ['scenario', /^----\s*$/m],
] as const

/** Throws an InputError for any other file, and for one that isn't of the `wanted` kind. */
export function detectKind(text: string, file: string, wanted?: 'counterexample' | 'trace') {
  const [kind] = marks.find(([, mark]) => mark.test(text)) ?? []
  if (kind === undefined) throw new InputError(`${file}: expected a counterexample or a trace`)
  if (kind !== (wanted ?? kind))
    throw new InputError(`${file}: this tab expects a ${wanted}, but found a ${kind}`)
  return kind
}
