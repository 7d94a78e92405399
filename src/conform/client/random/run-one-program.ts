/** Executes one random program of `run-programs.ts` on the client under test, against two servers that share their data. */
import type { Client } from '../../../client/io/connect.js'
import { type Call, create, exists } from '../calls.js'
import type { ClientStage } from '../client-stage.js'
import { unlessRefused } from '../fire-watches.js'
import type { FaultProxy } from '../io/fault-proxy.js'
import type { Fault, ProgramStep, WriteOp } from './program.js'

const probe = exists('/')

/** Throws `DeviationError` if the client violates a rule. */
export async function runProgram(stage: ClientStage, steps: readonly ProgramStep[]): Promise<void> {
  const server = await stage.server()
  const proxies = [await stage.proxy(true, server), await stage.proxy(true, server)]
  await stage.start(...proxies)
  const run = new Script(stage, proxies)
  for (const [at, step] of steps.entries()) await run.step(step, `step-${at + 1}`)
  await run.settle()
}

class Script {
  private other: Client | undefined
  private readonly deleted = new Set<string>()
  private hasExpired = false

  constructor(
    private readonly stage: ClientStage,
    private readonly proxies: readonly FaultProxy[],
  ) {}

  /** @param data a value that is unique to this step, by which the oracle recognizes its write */
  async step(step: ProgramStep, data: string): Promise<void> {
    const { adapter } = this.stage
    if (step.type === 'wait') await this.settle()
    else if (step.type === 'fault') await this.cause(step.fault)
    else if (step.type === 'read') adapter.call({ op: step.op, path: step.path, watch: step.watch })
    // A delete has no data, so only its path identifies it. Another client therefore sends any second delete of a path.
    else if (step.type === 'other' || (step.op === 'delete' && this.deleted.has(step.path)))
      await this.writeAsOther(step.op, step.path, data)
    else adapter.call(this.callOf(step.op, step.path, data))
  }

  private callOf(op: WriteOp, path: string, data: string): Call {
    if (op === 'delete') this.deleted.add(path)
    // `/b` is ephemeral.
    if (op === 'create') return create(path, data, path === '/b')
    return op === 'delete' ? { op, path } : { op, path, data }
  }

  private async writeAsOther(op: WriteOp, path: string, data: string): Promise<void> {
    this.stage.lines.push(`  another client calls ${op} ${path}`)
    const other = (this.other ??= await this.stage.other())
    await (op === 'delete' ? other.delete(path) : other[op](path, data)).catch(unlessRefused)
  }

  private async cause(fault: Fault): Promise<void> {
    const { stage, proxies } = this
    stage.lines.push(`  fault: ${fault}`)
    switch (fault) {
      case 'the connection ends':
        return proxies.forEach((proxy) => proxy.cut())
      case 'the next request is lost, and the connection ends':
        return proxies.forEach((proxy) => proxy.nextOfCall('request', () => 'cut'))
      case 'the next answer is lost, and the connection ends':
        return proxies.forEach((proxy) => proxy.nextOfCall('reply', () => 'cut'))
      case 'answers are delayed':
        return proxies.forEach((proxy) => proxy.nextOfCall('reply', () => 'hold'))
      case 'the client has to use the other server':
        await this.heal()
        return stage.latest.proxy.close()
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
    for (const proxy of this.proxies) if (!proxy.isOpen) await proxy.open()
  }

  /** Gives pending faults a moment to strike, removes them, and then requires an answer to every call. */
  async settle(): Promise<void> {
    const { stage, proxies } = this
    const isAnswered = () => stage.adapter.calls.every((_, at) => stage.adapter.answerTo(at + 1)) || undefined
    await stage.soon(isAnswered, 200)
    for (const proxy of proxies) proxy.decide = () => undefined
    for (const connection of stage.connections) connection.release()
    if (stage.latest.endedAt === undefined) await this.heal()
    // The rule to blame for a missing answer: reconnecting at all, or trying the other server while one is closed.
    const rule = proxies.every(({ isOpen }) => isOpen) ? 'CLIENT-66' : 'CLIENT-10'
    for (const at of stage.adapter.calls.keys())
      await stage.answer(at + 1, this.hasExpired ? 'CLIENT-34' : rule)
    if (!this.hasExpired) await stage.eventually(probe, rule)
    else {
      // The first probe may fail with the old session. By the second, the client has a new one or has ended (CLIENT-80).
      for (let times = 0; times < 2; times++)
        await stage.lastingAnswer(probe, rule === 'CLIENT-10' ? rule : 'CLIENT-80')
      const isTold = () => stage.toldStates('Expired') > 0 || undefined
      await stage.until(
        'CLIENT-17',
        'no-expiry',
        'the application is told that the session has expired',
        isTold,
      )
    }
    await this.heal()
  }
}
