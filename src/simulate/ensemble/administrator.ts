/** The workload of a simulated superuser: sends the `reconfig` requests of the fault schedule, and filler requests in between. */
import type { Request } from '../../../spec/vocabulary/index.js'
import { memberLine } from './config-file.js'
import type { Fault } from './fault.js'
import type { Requests } from './workload.js'

type ReconfigureFault = Extract<Fault, { readonly type: 'reconfigure' }>

export class Administrator implements Requests {
  /** The next `reconfig`. A newer one replaces it. */
  private wanted: Request | undefined

  constructor(private readonly password: string) {}

  get identity(): Request {
    return { op: 'auth', authType: 0, scheme: 'digest', auth: Buffer.from(`super:${this.password}`) }
  }

  reconfigure({ voters, observers, moved }: ReconfigureFault): void {
    const line = (role: 'participant' | 'observer') => (sid: number) =>
      memberLine(sid, role, moved.includes(sid))
    const newMembers = [...voters.map(line('participant')), ...observers.map(line('observer'))].join()
    this.wanted = { op: 'reconfig', joiningServers: null, leavingServers: null, newMembers, curConfigId: -1n }
  }

  newSession(): void {}

  next(): Request {
    const { wanted } = this
    this.wanted = undefined
    return wanted ?? { op: 'exists', path: '/r0', watch: false }
  }

  write(): Request {
    return { op: 'setData', path: '/r0', data: Buffer.from('changed by an administrator'), version: -1 }
  }

  answered(): void {}
}
