/** Turns the events of one check into text: progress and warnings aside, and each result as soon as it is known. */
import { amount } from '../../base/text/format-numbers.js'
import { wrapWords } from '../../base/text/wrap-lines.js'
import type { CompleteRun } from '../larger-bounds/probe.js'
import { flagsBeyond } from '../larger-bounds/raise-bounds.js'
import type { ModelOption } from '../model/model-options.js'
import type { CheckPlan } from '../plan/check-plan.js'
import { describeRequest } from '../report/bounds-in-words.js'
import { formatBounds } from '../report/format-counterexample.js'
import { type ProgressLine, progressLine, type ProgressSink } from '../report/progress-line.js'
import type { CheckEvent, CheckStage } from '../run/context.js'
import { isTested } from '../run/decide-verdict.js'
import type { CheckReport, ModelResult, UpgradeResult } from '../run/evidence.js'
import type { MixedRun } from '../upgrade/upgrade-advice.js'
import { formatMissingReplaces, formatVerdict, showTotal } from './last-lines.js'
import { createModelOutput, type ModelOutput } from './model-output.js'
import type { Screen } from './screen.js'

export class Printer {
  private readonly models: ModelOutput
  private readonly began: number
  private line: ProgressLine
  /** What is being done, if that has no counts of its own. */
  private activity: readonly [name: string, doing: string] | undefined

  constructor(
    private readonly plan: CheckPlan,
    private readonly screen: Screen,
  ) {
    this.models = createModelOutput(plan, screen)
    this.began = screen.now()
    this.line = progressLine(screen.aside, screen.now)
  }

  print(event: CheckEvent): void {
    const { aside, write } = this.screen
    if (event.type !== 'progress') this.clear()
    switch (event.type) {
      case 'progress': {
        const { name, progress } = event
        this.activity = typeof progress === 'string' ? [name, progress] : undefined
        return typeof progress === 'string' ? this.line.say(name, progress) : this.line.show(name, progress)
      }
      case 'warning':
        return void aside.write(`warning: ${event.text}\n`)
      case 'remark':
        return void aside.write(`${event.text}\n`)
      case 'provisional':
        return this.writeWrapped(
          this.plan.format === 'json' ? aside : this.screen,
          formatProvisional(event.run),
        )
      case 'departure':
        return this.writeWrapped(
          aside,
          `warning: the change may be unsafe, because it leaves the proof ${event.comparison.says}. The search continues from there`,
        )
      case 'model':
        return this.writeModel(event.model)
      case 'mixed run':
        if (this.plan.format === 'verbose') write(`${event.name}: ${formatMixedRun(event.run)}\n`)
        return
      case 'stage':
        return this.endStage(event.ended, event.soFar)
    }
  }

  /** To be called every second, so that a log shows now and then that a long activity goes on. */
  tick(): void {
    if (this.activity && this.screen.aside.isTTY !== true) this.line.say(...this.activity)
  }

  /** Removes the progress line. */
  clear(): void {
    this.activity = undefined
    this.line.clear()
  }

  /** The last lines, which a command with several checks prints after all of them. @param args those of the command */
  formatVerdict(report: CheckReport, args: readonly string[], models: readonly ModelOption[]): string {
    return this.plan.format === 'json' ? '' : formatVerdict(this.plan, report, args, models, this.screen)
  }

  private endStage(stage: CheckStage, soFar: CheckReport): void {
    const { plan, screen } = this
    const { replaces, apache, upgrade, verdict, decidedBy } = soFar
    // A log gets no progress line for a short stage.
    this.line = progressLine(screen.aside, screen.now)
    switch (stage) {
      case 'models':
        return this.models.flush?.(verdict)
      case 'replaces':
        if (replaces)
          screen.write(`${wrapWords(formatMissingReplaces(replaces), screen.look.width).join('\n')}\n`)
        if (plan.format !== 'json') showTotal(plan, soFar, (screen.now() - this.began) / 1000, screen)
        return
      case 'apache':
        if (apache === undefined || (decidedBy !== 'apache' && plan.format !== 'verbose')) return
        for (const model of apache.models) this.writeModel(model)
        return this.models.flush?.(verdict)
      case 'upgrade':
        if (upgrade) this.writeUpgrade(upgrade)
        if (plan.upgrade && decidedBy === 'models')
          screen.aside.write('no upgrade was checked: the variant must first hold without old servers\n')
        if (decidedBy === 'proof' && !isTested(plan, soFar) && plan.format !== 'json')
          screen.write('--proof: the variant differs from the spec in no explored state\n')
    }
  }

  private writeModel(model: ModelResult): void {
    const { plan, screen } = this
    const {
      request,
      additions: { ahead },
      lost,
    } = model
    this.models.add(model)
    if (lost !== undefined) screen.aside.write(`${lost}\n`)
    if (plan.minutes === undefined || plan.format === 'json' || ahead === undefined) return
    const largest = [...ahead.small, ...ahead.explored].map((bounds) => flagsBeyond(bounds, request.bounds))
    this.writeWrapped(
      screen,
      `${request.model}: largest bounds explored completely: ${largest.join('; ') || 'its own'}`,
    )
  }

  private writeUpgrade({ runs, verdict }: UpgradeResult): void {
    const { format } = this.plan
    if (format === 'verbose' && runs.length > 0) this.screen.write('\n')
    for (const run of format === 'json' ? runs : runs.slice(-1)) this.writeModel(run)
    this.models.flush?.(verdict)
  }

  private writeWrapped(to: ProgressSink, text: string): void {
    to.write(`${wrapWords(text, this.screen.look.width - 2).join('\n  ')}\n`)
  }
}

function formatProvisional({ request, result }: CompleteRun): string {
  const found = result.verdict === 'holds' ? 'no violation' : 'no difference from the spec'
  return `so far: ${found} in all ${amount(result.distinct)} states of ${describeRequest(request)}; larger bounds follow`
}

function formatMixedRun({ mixed: { request, method }, result }: MixedRun): string {
  const bounds = formatBounds(Object.fromEntries(Object.entries(request.bounds).filter(([, value]) => value)))
  const states = `${result.verdict === 'found nothing' ? 'the first ' : ''}${amount(result.distinct)} states`
  return `${result.verdict} in ${[request.model, ...bounds].join(', ')}; ${method === 'walks' ? 'random walks' : states}`
}
