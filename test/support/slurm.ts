/** A Slurm cluster of this machine, from Debian's packages, in a scratch folder. */
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { hostname } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { ExecutionContext } from 'ava'
import { freePorts } from '../../src/base/io/free-ports.js'

export const hasSlurm = ['munged', 'slurmctld', 'slurmd'].every((name) => existsSync(join('/usr/sbin', name)))

/** Starts the cluster. @returns the environment for `sbatch` and others */
export async function startSlurm(t: ExecutionContext, folder: string): Promise<NodeJS.ProcessEnv> {
  const [controller, node] = await freePorts(2)
  const path = (name: string) => join(folder, name)
  const host = hostname().split('.')[0]!
  for (const name of ['state', 'spool']) mkdirSync(path(name))
  writeFileSync(path('munge.key'), randomBytes(128), { mode: 0o400 })
  const settings = {
    ClusterName: 'zoospec',
    SlurmctldHost: `${host}(127.0.0.1)`,
    SlurmctldPort: controller,
    SlurmdPort: node,
    SlurmUser: 'root',
    SlurmdUser: 'root',
    AuthType: 'auth/munge',
    AuthInfo: `socket=${path('munge.socket')}`,
    CredType: 'cred/munge',
    StateSaveLocation: path('state'),
    SlurmdSpoolDir: path('spool'),
    SlurmctldPidFile: path('slurmctld.pid'),
    SlurmdPidFile: path('slurmd.pid'),
    SlurmctldLogFile: path('slurmctld.log'),
    SlurmdLogFile: path('slurmd.log'),
    ProctrackType: 'proctrack/linuxproc',
    TaskPlugin: 'task/none',
    MpiDefault: 'none',
    SelectType: 'select/cons_tres',
    SelectTypeParameters: 'CR_CPU',
    ReturnToService: 2,
  }
  const lines = Object.entries(settings).map(([key, value]) => `${key}=${value}`)
  lines.push(`NodeName=${host} NodeAddr=127.0.0.1 CPUs=2 State=UNKNOWN`)
  lines.push(`PartitionName=all Nodes=${host} Default=YES MaxTime=INFINITE State=UP`)
  writeFileSync(path('slurm.conf'), `${lines.join('\n')}\n`)
  const munge = [
    'key-file=munge.key',
    'socket=munge.socket',
    'pid-file=munged.pid',
    'log-file=munged.log',
    'seed-file=munge.seed',
  ]
  const daemons = [
    ['munged', '--foreground', '--force', ...munge.map((each) => `--${each.replace('=', `=${folder}/`)}`)],
    ['slurmctld', '-D', '-f', path('slurm.conf')],
    ['slurmd', '-D', '-f', path('slurm.conf')],
  ]
  const env = { ...process.env, SLURM_CONF: path('slurm.conf') }
  for (const [name = '', ...args] of daemons) {
    const daemon = spawn(join('/usr/sbin', name), args, { env, stdio: 'ignore' })
    t.teardown(() => daemon.kill('SIGKILL'))
    if (name === 'munged') while (!existsSync(path('munge.socket'))) await sleep(20)
  }
  const isIdle = () =>
    spawnSync('sinfo', ['-h', '-o', '%t'], { env, encoding: 'utf8' }).stdout.trim() === 'idle'
  while (!isIdle()) await sleep(200)
  return env
}

/** Waits until no job is left. */
export async function allJobsEnded(env: NodeJS.ProcessEnv): Promise<void> {
  while (execFileSync('squeue', ['-h'], { env, encoding: 'utf8' }).trim() !== '') await sleep(300)
}
