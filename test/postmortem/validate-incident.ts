/** The properties of a post-mortem, on one incident. */
import { relative, sep } from 'node:path'
import { Random } from '../../src/base/random/random.js'
import { noPaint } from '../../src/base/text/colors.js'
import { formatReport } from '../../src/cli/postmortem/format-report.js'
import { saveLost } from '../../src/cli/postmortem/save-lost.js'
import type { Act } from '../../src/postmortem/causes/acts.js'
import { type Postmortem, postmortem } from '../../src/postmortem/postmortem.js'
import { noCompression } from '../../src/simulate/ensemble/simulated-member.js'
import { newFolder, removeFolder } from '../support/folders.js'
import { filesIn, writesInFile, writesInTree } from './find-writes.js'
import { Repairer } from './follow-advice.js'
import { type Image, OperatedEnsemble } from './operated-ensemble.js'
import { type ActName, type Incident, shuffled } from './operator.js'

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
  await ensemble.pass(100)
  for (const machine of ensemble.machines) machine.start()
  await ensemble.pass(8000, () => ensemble.isServing)
  return servedBy(ensemble)
}

const reading = { compression: noCompression, progress: () => {} }

function examine({ machines }: OperatedEnsemble, hasLogs: boolean): Postmortem {
  const ids = machines.map(({ image }) => image.myid)
  const names = ids.map((id, at) => (ids.indexOf(id) === ids.lastIndexOf(id) ? String(id) : `zk${at + 1}`))
  return postmortem(
    machines.map((machine, at) => machine.copy(names[at]!, hasLogs)),
    reading,
  )
}

const removals: readonly ActName[] = [
  'empties',
  'rolls back',
  'restores',
  'deletes logs',
  'deletes snapshots',
  'removes the newest log',
  'restores dataDir without dataLogDir',
  'changes dataLogDir',
  'brings another ensemble’s folder',
]

/** The operator's acts for which the words of a cause are true. */
const truths: Partial<Record<Act['kind'], readonly ActName[]>> = {
  standalone: ['runs standalone'],
  lists: ['shortens the list of members', 'scales down and up again'],
  dataLogDir: ['changes dataLogDir'],
  emptied: removals,
  'set back': removals,
}

/** The simulated servers have none of Apache's bugs. */
function falseCauses({ findings, servers }: Postmortem, done: Incident['done']): string[] {
  return findings.flatMap(({ act, isLikely, bugs }) => {
    if (act === undefined) return isLikely ? bugs[0]!.id : []
    const fitting = done.filter(({ name }) => truths[act.kind]?.includes(name))
    const touched = fitting.flatMap(({ chosen }) => chosen.map(({ number }) => servers[number - 1]!.name))
    const isTrue =
      act.kind === 'lists' ? fitting.length > 0 : act.servers.every((name) => touched.includes(name))
    return isTrue ? [] : `${act.kind} on ${act.servers.join()}`
  })
}

const alarmsIn = ({ report }: Postmortem): string[] =>
  formatReport(report, { paint: noPaint, isWhole: true }).match(/.*\b(lost|[Ss]top|FAULT)\b.*/g) ?? []

/** BROADCAST-14: a server that was stopped while it synchronized may need this step, because Apache would refuse to start. */
export function isDueRepair(alarm: string, images: readonly Pick<Image, 'files'>[]): boolean {
  const server = /Stop server (\d+), and write that file again:$/.exec(alarm)?.[1]
  const files = [...(images[Number(server) - 1]?.files ?? [])]
  const read = (name: string) => Number(files.find(([path]) => path.endsWith(name))?.[1].toString())
  return read('currentEpoch') < read('acceptedEpoch')
}

/** Clients write between the copies. Minutes pass only now and then, because they take long to simulate. */
async function copyApart(ensemble: OperatedEnsemble, hasLogs: boolean, random: Random): Promise<Postmortem> {
  const files = []
  for (const machine of shuffled(ensemble.machines, random)) {
    files.push(machine.copy(String(machine.number), hasLogs))
    await writeFor(ensemble, random.below(3000))
    await ensemble.pass(random.below(8) === 0 ? 120_000 : random.below(12_000))
  }
  return postmortem(files, reading)
}

async function writeFor(ensemble: OperatedEnsemble, milliseconds: number): Promise<void> {
  ensemble.startClients()
  await ensemble.pass(milliseconds)
  ensemble.stopClients()
  await ensemble.pass(300)
}

export async function validateIncident({ seed, ensemble, done, story }: Incident) {
  const { machines, acknowledged } = ensemble
  const images = machines.map(({ image }) => image)
  const hasLogs = seed % 2 === 0
  const found = examine(ensemble, hasLogs)
  const { report } = found
  const folder = newFolder()
  let recovered: Map<string, Buffer>
  try {
    saveLost(found, folder)
    recovered = new Map(
      [...filesIn(folder)].map(([path, bytes]) => [relative(folder, path).replaceAll(sep, '/'), bytes]),
    )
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

  const steps = report.verdict === 'clean' ? report.advice.map(({ text }) => text).join() : ''
  const voter = /start server (\S+), which has the newest/.exec(steps)?.[1]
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
    (report.trees ?? []).map(({ file }) => file!).filter((file) => !recovered.has(file)),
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
  expectNone(falseCauses(found, done), '4: causes that did not happen')
  await writeFor(ensemble, 400)
  const next = examine(ensemble, hasLogs).report
  if (next.verdict !== 'clean') failures.push(`5: not clean after the advice: ${next.sentence}`)
  if (done.length === 0) {
    const apart = await copyApart(ensemble, hasLogs, new Random(seed, 4))
    const alarms = [...alarmsIn(found).filter((alarm) => !isDueRepair(alarm, images)), ...alarmsIn(apart)]
    expectNone(alarms, '6: alarms about healthy servers')
    if (apart.report.verdict !== 'clean')
      failures.push(`6: copies of different times: ${apart.report.sentence}`)
  }
  return { failures, report, story, lost: lost.length }
}
