/** Reads a closure's captured variables through V8's inspector. `zoospec diff` needs them, because the source text doesn't show them. */
import { Session, type Runtime } from 'node:inspector'
import type { CapturedVariable } from '../diff/function-source.js'

/** The global variable through which the inspector finds the function. */
const globalName = 'zoospecFunction'

/** The variables of enclosing functions that its source mentions. Module variables are left out. */
export function capturedBy(closure: unknown): readonly CapturedVariable[] {
  if (typeof closure !== 'function') return []
  const session = new Session()
  session.connect()
  const holder = globalThis as unknown as Record<string, unknown>
  holder[globalName] = closure
  try {
    const scopes = propertiesOf(session, evaluated(session), true).find(({ name }) => name === '[[Scopes]]')
    return propertiesOf(session, scopes?.value)
      .filter(({ value }) => value?.description?.startsWith('Closure') === true)
      .flatMap(({ value }) => propertiesOf(session, value))
      .map(({ name, value }) => ({ name, text: value?.description ?? String(value?.value) }))
      .filter(({ name }) =>
        new RegExp(`(?<![\\w$.])${name.replaceAll('$', '\\$')}(?![\\w$])`).test(String(closure)),
      )
  } finally {
    delete holder[globalName]
    session.disconnect()
  }
}

type Property = Pick<Runtime.PropertyDescriptor, 'name' | 'value'>

function evaluated(session: Session): Runtime.RemoteObject | undefined {
  let found: Runtime.RemoteObject | undefined
  session.post(
    'Runtime.evaluate',
    { expression: `globalThis.${globalName}` },
    (_, answer) => (found = answer.result),
  )
  return found
}

/** Answers come at once: the session is this thread's own. */
function propertiesOf(
  session: Session,
  object: Runtime.RemoteObject | undefined,
  areInternal = false,
): readonly Property[] {
  if (object?.objectId === undefined) return []
  let found: readonly Property[] = []
  session.post('Runtime.getProperties', { objectId: object.objectId, ownProperties: true }, (_, answer) => {
    found = (areInternal ? answer.internalProperties : answer.result) ?? []
  })
  return found
}
