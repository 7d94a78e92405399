/** Carries out the steps of a post-mortem on simulated servers, sentence by sentence as they are printed. */
import { basename } from 'node:path'
import type { Random } from '../../src/base/random/random.js'
import type { Report } from '../../src/postmortem/report.js'
import type { Machine, OperatedEnsemble } from './operated-ensemble.js'
import { shuffled } from './operator.js'

/** Milliseconds after which an operator stops waiting for servers. */
const maxWaitMs = 20_000
const servers = String.raw`servers? ((?:zk)?\d(?:(?:, | and )(?:zk)?\d)*)`

export class Repairer {
  /** Whether a step has asked for `--recover`. */
  hasSaved = false

  /** @param saved the files of `--recover`, by their paths in its folder */
  constructor(
    private readonly ensemble: OperatedEnsemble,
    private readonly report: Report,
    private readonly saved: ReadonlyMap<string, Buffer>,
    private readonly random: Random,
  ) {}

  /** Servers that no step has started start last, in any order. */
  async repair(): Promise<void> {
    this.ensemble.isCareless = false
    for (const { text, commands } of this.report.advice) {
      for (const sentence of text.split(/(?<=\.) /)) await this.follow(sentence)
      for (const command of commands) this.run(command)
    }
    await this.startEach(this.ensemble.machines)
    await settle(this.ensemble)
  }

  private async follow(sentence: string): Promise<void> {
    const { machines } = this.ensemble
    const after = (words: string) => {
      const names = new RegExp(`^${words} ${servers}`).exec(sentence)?.[1]
      return names?.split(/, | and /).map((name) => this.machineOf(name)) ?? []
    }
    if (sentence.includes('--recover DIR')) this.hasSaved = true
    for (const machine of sentence.startsWith('Stop all servers') ? machines : after('Stop')) machine.stop()
    if (/one list of members|the lines server\.N/.test(sentence))
      for (const machine of after('Stop').length > 0 ? after('Stop') : machines)
        machine.stop().listed = machines.map(({ number }) => number)
    if (sentence.startsWith('Check that their lists'))
      for (const machine of machines.filter(({ image }) => image.listed.length < machines.length))
        machine.stop().listed = machines.map(({ number }) => number)
    if (sentence.includes('into each file myid'))
      for (const machine of after('Stop')) machine.stop().myid = machine.number
    if (sentence.startsWith('Check the myid'))
      for (const machine of machines.filter(({ image, number }) => image.myid !== number))
        machine.stop().myid = machine.number
    for (const machine of after('Create the empty file initialize in the dataDir of')) machine.declareNew()
    await this.startEach(after('(?:Start|Then start|If .*, start)'))
    if (sentence.startsWith('Then start the others')) await this.startEach(machines)
    if (sentence.startsWith('Only then repair by hand')) await this.repairByHand()
    for (const machine of after('If .*, shut down')) machine.stop()
    if (sentence.startsWith('Once all serve, archive')) {
      await settle(this.ensemble)
      for (const machine of machines) machine.archive()
    }
  }

  private run(command: string): void {
    const [program, ...words] = command.split(' ')
    if (program === 'tar' || program === 'npx' || program === 'mkdir') return
    const machine = this.ensemble.machines[Number(/\/zk(\d)\//.exec(command)![1]) - 1]!
    if (machine.process !== undefined) throw new Error(`its server still runs: ${command}`)
    const { files } = machine.stop()
    if (program === 'echo') files.set(words[2]!, Buffer.from(`${words[0]}\n`))
    else if (program === 'cp')
      files.set(`${words[1]}/${basename(words[0]!)}`, this.backup(words[0]!.replace('DIR/', '')))
    else if (words[0]!.endsWith('/log.*'))
      for (const [path, bytes] of [...files].filter(([each]) => each.startsWith(words[0]!.slice(0, -1)))) {
        files.delete(path)
        files.set(`${words[1]}/${basename(path)}`, bytes)
      }
    else if (program === 'rm' || program === 'mv') {
      for (const path of files.keys()) if (`${path}/`.startsWith(`${words[0]}/`)) files.delete(path)
    } else throw new Error(`no such command: ${command}`)
  }

  /** As docs/backup.md describes it. */
  private async repairByHand(): Promise<void> {
    const { ensemble, random } = this
    const trees = this.report.trees ?? []
    const tree = trees.length === 0 ? undefined : random.pick(trees)
    const kept = tree === undefined ? ensemble.machines[0]! : this.machineOf(random.pick(tree.servers))
    for (const machine of ensemble.machines) machine.stop().files.clear()
    for (const machine of ensemble.machines) if (machine !== kept) machine.declareNew()
    if (tree !== undefined)
      kept.stop().files.set(`${kept.folders.snapshots}/${basename(tree.file!)}`, this.backup(tree.file!))
    await this.startEach([kept])
    await this.startEach(ensemble.machines)
  }

  private backup(file: string): Buffer {
    const bytes = this.saved.get(file)
    if (bytes === undefined) throw new Error(`--recover has not saved ${file}`)
    return bytes
  }

  /** In any order, and slowly enough for each quorum to elect a leader. */
  private async startEach(machines: readonly Machine[]): Promise<void> {
    const { ensemble, random } = this
    for (const machine of shuffled(machines, random).filter(({ process }) => process === undefined)) {
      machine.start()
      await ensemble.pass(100)
      const running = ensemble.machines.flatMap(({ process }) => process ?? [])
      if (2 * running.length > ensemble.machines.length)
        await ensemble.pass(maxWaitMs, () => running.every(({ core }) => core !== undefined))
    }
  }

  private machineOf(name: string): Machine {
    const { machines } = this.ensemble
    return machines[this.report.servers.findIndex((server) => server.name === name)]!
  }
}

/** Waits until all serve. A server that has accepted the epoch of a failed leader needs one more election (BROADCAST-85). */
async function settle(ensemble: OperatedEnsemble): Promise<void> {
  const isOver = () => ensemble.isServing || ensemble.machines.some(({ process }) => process === undefined)
  await ensemble.pass(maxWaitMs, isOver)
  if (!isOver()) {
    const leader = ensemble.machines.find(({ process }) => process?.isLeader === true)
    leader?.stop()
    leader?.start()
    await ensemble.pass(maxWaitMs, isOver)
  }
  await ensemble.pass(1000)
}
