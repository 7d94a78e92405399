/** Finds what no animation may show, whatever the reader has done: unknown servers or clients, and events that didn't happen. */
import { captionsOf } from '../../../src/site/animation/captions.js'
import type { Player } from '../../../src/site/animation/player.js'
import type { Picture } from '../../../src/site/animation/picture.js'

export const countLeaders = ({ servers }: Picture): number =>
  servers.filter(({ role }) => role === 'leading').length

function isImpossible(text: string, before: Picture, { servers, clients, tree = [] }: Picture): boolean {
  const sids = [...text.matchAll(/\bservers? ((?:\d+(?:, | and )?)+)/gi)].flatMap(([, list]) =>
    list!.match(/\d+/g)!,
  )
  const names = [...text.matchAll(/\b[Cc]lient ([A-Z]|\d+)\b/g)].map(([, name]) => name!)
  const [, expired] = /^Client (\w) was silent/.exec(text) ?? []
  const [, owner] = /^Client (\d).* deletes its znode/.exec(text) ?? []
  const owns = (znodes: Picture['tree'] = []) => znodes.some((znode) => znode.owner === owner)
  return (
    // A missing name leaves two spaces.
    /undefined|null|NaN| {2}/.test(text) ||
    sids.some((sid) => !servers.some(({ name }) => name === sid)) ||
    names.some((name) => !clients.some((client) => client.name === name)) ||
    clients.some(({ name, sessionLeft }) => name === expired && sessionLeft !== null) ||
    (owner !== undefined && (!owns(before.tree) || owns(tree)))
  )
}

/** Checks the sentence of each step, and each caption. */
export function findImpossibleClaims({ frames, scenes, interventions, caption }: Player): readonly string[] {
  const sections = [...scenes, ...interventions.map(({ at }) => ({ from: at }))]
  const steps = frames.map(({ text }, at) => ({ text, from: at, to: at }))
  return [...steps, ...captionsOf(frames, sections), caption]
    .filter(({ text, from, to }) =>
      isImpossible(text, frames[Math.max(0, from - 1)]!.picture, frames[to]!.picture),
    )
    .map(({ text }) => text)
}
