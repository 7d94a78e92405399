/** Gives the servers of an open target the zoo.cfg that a case needs, and checks that they obey it. */
import type { Request } from '../../../../spec/vocabulary/index.js'
import { defaultMaxBuffer } from '../../../core/wire/index.js'
import { askWithin, defaultReplyTimeout } from '../ask-within.js'
import type { Case } from '../case.js'
import { reapsOften } from '../oracle/reaping.js'
import { type Skip, unsuitable } from '../skip.js'
import { reaping } from '../storage/settings.js'
import type { SuiteRoot } from '../suite-root.js'
import { linesFor, setsInterval } from '../target/case-settings.js'
import { acceptsPing } from '../target/frame-limit.js'
import { hasLocalSessions } from '../target/probe.js'
import type { TargetServers } from '../target/target-servers.js'
import type { Feature, Target } from '../target/target.js'
import type { TargetOptions } from './options.js'

interface Parts {
  readonly servers: TargetServers
  readonly suiteRoot: SuiteRoot
}

export class CaseConfiguration {
  /** Whether the servers obey the settings that the suite configures; undefined until a case needs them. */
  private reapsOften: boolean | undefined
  private hasLocalSessions: boolean | undefined

  constructor(private readonly options: TargetOptions) {}

  /** Restarts launched servers with the settings that a case needs. Returns why it must be skipped, if the servers have others. */
  async applyFor(each: Case, parts: Parts, target: Target): Promise<Skip | undefined> {
    const { options } = this
    const { addresses } = target
    const { servers } = parts
    const { replyTimeout = defaultReplyTimeout, configured } = options
    const needsLimit =
      each.kind === 'bytes' && each.exchange('').forLimit !== undefined && configured?.maxBuffer === undefined
    if (needsLimit && (await acceptsPing(addresses[0]!, defaultMaxBuffer + 1, replyTimeout)))
      return {
        ...unsuitable('the server accepts longer frames than by default'),
        remedy: 'use --configured jute.maxbuffer=N',
      }
    const lines = linesFor(each, options)
    if (each.combination === undefined && each.kind !== 'replication') await servers.runWith(lines)
    else if (!(await servers.tryRunWith(lines)))
      return unsuitable(`the server exits with ${lines.join(', ')}`)
    if (setsInterval(each, options) && !(await this.obeysInterval(parts, target, replyTimeout)))
      return unsuitable(`the server ignores ${reaping[0]!} in zoo.cfg and in JAVA_TOOL_OPTIONS`)
    if (each.combination?.route.isLocal !== true) return undefined
    this.hasLocalSessions ??= await hasLocalSessions(addresses, replyTimeout)
    return this.hasLocalSessions
      ? undefined
      : unsuitable('the server ignores localSessionsEnabled in zoo.cfg')
  }

  private async obeysInterval(
    { servers, suiteRoot }: Parts,
    { missing, faulty }: Target,
    replyTimeout: number,
  ): Promise<boolean> {
    const offers = (feature: Feature) => !missing.has(feature) && !faulty.has(feature)
    const ask = (request: Request) => askWithin(servers.clientOn(1)!, request, replyTimeout)
    this.reapsOften ??= await reapsOften(ask, suiteRoot.root, offers)
    return this.reapsOften
  }
}
