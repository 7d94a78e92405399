/** Runs the same commands on the server and on the spec, and reports the first difference as a scenario. */
import { service } from '../../../spec/service/standard-service.js'
import { defaultSettings } from '../../../spec/tree/default-settings.js'
import { validateTrace } from '../../../src/compare/traces/validate-trace.js'
import type { Coverage } from '../../../src/compare/traces/rule-coverage.js'
import { explain } from '../../../src/compare/traces/format-rejection.js'
import { parseCommand } from '../../../src/compare/scenario/scenario-command.js'
import { formatSeen } from '../../support/scenario/format-reply.js'
import { scenarioStart } from '../../support/scenario/scenario-settings.js'
import { SpecWorld } from '../../support/scenario/spec-world.js'
import type { WorldOutput, World } from '../../support/scenario/scenario-world.js'
import { invariants, stepInvariants } from '../../../spec/service/service-invariants.js'
import { ServerWorld } from '../../support/scenario/server-world.js'

/** The result of a run. */
interface Outcome {
  /** The first difference between server and spec, or the trace's rejection; undefined if there is none. */
  readonly difference: string | undefined
  /** The server's trace. */
  readonly trace: readonly string[]
}

/** Runs blocks of commands on both. Steps are counted in `coverage`. */
export async function sideBySide(
  blocks: readonly (readonly string[])[],
  coverage?: Coverage,
  settings = defaultSettings,
): Promise<Outcome> {
  const server = new ServerWorld(settings)
  const broken: string[] = []
  const spec = new SpecWorld(service, settings, (step, before, event) => {
    coverage?.record(step)
    if (!step.ok) return
    for (const { rule, found } of [...stepInvariants(before, event, step.state), ...invariants(step.state)]) {
      broken.push(`${rule}: ${found}`)
    }
  })
  const written: string[] = []
  try {
    for (const block of blocks) {
      const commands = block.map(parseCommand)
      const onServer = lines(
        await server.perform(commands),
        server,
        commands.some(({ type }) => type === 'wait'),
      )
      spec.expiryOrder = server.expired
      const onSpec = lines(
        await spec.perform(commands),
        spec,
        commands.some(({ type }) => type === 'wait'),
      )
      written.push('', ...block, '----', ...onSpec)
      if (onServer.join('\n') !== onSpec.join('\n')) {
        const difference = [...written, '', 'but the server:', ...onServer].join('\n')
        return { difference, trace: server.trace }
      }
      if (broken.length > 0) {
        return {
          difference: [...written, '', 'broken invariants:', ...broken].join('\n'),
          trace: server.trace,
        }
      }
    }
  } finally {
    await server.end()
  }
  const { rejection } = await validateTrace(service, server.trace)
  const difference = rejection === undefined ? undefined : [...written, '', explain(rejection)].join('\n')
  return { difference, trace: server.trace }
}

/** Each client's outputs, with times from the start. The deletions at a session's end have no order (SERVICE-45). */
function lines(happened: readonly WorldOutput[], { names }: World, isUnordered: boolean): string[] {
  const clients = [...new Set(happened.map(({ client }) => client))].sort()
  return clients.flatMap((client) => {
    const own = happened
      .filter((each) => each.client === client)
      .map(({ seen }) => `${client}: ${formatSeen(seen, { names, start: scenarioStart })}`)
    return isUnordered ? own.sort() : sortedRuns(own)
  })
}

/** Sorts neighbouring deletions. */
function sortedRuns(own: readonly string[]): string[] {
  const sorted: string[] = []
  let run: string[] = []
  for (const line of [...own, '']) {
    if (/: watch (NodeDeleted|NodeChildrenChanged) /.test(line)) run.push(line)
    else {
      sorted.push(...run.sort(), line)
      run = []
    }
  }
  return sorted.slice(0, -1)
}
