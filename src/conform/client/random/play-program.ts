/** Plays a random program on a client of two servers that share their data. */
import { type Client, ZooKeeperError } from '../../../client/io/connect.js'
import type { Call } from '../io/adapter.js'
import type { ClientStage } from '../client-stage.js'
import type { FrontDoor } from '../io/front-door.js'
import { judgeHistory, unfiredWatches } from './judge-history.js'
import { type Fault, paths, type Step, type WriteOp } from './program.js'

const probe = { op: 'exists', path: '/', watch: false } as const

/** Throws `DeviationError` if the client violates a rule. */
export async function playProgram(stage: ClientStage, steps: readonly Step[]): Promise<void> {
  const server = await stage.server()
  const doors = [await stage.door(true, server), await stage.door(true, server)]
  await stage.start(...doors)
  const play = new Play(stage, doors)
  for (const [at, step] of steps.entries()) await play.step(step, `step-${at + 1}`)
  await play.finish()
}

class Play {
  private other: Client | undefined
  private readonly deleted = new Set<string>()
  private hasExpired = false
  private isWorking = true

  constructor(
    private readonly stage: ClientStage,
    private readonly doors: readonly FrontDoor[],
  ) {}

  /** @param data what a write stores: no other write has it */
  async step(step: Step, data: string): Promise<void> {
    const { adapter } = this.stage
    if (step.type === 'wait') await this.settle()
    else if (step.type === 'fault') await this.cause(step.fault)
    else if (step.type === 'read') adapter.call({ op: step.op, path: step.path, watch: step.watch })
    // A delete has no data. It is recognized by its path, so the application makes one for each.
    else if (step.type === 'other' || (step.op === 'delete' && this.deleted.has(step.path)))
      await this.writeAsOther(step.op, step.path, data)
    else adapter.call(this.callOf(step.op, step.path, data))
  }

  async finish(): Promise<void> {
    await this.settle()
    judgeHistory(this.stage, this.hasExpired)
    if (this.isWorking) await this.fireWatches()
  }

  private callOf(op: WriteOp, path: string, data: string): Call {
    if (op === 'delete') this.deleted.add(path)
    return op === 'delete'
      ? { op, path }
      : op === 'create'
        ? { op, path, data, ephemeral: false }
        : { op, path, data }
  }

  private async writeAsOther(op: WriteOp, path: string, data: string): Promise<void> {
    this.stage.lines.push(`  another client calls ${op} ${path}`)
    const other = (this.other ??= await this.stage.other())
    try {
      await (op === 'delete' ? other.delete(path) : other[op](path, data))
    } catch (error) {
      if (!(error instanceof ZooKeeperError)) throw error
    }
  }

  private async cause(fault: Fault): Promise<void> {
    const { stage, doors } = this
    stage.lines.push(`  fault: ${fault}`)
    switch (fault) {
      case 'the connection ends':
        return doors.forEach((door) => door.cut())
      case 'the next request is lost, and the connection ends':
        return doors.forEach((door) => door.next('request', () => 'cut'))
      case 'the next answer is lost, and the connection ends':
        return doors.forEach((door) => door.next('reply', () => 'cut'))
      case 'answers are delayed':
        return doors.forEach((door) => door.next('reply', () => 'hold'))
      case 'the client has to use the other server':
        await this.heal()
        return stage.latest.door.close()
      case 'the server restarts':
        await this.other?.close()
        this.other = undefined
        return stage.restart()
      case 'the session expires':
        this.hasExpired = true
        return stage.expireSession()
    }
  }

  private async heal(): Promise<void> {
    for (const door of this.doors) if (!door.isOpen) await door.open()
  }

  /** The faults that wait take effect, and then every call gets its answer. */
  private async settle(): Promise<void> {
    const { stage, doors } = this
    const isAnswered = () => stage.adapter.calls.every((_, at) => stage.adapter.answerTo(at + 1)) || undefined
    await stage.soon(isAnswered, 200)
    for (const door of doors) door.decide = () => undefined
    for (const connection of stage.connections) connection.release()
    if (stage.latest.endedAt === undefined) await this.heal()
    const rule = doors.every(({ isOpen }) => isOpen) ? 'CLIENT-66' : 'CLIENT-10'
    for (const at of stage.adapter.calls.keys()) await stage.answer(at + 1, rule)
    if (!this.hasExpired) await stage.eventually(probe, rule)
    else {
      // The first may fail with the session. After the second, the client works or has ended (CLIENT-80).
      await stage.lastingAnswer(probe, 'CLIENT-80')
      this.isWorking = (await stage.lastingAnswer(probe, 'CLIENT-80')).type === 'result'
      const isTold = () => stage.toldStates('Expired') > 0 || undefined
      await stage.until('CLIENT-17', 'the application is told that the session has expired', isTold)
    }
    await this.heal()
  }

  /** Changes every znode, so that each watch that is left must fire. */
  private async fireWatches(): Promise<void> {
    const { stage } = this
    if (unfiredWatches(stage).length === 0) return
    for (const path of paths.toReversed()) await this.writeAsOther('delete', path, '')
    for (const path of paths) await this.writeAsOther('create', path, 'last')
    await stage.eventually(probe, 'CLIENT-66')
    if (await stage.soon(() => unfiredWatches(stage).length === 0 || undefined, 2000)) return
    const keepsWatches = stage.requests('setWatches', 'setWatches2').length > 0
    if (keepsWatches || stage.toldStates('Disconnected') === 0)
      stage.deviates('CLIENT-41', `the watch of call ${unfiredWatches(stage)[0]} never fires`, ['an event'])
    stage.chooses('CLIENT-82', 'watches end with the connection')
  }
}
