/** The properties of a post-mortem, on the incident of one seed. */
import { Random } from '../../src/base/random/random.js'
import { saveLost } from '../../src/cli/postmortem/save-lost.js'
import { postmortem } from '../../src/postmortem/postmortem.js'
import { noCompression } from '../../src/simulate/ensemble/simulated-member.js'
import { newFolder, removeFolder } from '../support/folders.js'
import { filesIn, writesInFile, writesInTree } from './find-writes.js'
import { backupOf, Repairer } from './follow-advice.js'
import { type Image, OperatedEnsemble } from './operated-ensemble.js'
import { drawIncident } from './operator.js'

const writesIn = (files: Iterable<readonly [string, Buffer]>): Set<string> =>
  new Set([...files].flatMap(([path, bytes]) => writesInFile(path, bytes)))

const treesOf = ({ machines }: OperatedEnsemble): string[][] =>
  machines.flatMap(({ process }) =>
    process?.core === undefined ? [] : [writesInTree(process.core.context.parts.state.tree).sort()],
  )

/** The writes that every serving server has. */
function servedBy(ensemble: OperatedEnsemble): Set<string> {
  const [first = [], ...others] = treesOf(ensemble)
  return new Set(first.filter((write) => others.every((tree) => tree.includes(write))))
}

/** What the servers settle on if all of them just start. @param first the place of one that must not miss the election */
async function settledHistory(seed: number, images: readonly Image[], first: number): Promise<Set<string>> {
  const ensemble = new OperatedEnsemble(seed, images)
  ensemble.queue.now = 3_600_000
  ensemble.machines[first]?.start()
  await ensemble.wait(100)
  for (const machine of ensemble.machines) machine.start()
  await ensemble.wait(8000, () => ensemble.isServing)
  return servedBy(ensemble)
}

export async function judgeIncident(seed: number) {
  const { ensemble, done, story } = await drawIncident(seed)
  const { machines, acknowledged } = ensemble
  const images = machines.map(({ image }) => image)
  const hasLogs = seed % 2 === 0
  const files = machines.map((machine, at) => {
    const { myid } = images[at]!
    const isShared = images.filter((image) => image.myid === myid).length > 1
    return machine.copy(isShared ? `zk${machine.number}` : String(myid), hasLogs)
  })
  const found = postmortem(files, { compression: noCompression, progress: () => {} })
  const { report } = found
  const folder = newFolder()
  let recovered: Map<string, Buffer>
  try {
    saveLost(found, folder)
    recovered = filesIn(folder)
  } finally {
    removeFolder(folder)
  }
  const saved = writesIn(recovered)
  const existing = [...writesIn(images.flatMap((image) => [...image.files]))].filter((write) =>
    acknowledged.has(write),
  )
  const failures: string[] = []
  const expectNone = (writes: readonly string[], what: string) => {
    if (writes.length > 0) failures.push(`${what}: ${writes.length}, such as ${writes[0]}`)
  }

  const voter = /if server (\S+) takes part/.exec(report.sentence)?.[1]
  const settled = await settledHistory(
    seed,
    images,
    report.servers.findIndex(({ name }) => name === voter),
  )
  const lost = existing.filter((write) => !settled.has(write))
  expectNone(report.verdict === 'clean' ? lost : [], '1: clean despite lost writes')
  expectNone(
    lost.filter((write) => !saved.has(write)),
    '1: lost writes that are not saved',
  )
  expectNone(
    (report.trees ?? [])
      .map(backupOf)
      .filter((name) => ![...recovered.keys()].some((path) => path.endsWith(name))),
    '1: trees of the report that have no backup',
  )

  const repairer = new Repairer(ensemble, report, recovered, new Random(seed, 3))
  await repairer
    .repair()
    .catch((error: Error) => failures.push(`2: the advice can't be followed: ${error.message}`))
  const states = machines.map(
    ({ process, failure }) => failure ?? (process?.core === undefined ? 'waits' : 'serves'),
  )
  if (!ensemble.isServing) failures.push(`2: not one ensemble after the advice: ${states.join('; ')}`)
  else if (new Set(treesOf(ensemble).map(String)).size > 1)
    failures.push('2: the trees differ after the advice')
  const served = servedBy(ensemble)
  expectNone(
    existing.filter((write) => !served.has(write) && !(repairer.hasSaved && saved.has(write))),
    '2: writes that are neither served nor saved after the advice',
  )

  if (done.length === 0 && report.verdict === 'fault') failures.push('3: a fault without an operator')
  return { failures, report, done, story, files, hasLogs, lost: lost.length }
}
