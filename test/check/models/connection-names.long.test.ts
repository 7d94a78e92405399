/** The texts of steps: the right server, and the data that it writes. */
// runner: computes
import test from 'ava'
import { majority } from '../../../spec/quorum/quorum.js'
import { formatPart } from '../../../src/check/model/changes.js'
import type { Model } from '../../../src/check/model/model.js'
import { stepLines } from '../../../src/check/model/step-lines.js'
import { ModelWalk } from '../../../src/check/replay/model-walk.js'
import { networkModel } from '../../../src/check/spaces/network-model.js'
import { broadcast } from '../../../src/check/models/broadcast-model.js'
import { composed } from '../../../src/check/models/composed-model.js'
import { electionModel } from '../../../src/check/models/election-model.js'
import { ensemble } from '../../../src/check/models/ensemble-model.js'
import { Random } from '../../../src/base/random/random.js'

/** All that is told on random walks of a model: its steps, what they change and send, and its states. */
function toldBy<State, Action>(model: Model<State, Action>): readonly string[] {
  const told: string[] = []
  for (let seed = 1; seed <= 12; seed++) {
    const random = new Random(seed)
    const walk = new ModelWalk(model)
    for (let step = 0; step < 60; step++) {
      const actions = model.actions(walk.state)
      if (actions.length === 0) break
      for (const taken of walk.take([actions[random.below(actions.length)]]).steps)
        told.push(taken.text, ...stepLines(taken, model.processes))
    }
    told.push(...Object.entries(model.show(walk.state)).map(([name, part]) => `${name}: ${formatPart(part)}`))
  }
  return told
}

const bounds = { servers: 3, observers: 1, crashes: 2, partitions: 2, transactions: 2, forwarded: 1 }
const history = { zxid: 0, peerEpoch: 0 }
const voters = [1, 2, 3]
const models: readonly (readonly [string, () => readonly string[]])[] = [
  ['ensemble', () => toldBy(networkModel(ensemble({ ...bounds, epochs: 3 })))],
  // Of the disks that earlier epochs may have left, few: a walk begins with one of all.
  ['broadcast', () => toldBy(networkModel(broadcast({ ...bounds, committed: 0, saved: false })))],
  ['composed', () => toldBy(networkModel(composed(bounds)))],
  [
    'election',
    () => {
      const setup = {
        ensemble: { quorums: [majority(voters)], observers: [4] },
        histories: [1, 2, 3, 4].map(() => history),
      }
      const limits = { rounds: 3, crashes: 2, lapses: 2, epochs: 1, capacity: 1, repeats: false }
      return toldBy(networkModel(electionModel({ ...setup, ...limits })))
    },
  ],
]
for (const [name, tell] of models)
  test(`${name}: observer 4 is always called an observer, and each thing has one name`, (t) => {
    const told = tell()
    t.true(told.some((text) => text.includes('observer 4')))
    for (const text of told) {
      t.false(/\bserver 4|\bfollower 4|\bservers [\d, and]*4|\[-\]|\(nothing\)|…/.test(text), text)
      if (/ (writes|cuts) /.test(text) && !text.includes(': '))
        t.regex(text, /writes \d+ to (acceptedEpoch|currentEpoch)|(to|from) its log|a snapshot of 0x/)
      t.false(text.includes('completes a write'), text)
    }
  })
