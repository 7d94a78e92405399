/**
 * A simulated operator who slips while a client writes: deletes logs, restores one member, runs a member standalone, seeds
 * servers from an old copy, and changes lists in any order. Half of the runs change only lists, and must lose no write at all.
 */
import { Random } from '../../../../src/base/random/random.js'
import { chooseList, declareNew } from '../../../../src/simulate/ensemble/data-folder.js'
import { describe, Violation } from '../../../../src/simulate/ensemble/oracle/violation.js'
import { create } from '../../requests.js'
import { hostOf, SimulatedMachines } from '../simulated-machines.js'
import { Machine, sids } from './machine.js'
import { checkLearners, checkOneEnsemble, checkServed } from './oracle.js'

export interface SlipsResult {
  /** The rule and the description of the first violation. */
  readonly violation: string | undefined
  /** What the operator did, in order. */
  readonly story: readonly string[]
  readonly acknowledged: number
}

const acts = 14
/** Milliseconds between two looks of the oracle. */
const samplePeriod = 50
/** Milliseconds in which servers that can elect a leader do so. */
const recoveryBound = 30_000

export async function runSlips(seed: number): Promise<SlipsResult> {
  const operator = new SlippingOperator(seed)
  await operator.run().catch((error: unknown) => operator.fail(error))
  const { violation, story, acknowledged } = operator
  return { violation, story, acknowledged: acknowledged.length }
}

class SlippingOperator {
  violation: string | undefined
  readonly story: string[] = []
  readonly acknowledged: string[] = []
  private readonly random: Random
  private readonly machines: SimulatedMachines
  private readonly all: readonly Machine[]
  private readonly touchesData: boolean
  /** The list that the operator gives to the servers one by one. */
  private planned: readonly number[] = []
  private readonly copies: ((to: Machine) => void)[] = []
  private readonly backups: Buffer[] = []
  private writes = 0
  private isWriting = true

  constructor(seed: number) {
    this.random = new Random(seed, 1)
    this.machines = new SimulatedMachines(new Random(seed, 2))
    this.all = sids.map((sid) => new Machine(this.machines, sid, (error) => this.fail(error)))
    this.touchesData = seed % 2 === 0
  }

  fail(error: unknown): void {
    this.violation ??= error instanceof Violation ? `${error.rule}: ${error.message}` : describe(error)
  }

  async run(): Promise<void> {
    this.repeat(
      () => samplePeriod,
      () => this.sample(),
    )
    this.repeat(
      () => 50 + this.random.below(600),
      () => void this.write(),
    )
    this.planned = sids.slice(0, this.random.pick([1, 2, 3, 3, 3]))
    for (const sid of this.planned)
      this.machine(sid).start(this.planned.length === 1 && this.random.below(2) === 0 ? [] : this.planned)
    await this.machines.until('the first write is acknowledged', () => this.acknowledged.length > 0)
    for (let act = 0; act < acts && this.violation === undefined; act++) {
      await (this.touchesData && this.random.below(2) === 0 ? this.slip() : this.changeMembers())
      await this.pass(this.random.pick([0, 300, 2000, 5000]))
    }
    if (this.violation === undefined) await this.recover()
  }

  private async changeMembers(): Promise<void> {
    const { random } = this
    const choice = random.below(8)
    if (choice < 2) this.plan()
    if (choice === 2) return this.stop(random.pick(this.all))
    if (choice === 3) return this.isolate(sids.filter(() => random.below(2) === 0))
    const chosen = this.planned.filter(() => random.below(2) === 0).map((sid) => this.machine(sid))
    // Two lists are most dangerous while the servers that have one can't reach those that have the other.
    if (choice < 2 && !this.touchesData) this.isolate(chosen.map(({ sid }) => sid))
    for (const machine of chosen)
      await this.restart(machine, () => `with ${this.planned.join(' ')}`, this.planned)
  }

  /** Empty servers that are a quorum found a new ensemble, so a run that must lose nothing has no such list. */
  private plan(): void {
    // A short list can have a quorum that shares no server with a quorum of the earlier list.
    const isShort = !this.touchesData && this.random.below(3) === 0
    const list = sids.filter(() => this.random.below(3) > (isShort ? 1 : 0))
    const empty = list.filter((sid) => this.machine(sid).served.size === 0)
    if (list.length > 0 && (this.touchesData || 2 * empty.length <= list.length)) this.planned = list
  }

  private async slip(): Promise<void> {
    const { random, copies, backups } = this
    const machine = random.pick(this.all.filter(({ sid, isUp }) => isUp || this.planned.includes(sid)))
    const list = this.planned.includes(machine.sid) ? this.planned : machine.list
    const source = random.pick(this.all)
    copies.push(source.copy())
    if (source.backup !== undefined) backups.push(source.backup)
    switch (random.below(6)) {
      case 0:
        return this.restart(machine, () => 'standalone', [])
      case 1:
        return this.restart(machine, () => (machine.empty(), 'empty'), list)
      case 2:
        return this.restart(machine, () => (random.pick(copies)(machine), 'from an old copy'), list)
      case 3:
        if (backups.length === 0) return
        return this.restart(machine, () => machine.restore(random.pick(backups)).then(() => 'restored'), list)
      default:
        return this.restart(machine, () => this.deleteLogs(machine), list)
    }
  }

