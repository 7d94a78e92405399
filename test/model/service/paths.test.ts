/**
 * Plays the shortest paths to every state of the service's machine, and the scenarios, on a real server and the spec, and counts the
 * covered transitions. Transitions that can't be caused on a server are listed with the reason and tested on the spec alone.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { passwordOf } from '../../../spec/session/password.js'
import type { ServiceEvent } from '../../../spec/service/service-events.js'
import { service } from '../../../spec/service/standard-service.js'
import { apacheSettings, defaultSettings } from '../../../spec/tree/default-settings.js'
import { Coverage, transitionsOf } from '../../../src/compare/traces/rule-coverage.js'
import { parseRequest } from '../../../src/compare/scenario/scenario-command.js'
import { runScenario } from '../../support/scenario/run-scenario.js'
import { parseScenario, type Scenario } from '../../../src/compare/scenario/scenario-file.js'
import { handshake } from '../../support/requests.js'
import { runsWholeLists } from '../../support/runs.js'
import { SpecWorld } from '../../support/scenario/spec-world.js'
import { clientScenarioFolders, isOfMember } from '../../support/scenario/scenario-folders.js'
import { beyond } from './beyond.js'
import { shortestPaths } from './paths.js'
import { sideBySide } from '../support/side-by-side.js'

/** How many of the paths are driven. */
const max = Number(process.env.COMPARE_PATHS ?? (runsWholeLists ? Infinity : 40))

const coverage = new Coverage()
/** Scenarios that a standalone server can't play. */
const ofMembers: Scenario[] = []

test.serial(
  'SERVICE-22, SERVICE-51, SERVICE-57: the shortest paths through the machine, on server and spec',
  async (t) => {
    t.timeout(300_000)
    const paths = shortestPaths(max)
    t.true(paths.length >= Math.min(max, 500))
    for (const blocks of paths) {
      const { difference } = await sideBySide(blocks, coverage)
      t.is(difference, undefined)
    }
    t.log(`${paths.length} paths`)
  },
)

test.serial('SERVICE-34, SERVICE-52, SERVICE-60: every scenario, on server and spec', async (t) => {
  t.timeout(300_000)
  for (const { folder } of clientScenarioFolders()) {
    for (const file of readdirSync(folder)) {
      const scenario = parseScenario(readFileSync(join(folder, file), 'utf8'))
      if (isOfMember(scenario)) {
        ofMembers.push(scenario)
        continue
      }
      const { blocks } = scenario
      const { difference } = await sideBySide(
        blocks.map(({ commands }) => commands),
        coverage,
        apacheSettings,
      )
      t.is(difference, undefined, file)
    }
  }
})

test.serial('every transition of the service is covered on a server, or listed with a reason', (t) => {
  const missed = transitionsOf(service.machine).filter((name) => !coverage.transitions.has(name))
  t.deepEqual(missed.sort(), Object.keys(beyond).sort())
  t.log(coverage.summary(service.machine))
})

test.serial(
  'SERVICE-55, SERVICE-58, SERVICE-61: the listed transitions are tested on the spec',
  async (t) => {
    const alone = new Coverage()
    let state = service.initial(defaultSettings, { now: 1 })
    const grant = { sessionId: 5n, passwd: passwordOf(5n) }
    const hello = handshake()
    const ask = (connection: number, text: string): ServiceEvent => ({
      type: 'request',
      connection,
      xid: 1,
      request: parseRequest(text),
      now: 1,
    })
    const take = (event: ServiceEvent) => {
      const step = service.step(state, event)
      t.true(step.ok, step.ok ? '' : step.why)
      if (!step.ok) return step
      alone.record(step)
      state = step.state
      return step
    }

    take({ type: 'connect', connection: 1, request: hello, address: '127.0.0.1', grant, now: 1 })
    take({ type: 'giveUp', session: 5n, now: 9000 })
    take(ask(1, 'create /a'))
    take(ask(1, 'getData /a'))
    const lapsed = take({ type: 'serve', connection: 1, now: 9000 })
    t.is(lapsed.ok && lapsed.outputs[0]?.type === 'reply' ? lapsed.outputs[0].reply.err : 0, -112)
    t.is(state.zxid, 2n) // a write uses its zxid even so
    take({ type: 'disconnect', connection: 1, now: 9000 })
    take({ type: 'abandon', connection: 1, now: 9000 })
    t.is(service.step(state, { type: 'abandon', connection: 1, now: 9000 }).ok, false)
    const before = state.tree
    take({ type: 'reap', path: '/nothing', now: 9000 })
    t.is(state.tree, before)
    t.is(state.zxid, 3n)
    t.false(service.step(state, { type: 'skip', zxid: 2n, now: 9000 }).ok)
    take({ type: 'skip', zxid: 7n, now: 9000 })
    take({
      type: 'connect',
      connection: 2,
      request: hello,
      address: '',
      grant: { ...grant, sessionId: 6n },
      now: 9000,
    })
    take({ type: 'report', session: 6n, timeOut: 5000, now: 9500 })
    t.like(state.sessions.get(6n), { timeOut: 5000, heard: 9500, connection: 2 })
    t.false(service.step(state, { type: 'moved', connection: 2, now: 9500 }).ok)
    take(ask(2, 'create /a'))
    take({ type: 'moved', connection: 2, now: 9500 })
    t.deepEqual([state.zxid, state.tree, state.outputs], [9n, before, [{ type: 'closed', connection: 2 }]])
    take({
      type: 'connect',
      connection: 3,
      request: hello,
      address: '',
      grant: { ...grant, sessionId: 7n },
      now: 9500,
    })
    take(ask(3, 'create /a'))
    take({ type: 'throttle', connection: 3, isForwarded: true, now: 9500 })
    t.deepEqual([state.zxid, state.tree], [11n, before])
    for (const scenario of ofMembers)
      await runScenario(scenario, new SpecWorld(service, defaultSettings, (step) => alone.record(step)))
    t.deepEqual(
      Object.keys(beyond).filter((name) => !alone.transitions.has(name)),
      [],
    )
  },
)
