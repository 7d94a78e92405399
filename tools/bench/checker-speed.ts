/**
 * `npm run task bench:check`: measures the states that the model checker generates a second, with one and two threads, and the
 * memory of a state. `checker-models.ts` lists the models. Each run has a process of its own, so none inherits memory or compiled code.
 */
import { execFileSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { exploreSpace, requestOf } from '../../src/check/io/explore-space.js'
import { walk } from '../../src/check/io/walk-space.js'
import { comparedWithSpin, measured } from './checker-models.js'
import { hasSpin, runSpin } from './spin-speed.js'

const help = `npm run task bench:check -- [options]
  --states N    distinct states of each run (5000000)
  --only TEXT   only models whose name contains TEXT
`

/** A run's figures, as its process prints them. */
interface Run {
  readonly generated: number
  readonly distinct: number
  readonly depth: number
  readonly seconds: number
  readonly bytes: number
}

const rate = ({ generated, seconds }: Pick<Run, 'generated' | 'seconds'>): number => generated / seconds
const amount = (value: number): string => Math.round(value).toLocaleString('en')

/** Explores a model, or takes walks with 0 threads, in this process. */
async function run(name: string, workers: number, maxStates: number): Promise<Run> {
  const { source } = measured.find((each) => each.name === name)!
  const request = requestOf(name)
  const before = process.memoryUsage.rss()
  if (workers === 0) {
    const { generated, seconds } = await walk(source, { request, seed: 1, walks: 20_000, depth: 100 })
    return { generated, seconds, distinct: 0, depth: 100, bytes: 0 }
  }
  const { generated, distinct, depth, seconds, memoryBytes } = await exploreSpace(source, {
    request,
    maxStates,
    workers,
  })
  return { generated, distinct, depth, seconds, bytes: (memoryBytes - before) / distinct }
}

function runApart(name: string, workers: number, states: string): Run {
  const args = [fileURLToPath(import.meta.url), '--run', name, '--workers', String(workers)]
  return JSON.parse(
    execFileSync(process.execPath, [...args, '--states', states], { encoding: 'utf8' }),
  ) as Run
}

function measure(name: string, states: string): void {
  const [alone, together] = [1, 2].map((workers) => {
    const result = runApart(name, workers, states)
    const { distinct, depth, seconds, bytes } = result
    console.log(
      `${name}: ${workers} thread${workers === 1 ? '' : 's'}, ${amount(rate(result))} states/s, ` +
        `${amount(bytes)} bytes a distinct state (${amount(distinct)} to depth ${depth}, ${seconds.toFixed(1)} s)`,
    )
    return result
  })
  console.log(`${name}: 2 threads are ${(rate(together!) / rate(alone!)).toFixed(2)} times as fast as 1`)
  console.log(`${name}: walks generate ${amount(rate(runApart(name, 0, states)))} states/s`)
  if (name === comparedWithSpin.name) compareWithSpin(alone!)
}

function compareWithSpin(own: Run): void {
  const { name, servers } = comparedWithSpin
  if (!hasSpin()) return console.log(`${name}: not compared with Spin, which needs Debian's spin and gcc`)
  const spin = runSpin(servers)
  const spinRate = spin.transitions / spin.seconds
  if (spin.states !== own.distinct || spin.transitions !== own.generated)
    throw new Error(
      `${name}: Spin has ${spin.states} states and ${spin.transitions} transitions, the checker ${own.distinct} and ${own.generated}`,
    )
  console.log(
    `${name}: Spin generates ${amount(spinRate)} states/s, the checker ${(rate(own) / spinRate).toFixed(2)} times as many`,
  )
}

async function main(): Promise<void> {
  const { values } = parseArgs({
    options: {
      states: { type: 'string', default: '5000000' },
      only: { type: 'string', default: '' },
      run: { type: 'string' },
      workers: { type: 'string', default: '1' },
      help: { type: 'boolean', default: false },
    },
  })
  if (values.help) return console.log(help)
  if (values.run !== undefined)
    return console.log(JSON.stringify(await run(values.run, Number(values.workers), Number(values.states))))
  for (const { name } of measured) if (name.includes(values.only)) measure(name, values.states)
}

await main()
