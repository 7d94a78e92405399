/** `zoospec check --cluster URL`: explores one model together with other processes. */
import { amount } from '../../base/text/format-numbers.js'
import { exitCodeOf } from '../../check/engine/verdict.js'
import type * as ClusterModule from '../../check/io/cluster/check-in-cluster.js'
import type { CheckPlan } from '../../check/plan/check-plan.js'
import type { CheckHost, Engine } from '../../check/run/context.js'
import type { Part } from '../part/part-flags.js'
import { type Output, progress } from '../terminal/output.js'
import { withProgressLines } from '../terminal/progress-lines.js'
import { UsageError } from '../usage.js'

/** Loaded on demand: other explorations need no Redis client. */
const cluster = (): Promise<typeof ClusterModule> => import('../../check/io/cluster/check-in-cluster.js')

/** The only plan, which has only one request. Throws a {@link UsageError} if there are several. */
export function clusterPlan(plans: readonly CheckPlan[]): CheckPlan {
  const asked = plans.flatMap(({ requests }) => requests)
  if (asked.length === 1) return plans[0]!
  const names = asked.map(({ model }) => model)
  throw new UsageError(`--cluster explores one model; expected --model with one of ${names.join(', ')}`)
}

/** The engine of part 1 (the process with `--shard 1/N`). It explores with the other parts, and alone gets the result. */
export function clusterEngine(on: Engine, url: string, part: Part, output: Output): Engine {
  return {
    ...on,
    async runCheck(request, options, onProgress, signal) {
      const { checkInCluster } = await cluster()
      const run = await checkInCluster(request, {
        ...limitsOf(options),
        url,
        ...part,
        signal,
        onProgress,
        tell: (text) => tellOn(output, text),
      })
      if (!('result' in run)) throw new Error('part 1 must have the result')
      await run.end(exitCodeOf([run.result.verdict]))
      return run.result
    },
  }
}

/** The other parts only help. @returns the exit code of part 1 */
export async function helpCluster(
  { requests, options, format }: CheckPlan,
  host: CheckHost,
  url: string,
  part: Part,
  output: Output,
  signal: AbortSignal,
): Promise<number> {
  const request = requests[0]!
  const { number, of } = part.shard
  let line = ''
  const show = (text: string) => progress(output, (line = `part ${number}/${of}: ${text}`))
  show('waiting for the others')
  const tellOwn = ({ distinct, waiting }: { distinct: number; waiting: number }) =>
    show(`${amount(distinct)} states, waits ${Math.round(100 * waiting)} % of the time`)
  const tell = (text: string) => tellOn(output, text)
  const { checkInCluster } = await cluster()
  const run = await withProgressLines(
    output,
    () => line,
    () =>
      checkInCluster(request, {
        ...limitsOf(options),
        ...(options.checkpoint === undefined
          ? {}
          : { checkpoint: host.checkpointOf(options.checkpoint, request.model) }),
        url,
        ...part,
        signal,
        tell,
        tellOwn,
      }),
  ).finally(() => progress(output, ''))
  if (!('heard' in run)) throw new Error('only part 1 has a result')
  if (run.heard === null) {
    tell(`part ${number}/${of} was interrupted; the others wait until the same command starts it again`)
    return 3
  }
  if (format !== 'json') output.write(`part ${number}/${of}: ${run.heard.verdict}; part 1 has the result\n`)
  return run.heard.code
}

/** A remark, in place of the progress line. */
function tellOn(output: Output, text: string): void {
  progress(output, '')
  output.aside.write(`${text}\n`)
}

function limitsOf({ depth, states, checkpoint, memoryLimit, maxViolations }: CheckPlan['options']) {
  return { maxViolations, maxDepth: depth, maxStates: states, checkpoint, memoryLimit }
}
