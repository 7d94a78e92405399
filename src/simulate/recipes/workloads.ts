/** The recipes that `zoospec simulate --recipes` knows. */
import { BarrierWorkload } from './barrier-workload.js'
import { CounterWorkload } from './counter-workload.js'
import { LeaderWorkload } from './leader-workload.js'
import { LockWorkload } from './lock-workload.js'
import { MembershipWorkload } from './membership-workload.js'
import { QueueWorkload } from './queue-workload.js'
import type { WorkloadFactory } from './recipe-workload.js'
import { SemaphoreWorkload } from './semaphore-workload.js'
import { SharedLockWorkload } from './shared-lock-workload.js'
import { TopicWorkload } from './topic-workload.js'

export type Workloads = Readonly<Record<string, WorkloadFactory>>

export const workloads: Workloads = {
  lock: (state) => new LockWorkload(state),
  'shared-lock': (state) => new SharedLockWorkload(state),
  semaphore: (state) => new SemaphoreWorkload(state),
  counter: (state) => new CounterWorkload(state),
  barrier: (state) => new BarrierWorkload(state),
  queue: (state) => new QueueWorkload(state),
  topic: (state) => new TopicWorkload(state),
  leader: (state) => new LeaderWorkload(state),
  membership: (state) => new MembershipWorkload(state),
}
