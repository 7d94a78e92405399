/** Builds a state space by importing and calling its factory. Worker threads need this, because functions can't be sent to them. */
import type { Space, SpaceMaker, SpaceSource } from '../model/space.js'

/** The space that a source makes. Throws an Error when the module has no such export. */
export async function makeSpace(source: SpaceSource): Promise<Space> {
  const module = (await import(source.module)) as Readonly<Record<string, SpaceMaker | undefined>>
  const make = module[source.export]
  if (make === undefined) throw new Error(`${source.module} exports no ${source.export}`)
  return make(source.argument)
}
