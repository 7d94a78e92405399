/** The teardown after a case in `run-once.ts`: deletes the case's znodes, and checks that the servers still accept writes. */
import { type Case, serverActionsOf } from './case.js'
import type { Deviation } from './oracle/deviation.js'
import { codeOf } from './oracle/failure-code.js'
import type { SuiteRoot } from './suite-root.js'
import type { Supervisor } from './run/supervisor.js'
import { outage, type TargetServers } from './target/target-servers.js'
import type { TargetOptions } from './run/options.js'
import { succeeds } from './with-limit.js'

interface Parts {
  readonly control: TargetOptions['control']
  readonly servers: TargetServers
  readonly suiteRoot: SuiteRoot
  readonly supervisor: Supervisor
}

/**
 * Deletes a case's znodes, and writes on each server. A server that has lost data in a crash may lose more, and a destructive
 * case may have spoilt it, so those restart with empty data (`renew`).
 * @returns `ended` if the case has left the server unable to serve. `isClean` is false for a problem that the caller must
 * diagnose
 */
export async function cleanUp(
  { control, servers, suiteRoot, supervisor }: Parts,
  each: Case,
  paths: readonly string[],
  { isBroken, isLast }: { readonly isBroken: boolean; readonly isLast: boolean },
): Promise<{ readonly ended?: Deviation; readonly isClean: boolean }> {
  const isStopping = serverActionsOf(each).length > 0
  const isDestructive = each.destructive !== undefined
  const canRenew = (isStopping || isDestructive) && control?.renew !== undefined
  try {
    if (isStopping) servers.configure([])
    if (canRenew && isBroken) {
      if (servers.hasOneExited) supervisor.record(outage('down'))
      await servers.renew()
    } else {
      if (isStopping) await servers.restore()
      const isServing = (await servers.areCommitting()) || (isStopping && (await servers.rejoin()))
      if (!isServing) return { isClean: false }
      if (canRenew && isDestructive && isLast) await servers.renew()
      else for (const path of paths) await suiteRoot.deleteSubtree(path)
    }
    return { isClean: true }
  } catch (error) {
    if (!isStopping && !isDestructive) return { isClean: false }
    const isBack = canRenew && (await succeeds(servers.renew()))
    const why = `the server no longer serves: ${(error as Error).message}`
    const code = `does-not-serve ${codeOf(error)}`
    supervisor.record({ code, text: 'stopped serving', isPermanent: !isBack })
    if (!isBack) supervisor.lost = { code, text: why, isPermanent: true }
    return { ended: { rule: each.rules[0]!, code, why, allowed: [], line: undefined }, isClean: true }
  }
}
