/**
 * Checks real servers after a scenario: all serve, and all have the same tree, with every acknowledged write and without ephemerals of
 * ended sessions. Then it crashes all of them and checks again.
 */
import type { BrokenRule } from '../../simulate/on-servers/follow-path.js'
import type { ProxiedEnsemble } from '../io/proxied-ensemble.js'
import { differenceOf, readTree, type Tree } from './compare-trees.js'
import { leadersOfOneEpoch } from './two-leaders.js'
import { untilServing } from './until-serving.js'
import { ephemeralOf, pathOf, type Writers } from './writers.js'

export async function checkFinalState(
  ensemble: ProxiedEnsemble,
  writers: Writers,
): Promise<BrokenRule | undefined> {
  const before = await checkServers(ensemble, writers)
  if (before !== undefined) return before
  await writers.close(ensemble.server(1).clientPort)
  const left = await ephemeralLeft(ensemble, writers)
  if (left !== undefined) return left
  await ensemble.killAll()
  const after = await checkServers(ensemble, writers)
  return after && { ...after, found: `after a crash of all, ${after.found}` }
}

async function checkServers(ensemble: ProxiedEnsemble, writers: Writers): Promise<BrokenRule | undefined> {
  const silent = await untilServing(ensemble)
  if (silent !== undefined) return silent
  const twoLeaders = leadersOfOneEpoch(ensemble)
  if (twoLeaders !== undefined) return twoLeaders
  const trees = await readTrees(ensemble)
  if ('rule' in trees) return trees
  const isLost = (write: number) => [...trees.values()].every((tree) => !tree.has(pathOf(write)))
  const [acknowledged] = writers.acknowledged.filter(isLost)
  if (acknowledged !== undefined) return lost('SERVICE-20', acknowledged, 'acknowledged')
  const [seen] = [...writers.seen].filter(isLost)
  if (seen !== undefined) return lost('SERVICE-24', seen, 'read by a client')
  const difference = differenceOf(trees)
  return difference === undefined ? undefined : { rule: 'BROADCAST-74', found: difference }
}

const lost = (rule: string, write: number, how: string): BrokenRule => ({
  rule,
  found: `write ${write} was ${how}, and is lost: no server has ${pathOf(write)}`,
})

async function readTrees(ensemble: ProxiedEnsemble): Promise<ReadonlyMap<number, Tree> | BrokenRule> {
  const trees = new Map<number, Tree>()
  for (const name of ensemble.names) {
    const tree = await readTree(ensemble.server(name).clientPort)
    if (tree === undefined)
      return { rule: 'BROADCAST-85', found: `server ${name} serves, but does not answer a client` }
    trees.set(name, tree)
  }
  return trees
}

async function ephemeralLeft(ensemble: ProxiedEnsemble, writers: Writers): Promise<BrokenRule | undefined> {
  const trees = await readTrees(ensemble)
  if ('rule' in trees) return trees
  for (const [name, tree] of trees)
    for (const path of writers.numbers.map(ephemeralOf))
      if (tree.has(path))
        return { rule: 'SERVICE-56', found: `server ${name} has ${path}, whose session has ended` }
  return undefined
}