  /** Deletes all logs, or the newest one. A server that has refused its files before loses its mark instead. */
  private deleteLogs(machine: Machine): string {
    if (machine.hasRefused) {
      machine.remove('/data/version-2/committed')
      machine.served.clear()
      return 'with an override of its refusal'
    }
    const logs = machine.files.filter((path) => path.startsWith('/data/version-2/log.'))
    for (const path of logs.slice(this.random.pick([0, -1]))) machine.remove(path)
    return 'without logs'
  }

  /** @param change alters the stopped machine, and says how it starts */
  private async restart(
    machine: Machine,
    change: () => string | Promise<string>,
    list: readonly number[],
  ): Promise<void> {
    await this.stop(machine)
    this.tell(`start ${machine.sid} ${await change()}`)
    machine.start(list)
  }

  private async stop(machine: Machine): Promise<void> {
    if (!machine.isUp) return
    const isKilled = this.random.below(3) === 0
    this.tell(`${isKilled ? 'kill' : 'stop'} ${machine.sid}`)
    if (isKilled) machine.kill()
    else await machine.stop()
  }

  private isolate(side: readonly number[]): void {
    const { network } = this.machines
    this.tell(`isolate ${side.join(' ')}`)
    network.healAll()
    for (const one of side)
      for (const other of sids.filter((sid) => !side.includes(sid))) {
        network.cut(hostOf(one), hostOf(other))
        network.cut(hostOf(other), hostOf(one))
      }
  }

  /** All servers get the list of five. After slips, the operator keeps one server's data, and empties those that refuse it. */
  private async recover(): Promise<void> {
    this.isolate([])
    for (const machine of this.all) await this.stop(machine)
    // Three empty servers would found an ensemble before they hear from the others.
    const [withData, empty] = [true, false].map((has) =>
      this.all.filter(({ served }) => served.size > 0 === has),
    )
    this.tell('start all with 1 2 3 4 5')
    for (const machine of [...withData!, ...empty!]) {
      machine.start(sids)
      await this.pass(2000)
    }
    if (!(await this.untilAllServe())) {
      if (this.touchesData) await this.keepOne()
      // ELECTION-22: empty servers can't complete a quorum, until the operator declares them to be new.
      else if (2 * withData!.length < sids.length) await this.startAsNew(empty!)
    }
    if (!(await this.untilAllServe()))
      throw new Violation('BROADCAST-85', `not all servers serve in the end: ${this.machines.modes}`)
    this.isWriting = false
    await this.pass(2000)
    if (!this.touchesData) for (const machine of this.all) checkOneEnsemble(machine, this.acknowledged)
  }

  private async keepOne(): Promise<void> {
    const kept = this.all.find(({ isUp, served }) => isUp && served.size > 0)
    const needsOverride = kept?.isNewVoter === true
    this.tell(`empty all but ${kept?.sid ?? 'none'}${needsOverride ? ', and override its lists' : ''}`)
    const others = this.all.filter((machine) => machine !== kept)
    // The kept server restarts too, because it may still vote for the data that another one had.
    for (const machine of this.all) await this.stop(machine)
    for (const machine of others) machine.empty()
    if (needsOverride) chooseList(kept.member.disk)
    kept?.start(sids)
    await this.startAsNew(others)
  }

  private async startAsNew(machines: readonly Machine[]): Promise<void> {
    for (const machine of machines) await this.stop(machine)
    for (const machine of machines) {
      declareNew(machine.member.disk)
      machine.start(sids)
      await this.pass(3000)
    }
  }

  private async untilAllServe(): Promise<boolean> {
    const allServe = () => this.all.every(({ tree }) => tree !== undefined)
    await this.machines.pass(recoveryBound, () => allServe() || this.violation !== undefined)
    return allServe() || this.violation !== undefined
  }

  /** Every third session only reads, which uses up zxids, but changes nothing. */
  private async write(): Promise<void> {
    const serving = this.all.filter(({ tree }) => tree !== undefined)
    if (serving.length === 0 || !this.isWriting) return
    const machine = this.random.pick(serving)
    const [path, earlier, { tree }] = [`/w${++this.writes}`, [...this.acknowledged], machine]
    try {
      const client = await this.machines.connect(machine.sid)
      await client.greet({ timeOut: 10_000 })
      if (this.writes % 3 > 0 && (await client.request(create(path))).err === 0) {
        this.acknowledged.push(path)
        if (!this.touchesData && machine.tree === tree) this.check(() => checkOneEnsemble(machine, earlier))
      }
      await client.close()
    } catch {
      // Its server has stopped, or has lost its leader.
    }
  }

  private sample(): void {
    for (const machine of this.all) {
      this.check(() => checkServed(machine, this.machines.queue.now))
      this.check(() => checkLearners(machine, this.all))
    }
  }

  private check(oracle: () => void): void {
    try {
      oracle()
    } catch (error) {
      this.fail(error)
    }
  }

  private repeat(delay: () => number, action: () => void): void {
    this.machines.queue.after(delay(), () => {
      action()
      this.repeat(delay, action)
    })
  }

  private pass(ms: number): Promise<void> {
    return this.machines.pass(ms, () => this.violation !== undefined)
  }

  private machine(sid: number): Machine {
    return this.all[sid - 1]!
  }

  private tell(line: string): void {
    this.story.push(`${Math.round(this.machines.queue.now)} ms: ${line}`)
  }
}
