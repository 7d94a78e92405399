/** The variables that a function captured, read through the debugger: the function's source doesn't show them. */
import { Session, type Runtime } from 'node:inspector'
import type { Captured } from '../diff/function-source.js'

/** Where the debugger finds the function. */
const place = 'zoospecFunction'

/** Variables of the functions around it, in the order in which it may name them; not those of modules. */
export function capturedBy(made: unknown): readonly Captured[] {
  if (typeof made !== 'function') return []
  const session = new Session()
  session.connect()
  const holder = globalThis as unknown as Record<string, unknown>
  holder[place] = made
  try {
    const scopes = propertiesOf(session, evaluated(session), true).find(({ name }) => name === '[[Scopes]]')
    return propertiesOf(session, scopes?.value)
      .filter(({ value }) => value?.description?.startsWith('Closure') === true)
      .flatMap(({ value }) => propertiesOf(session, value))
      .map(({ name, value }) => ({ name, text: value?.description ?? String(value?.value) }))
      .filter(({ name }) =>
        new RegExp(`(?<![\\w$.])${name.replaceAll('$', '\\$')}(?![\\w$])`).test(String(made)),
      )
  } finally {
    delete holder[place]
    session.disconnect()
  }
}

type Property = Pick<Runtime.PropertyDescriptor, 'name' | 'value'>

function evaluated(session: Session): Runtime.RemoteObject | undefined {
  let found: Runtime.RemoteObject | undefined
  session.post(
    'Runtime.evaluate',
    { expression: `globalThis.${place}` },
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
