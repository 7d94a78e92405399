/** The service over a variant's machines of the tree, of access control, of watches and of sessions. */
import { aclMachine, type Decide } from '../../../../spec/acl/acl-machine.js'
import { abstractService } from '../../../../spec/service/abstract-service.js'
import { canRenew, type On } from '../../../../spec/service/serve-sessions.js'
import type { Service } from '../../../../spec/service/service-state.js'
import { serviceMachine, standardSubmodels } from '../../../../spec/service/standard-service.js'
import type { Submodels } from '../../../../spec/service/submodels.js'
import { passwordOf } from '../../../../spec/session/password.js'
import { type SessionContext, sessionMachine } from '../../../../spec/session/session-machine.js'
import { mayBeExpired } from '../../../../spec/session/timeouts.js'
import type { Judge } from '../../../../spec/tree/check-order.js'
import { treeMachine } from '../../../../spec/tree/tree-machine.js'
import { evaluateBy } from '../../../../spec/tree/tree-model.js'
import type { Settings } from '../../../../spec/tree/tree-types.js'
import type { Variant } from '../../../../spec/variants/variant.js'
import { watcherMachine } from '../../../../spec/watcher/watcher-machine.js'
import { watchesMachine } from '../../../../spec/watcher/watches-machine.js'
import { fire, forget, watch, type Watches } from '../../../../spec/watcher/watcher-model.js'
import type { Coverage } from '../../coverage/coverage.js'
import { coveredMachine } from '../../coverage/covered-steps.js'
import { effectsOf } from '../watcher/watch-effects.js'
import { watchRelease } from '../watcher/watch-release.js'
import { settings, timeOut } from './plain-state.js'

type Parts = Submodels<Watches>

/** The service's machine. Where the variant changes the machine of a subsystem, that machine decides. */
export function serviceMachineWith(variant: Variant | undefined, coverage: Coverage): typeof serviceMachine {
  if (variant === undefined) return serviceMachine
  const changes = ({ id }: { readonly id: string }): boolean => variant.machines[id] !== undefined
  if (![treeMachine, aclMachine, watchesMachine, watcherMachine, sessionMachine].some(changes))
    return serviceMachine
  const sessions = changes(sessionMachine) ? bySession(variant, coverage) : undefined
  const parts: Parts = {
    ...standardSubmodels,
    ...(changes(treeMachine) && byTree(variant, coverage)),
    ...([watchesMachine, watcherMachine].some(changes) && byWatcher(variant, coverage)),
    ...(sessions && { isOverdue: sessions.isOverdue }),
  }
  const all = changes(aclMachine) ? withAcl(parts, variant, coverage) : parts
  const { machine } = abstractService(all as Submodels<unknown>)
  if (sessions === undefined) return machine
  return machine.provide({
    guards: { canRenew: ({ context, event }) => event.type === 'connect' && sessions.renews(context, event) },
  })
}

function byTree(variant: Variant, coverage: Coverage): Pick<Parts, 'evaluate'> {
  const tree = coveredMachine(treeMachine, variant, coverage)
  const { value, context } = tree.initial()
  const judge: Judge = (_, asked) => {
    const event = { type: 'REQUEST', asked: { ...asked, at: { zxid: 0n, now: 0 } } } as const
    const outcome = tree.step(value, context, event)?.context.outcome
    return outcome?.err === 0 ? undefined : (outcome ?? undefined)
  }
  return { evaluate: (...asked) => evaluateBy(judge, ...asked) }
}

function withAcl(parts: Parts, variant: Variant, coverage: Coverage): Parts {
  const acl = coveredMachine(aclMachine, variant, coverage)
  const decide: Decide = ({ identities }, event) => {
    const { value, context } = acl.initial({ identities, settings })
    return acl.step(value, context, event)?.value ?? 'refused'
  }
  const deciding = (given: Settings) => ({ ...given, decide })
  return {
    ...parts,
    evaluate: (tree, request, by, at, given) => parts.evaluate(tree, request, by, at, deciding(given)),
    mayHear: (change, identities, given) => parts.mayHear(change, identities, deciding(given)),
  }
}

function byWatcher(variant: Variant, coverage: Coverage): Pick<Parts, 'watch' | 'fire' | 'forget'> {
  coverage.expectDifference()
  const effect = effectsOf(watchRelease(variant), coverage).take
  return {
    watch: (watches, connection, request, err, tree) =>
      watch(watches, connection, request, err, (path) => tree.get(path), effect),
    fire: (watches, change) => fire(watches, change, effect),
    forget: (watches, connection) => forget(watches, connection, effect),
  }
}

/** The session's machine decides when a session is overdue, and which handshake renews it. */
function bySession(variant: Variant, coverage: Coverage) {
  const machine = coveredMachine(sessionMachine, variant, coverage)
  const lastHeard = (id: bigint, heard: number, connection: number | null): SessionContext => ({
    ...machine.initial({ id, settings, asked: timeOut, connection, now: heard }).context,
    // SESSION-31: the service allows any phase of the ticks.
    expiresAt: heard + timeOut + 1,
  })
  return {
    isOverdue(heard: number, _timeOut: number, now: number): boolean {
      // The model's time passes once, so a variant that waits for another tick gets it.
      const time = mayBeExpired(heard, timeOut, now) ? now + settings.tickTime : now
      const taken = machine.step('detached', lastHeard(1n, heard, null), { type: 'CHECK_EXPIRY', now: time })
      return taken?.value === 'closing'
    },
    renews(service: Service, event: On<'connect'>): boolean {
      const { request, connection, now } = event
      const session = service.sessions.get(request.sessionId)
      if (session === undefined) return false
      const isOpen = canRenew(service, { ...event, request: { ...request, passwd: session.passwd } })
      const state = !isOpen ? 'closing' : session.connection === null ? 'detached' : 'attached'
      const passwd =
        request.passwd.join() === session.passwd.join() ? passwordOf(session.id) : new Uint8Array()
      const renew = { type: 'RENEW', passwd, asked: request.timeOut, connection, now } as const
      const taken = machine.step(state, lastHeard(session.id, session.heard, session.connection), renew)
      return taken?.context.connection === connection
    },
  }
}
