/** Runs a property of fast-check and returns the outcome, where `assert` would throw a report of its own. */
import * as fc from 'fast-check'

export async function runProperty<Values>(
  property: fc.Property<Values>,
  parameters: fc.Parameters<Values>,
): Promise<fc.RunDetails<Values>> {
  const { promise, resolve } = Promise.withResolvers<fc.RunDetails<Values>>()
  const plugins = [...(parameters.plugins ?? []), () => ({ onAllRunsComplete: resolve })]
  await fc.assert(property, { ...parameters, plugins, noDefaultPlugins: true, noGlobalPlugins: true })
  return promise
}
