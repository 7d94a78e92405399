/** Runs a member of an ensemble in this process. */
import { readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import type { Logger } from '../../base/platform/logger.js'
import type { ServerConfig } from '../config/config.js'
import { ConfigError } from '../config/config-error.js'
import type { EnsembleConfig } from '../config/ensemble-config.js'
import { Configuration } from '../ensemble/configuration.js'
import { openElection } from '../ensemble/election-service.js'
import { EnsembleServer } from '../ensemble/ensemble-server.js'
import { MemberTrace } from '../ensemble/member-trace.js'
import { NameCache } from '../ensemble/name-cache.js'
import { LimitedLogger } from '../repeat-limit.js'
import { reportOpenAccess } from '../report-open-access.js'
import { isForbidden, permissionAdvice, reasonOf } from '../storage/errors.js'
import type { Tracer } from '../trace/trace-event.js'
import { clientSasl } from './client-sasl.js'
import { findOwnLine, listsOnDisk } from './disk/configuration-files.js'
import { withOwner } from './disk/file-owners.js'
import { startMeasured } from './prometheus/start-measured.js'
import { outsideOf } from './server.js'
import { peerNetworks } from './peers/peer-security.js'
import { systemNames } from './tls/named-host.js'
import { decodeText } from '../../base/text/decode-text.js'

interface MemberOptions {
  readonly config: ServerConfig
  readonly ensemble: EnsembleConfig
  readonly logger: Logger
  /** Its number in the ensemble. */
  readonly sid: bigint
  /** The path of `zoo.cfg`. With `reconfigEnabled`, newer configurations of the ensemble are copied beside it. */
  readonly configFile?: string | undefined
  /** Called for every step of its roles, and for its clients' requests and replies. */
  readonly tracer?: Tracer | undefined
}

/** Starts a member. Rejects when the data can't be read, or a port can't be had. */
export async function startMember({
  config,
  ensemble,
  sid,
  logger,
  tracer,
  configFile,
}: MemberOptions): Promise<EnsembleServer> {
  const dataDir = resolve(config.dataDir)
  const dataLogDir = config.dataLogDir === null ? null : resolve(config.dataLogDir)
  const whole = { ...config, dataDir, dataLogDir }
  const outside = { ...outsideOf(whole, logger), sasl: await clientSasl(whole, logger) }
  const { clock } = outside
  const trace = tracer && new MemberTrace(tracer, () => clock.steady(), sid, tracer)
  const isVersioned = config.reconfigEnabled
  const files = listsOnDisk(sid, ensemble, configFile, whole, logger)
  const own = findOwnLine(sid, ensemble, configFile, dataDir)
  const configuration = new Configuration(ensemble, { isVersioned, logger, files, own })
  const hosts = () => hostsOf(configuration)
  const limitedLogger = new LimitedLogger(logger, clock)
  const names = new NameCache(systemNames.resolve, hosts, clock, limitedLogger)
  const reverseNames = new NameCache(systemNames.reverse, hosts, clock, limitedLogger)
  const networks = await peerNetworks(whole, hosts, clock, limitedLogger, {
    resolve: names.resolve,
    reverse: reverseNames.resolve,
  })
  const server = new EnsembleServer(
    {
      ...outside,
      network: networks.quorum,
      elect: (decided, deserted) =>
        openElection(
          { sid, configuration, config, network: networks.election, names, clock, logger, trace },
          decided,
          deserted,
        ),
    },
    {
      config: whole,
      logger,
      sid,
      configuration,
      ...(trace === undefined ? {} : { trace }),
    },
  )
  reportOpenAccess(whole, logger)
  await startMeasured(server, whole, logger)
  return server
}

/** The hosts of all servers, as their lines name them. */
function hostsOf({ active, seen }: Configuration): readonly string[] {
  const members = [...active.members.values(), ...seen.members.values()]
  return [...new Set(members.flatMap(({ quorum }) => quorum.map(({ host }) => host)))]
}

/** SESSION-12: it is one byte of each session's id. */
const greatestOwnSid = 255n

/**
 * Reads this member's sid from the file `myid` in `dataDir`.
 * @param membersFile the file that lists the servers
 * @param zooCfg its path, beside which a server that is being added has its line
 * @throws ConfigError if there is none, or the ensemble doesn't have it
 */
export function readSid(
  dataDir: string,
  ensemble: EnsembleConfig,
  membersFile: string,
  zooCfg?: string,
): bigint {
  const { members, version = 0n } = ensemble
  const file = join(dataDir, 'myid')
  const known = [...members.keys()].join(', ')
  const advice = `expected the number of one of this ensemble's servers: ${known}`
  let text: string
  try {
    ;[text = ''] = decodeText(readFileSync(file)).split('\n')
  } catch (error) {
    const next = isForbidden(error) ? `. ${permissionAdvice}` : `; ${advice}`
    throw new ConfigError(`${file} can't be read (${reasonOf(withOwner(error))})${next}`)
  }
  const sid = /^\d{1,19}$/.test(text.trim()) ? BigInt(text.trim()) : undefined
  if (sid !== undefined && sid > greatestOwnSid)
    throw new ConfigError(
      `${file} holds ${sid}; expected 0 to ${greatestOwnSid}: ids of sessions begin with it`,
    )
  if (sid !== undefined && findOwnLine(sid, ensemble, zooCfg, dataDir) !== undefined) return sid
  if (sid !== undefined && version > 0n)
    throw new ConfigError(
      `${file} holds ${sid}, but ${membersFile} lists only the servers ${known}: a reconfig has removed server ${sid}, or not added it yet. To use it again, replace the line dynamicConfigFile in its zoo.cfg by the lines of these servers and server.${sid}=HOST:PORT:PORT:observer, start it, and make it a participant by reconfig`,
    )
  throw new ConfigError(`${file} holds ${JSON.stringify(text.slice(0, 40))}; ${advice}`)
}
