/** The ensembles of the chapters. Their elections exchange single messages. */
import type { Variant } from '../../../../spec/variants/variant.js'
import { EnsembleFilm } from '../ensemble/ensemble-film.js'
import { endlessModel } from '../ensemble/ensemble-model.js'
import { settle } from '../film-maker.js'
import { Storyteller } from './chapter.js'

/** All servers are down. */
export const stoppedEnsemble = (servers: number): Storyteller =>
  new Storyteller(new EnsembleFilm(endlessModel('composed', { servers })))

/** The last server leads, and all serve. With `hasWrite` all of them have write 1. */
export function servingEnsemble(servers: number, hasWrite = false, variant?: Variant): Storyteller {
  const model = endlessModel('composed', { servers }, variant)
  const before = new EnsembleFilm(model)
  for (let server = 1; server <= servers; server++) before.do(`start ${server}`, before.end)
  settle(before)
  if (hasWrite) {
    before.do(`write ${servers}`)
    settle(before)
  }
  return new Storyteller(new EnsembleFilm(model, before.state))
}
