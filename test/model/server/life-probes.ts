/** Paths through the lives of a standalone server and of a member, on simulated machines. Each returns what operators and peers see. */
import { Readable } from 'node:stream'
import { Random } from '../../../src/base/random/random.js'
import { readConfig } from '../../../src/server/config/read-config.js'
import type { ElectionService } from '../../../src/server/ensemble/ensemble-options.js'
import { configFile } from '../../../src/simulate/ensemble/config-file.js'
import type { SimulatedMember } from '../../../src/simulate/ensemble/simulated-member.js'
import { SimulatedDisk } from '../../../src/simulate/simulated-disk.js'
import { logMessagesTo } from '../../support/loggers.js'
import { SimulatedMachines } from '../../support/simulation/simulated-machines.js'
import type { Probe } from '../support/redirects.js'

const keys = { tickTime: 200, initLimit: 50, 'readonlymode.enabled': true }
const { config, ensemble } = readConfig(configFile([1, 2, 3], 3, keys), 'zoo.cfg')
const ignore = (): void => {}

interface StoppableServer {
  readonly stopped: Promise<void>
  stop(): Promise<void>
  kill(): Promise<void>
}

/** Machines of which server 1 is observed. */
class ObservedMachines extends SimulatedMachines {
  readonly seen: string[] = []
  readonly logger = logMessagesTo(this.seen, 'info', 'warn', 'error')

  constructor() {
    super(new Random(1, 1))
  }

  /** Runs the commands of a path. Each takes a quarter of a tick, and a number lets so many ticks pass. */
  async follow(
    path: string,
    server: StoppableServer,
    disk: SimulatedDisk,
    more: Record<string, () => unknown> = {},
  ) {
    const resume = () => {
      disk.hangs = () => false
      disk.resumeSyncs()
    }
    const commands: typeof more = {
      write: () =>
        this.connect(1)
          .then((client) => client.greet({ timeOut: 4000 }))
          .catch(ignore),
      hang: () => (disk.hangs = () => true),
      resume,
      fail() {
        disk.fault = (operation) => {
          if (operation === 'sync') throw new Error('EIO')
        }
        resume()
      },
      stop: () => server.stop().catch(ignore),
      kill: () => server.kill().catch(ignore),
      ...more,
    }
    void Promise.allSettled([server.stopped]).then(([{ status }]) => this.seen.push(status))
    for (const command of ['1', ...path.split(' ')]) {
      this.seen.push(command)
      if (Number.isNaN(Number(command))) commands[command]!()
      await this.pass((Number(command) || 0.25) * config.tickTime)
    }
    return [...this.seen]
  }
}

export const lifeProbes = [
  'open stop',
  'open hang write stop resume',
  'open hang write fail',
  'open hang write stop fail',
  'hang write fail',
].map(
  (path): Probe =>
    () =>
      followStandalone(path),
)

export const memberProbes = [
  'stop',
  'kill',
  '12 lead desert 12',
  '12 abstain write 2 follow',
  'lead stop',
  'hang lead 6 resume follow',
  'lead write failRestoration 2',
  'follow hang write desert 2 resume 12',
  'follow hang write desert fail',
].map(
  (path): Probe =>
    () =>
      followMember(path),
)

/** The start lasts until `open`. Clients can connect before that, as they can while a second port is being opened. */
function followStandalone(path: string) {
  const [machines, disk] = [new ObservedMachines(), new SimulatedDisk()]
  const { server, listener } = machines.installStandalone(1, disk, config, { logger: machines.logger })
  const listen = listener.listen.bind(listener)
  let open = ignore
  listener.listen = async (...args) => {
    const port = await listen(...args)
    await new Promise<void>((resolve) => (open = resolve))
    return port
  }
  server.start().catch(ignore)
  return machines.follow(path, server, disk, { open: () => open() })
}

/** The path decides the elections: server 1 is to `lead`, or to `follow`, and the others `desert` it. */
function followMember(path: string) {
  const machines = new ObservedMachines()
  const voters: ((leader: bigint) => void)[] = []
  let abstain = ignore
  for (const sid of [1, 2, 3]) {
    const elect = (decided: (leader: bigint) => void) => {
      voters.push(decided)
      return sid === 1
        ? recordElection(machines.seen, (abstained) => (abstain = abstained))
        : recordElection([])
    }
    const holdsSync = (finish: () => void) => {
      machines.queue.after(1, finish)
      return true
    }
    const logging = sid === 1 ? { logger: machines.logger } : {}
    machines.install(sid, { config, ensemble: ensemble!, elect, holdsSync, ...logging }).start()
  }
  return machines.follow(
    path.replaceAll(/lead|follow/g, '$& 1'),
    machines.server(1),
    machines.member(1).disk,
    {
      lead: () => voters.forEach((decide) => decide(1n)),
      follow: () => voters.forEach((decide) => decide(2n)),
      abstain: () => abstain(),
      failRestoration: () => failRestoration(machines.member(1)).catch(ignore),
      desert: () => [2, 3].forEach((sid) => machines.member(sid).crash('kill')),
    },
  )
}

/** This failure arrives while the role lasts. That of a log ends the role first. */
async function failRestoration({ server, disk }: SimulatedMember): Promise<void> {
  const bytes = disk.read((await server!.backup.snapshot()).file)
  disk.fault = (operation) => {
    if (operation === 'rename') throw new Error('EIO')
  }
  await server!.backup.restore(Readable.from([bytes]))
}

/** Peers can't see that a silent server withdraws again, so only changes are recorded. */
function recordElection(seen: string[], onLook?: (abstained: () => void) => void): ElectionService {
  let last = ''
  const record = (conduct: string): void => {
    if (conduct !== last) seen.push((last = conduct))
  }
  return {
    look: (_, abstained) => {
      onLook?.(abstained!)
      record('votes')
    },
    withdraw: () => record('is silent'),
    close: async () => record('is closed'),
    named: ignore,
    established: ignore,
    membersChanged: ignore,
  }
}
