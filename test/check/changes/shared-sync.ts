/** Wrong: the leader's answer to an earlier sync may have left before a write that the later sync must show. */
import {
  type AnswersContext,
  type AnswersEvent,
  forwardSync,
  type Waiting,
} from '../../../spec/answers/answers-machine.js'
import { named } from '../../../spec/notation/named.js'
import { defineVariant, provide } from '../../../spec/variants/index.js'

const { does } = named<AnswersContext, AnswersEvent>()
const isOpenSync = ({ kind, isReady }: Waiting) => kind === 'sync' && !isReady

const forwardFirst = does<'ASK'>((server, event) =>
  server.waiting.filter(isOpenSync).length === 1 ? forwardSync(server, event) : server,
)
const finishAll = does((server) => ({
  ...server,
  waiting: server.waiting.map((each) => ({ ...each, isReady: each.isReady || isOpenSync(each) })),
}))

export const variant = defineVariant({
  id: 'shared-sync',
  title: 'one SYNC answers all syncs of a learner',
  forbidden: [],
  bounds: {},
  machines: { answers: provide({ actions: { forwardSync: forwardFirst, finishSync: finishAll } }) },
})
