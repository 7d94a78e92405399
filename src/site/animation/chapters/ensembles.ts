/** The initial ensembles of the animated tutorial's chapters. Their model has each election message as a step. */
import type { Variant } from '../../../../spec/variants/variant.js'
import { EnsembleAnimation } from '../ensemble/ensemble-animation.js'
import { endlessModel } from '../ensemble/ensemble-model.js'
import { settle } from '../animator.js'
import { Storyteller } from './chapter.js'

/** All servers are down. */
export const stoppedEnsemble = (servers: number): Storyteller =>
  new Storyteller(new EnsembleAnimation(endlessModel('composed', { servers })))

/** Server 2 leads five servers. Servers 1, 2 and 3 have logged nine writes, and 4 and 5 eight. */
export function unevenEnsemble(): Storyteller {
  const model = endlessModel('composed', { servers: 5 })
  const before = new EnsembleAnimation(model)
  // Server 2 wins the second election, in which server 4 has no data.
  const phases = [
    ['start 1', 'start 2', 'start 3'],
    ['crash 3', 'start 4'],
    ['start 3', 'start 5'],
  ]
  for (const commands of [...phases, Array<string>(8).fill('write 2')]) {
    for (const command of commands) before.do(command, before.end)
    settle(before)
  }
  before.do('write 2')
  // Holds back the ninth proposal to servers 4 and 5. Commands count servers from 1, but `to` counts from 0.
  for (const { id, to, endsAt } of before.animation.flights)
    if (endsAt === undefined && (to === 'server 3' || to === 'server 4')) before.do(`hold ${id}`)
  settle(before)
  return new Storyteller(new EnsembleAnimation(model, before.state))
}

/** The last server leads, and all serve. With `hasWrite` all of them have write 1. */
export function servingEnsemble(servers: number, hasWrite = false, variant?: Variant): Storyteller {
  const model = endlessModel('composed', { servers }, variant)
  const before = new EnsembleAnimation(model)
  for (let server = 1; server <= servers; server++) before.do(`start ${server}`, before.end)
  settle(before)
  if (hasWrite) {
    before.do(`write ${servers}`)
    settle(before)
  }
  return new Storyteller(new EnsembleAnimation(model, before.state))
}
