/** Watches all requests of runs without `--destructive`, those of probes, random programs and the clean-up included. */
import { posix } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { conformArguments } from '../../support/conform-cases.js'
import { runOnTarget } from '../../../src/conform/suite/run/run-on-target.js'
import { isConventional } from '../../../src/conform/suite/write-guard.js'
import { defaultMaxBuffer, JuteReader, readRequest, requestNames } from '../../../src/core/wire/index.js'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { Members } from '../../support/members.js'
import { eachFrame, Relay } from '../../support/relay.js'
import { isNight, seed } from '../../support/runs.js'
import { runConform } from './run-conform.js'

/** Whether a write stays within the boundary; undefined for other frames. */
function isWithinBoundary(frame: Buffer): boolean | undefined {
  const op = frame.length < 8 ? undefined : requestNames.get(frame.readInt32BE(4))
  if (op === undefined || !/^(create.*|delete.*|setData|setACL|check|multi|reconfig)$/.test(op))
    return undefined
  try {
    const request = readRequest(op, new JuteReader(frame.subarray(8)))
    const parts = request.op === 'multi' ? request.ops.filter((part) => part.op !== 'check') : [request]
    return (
      isConventional(request) &&
      parts.every((part) => 'path' in part && /^\/zoospec-\w+(\/|$)/.test(posix.normalize(part.path)))
    )
  } catch {
    return false
  }
}

/** Runs `conform` through a relay before each server. */
async function watch(
  t: ExecutionContext,
  ports: readonly number[],
  run: (target: string) => Promise<unknown>,
) {
  t.timeout(900_000)
  const outside: string[] = []
  let within = 0
  const see = (frame: Buffer) => {
    const isWithin = isWithinBoundary(frame)
    if (isWithin === true) within++
    if (isWithin === false) outside.push(frame.toString('latin1', 4, 100))
  }
  const relays = await Promise.all(
    ports.map((port) =>
      Relay.to(port, {
        answersTo(client) {
          let count = 0
          client.on(
            'data',
            eachFrame(
              (frame) => void (count++ > 0 && see(frame)),
              () => {},
              defaultMaxBuffer,
            ),
          )
          return (bytes) => client.write(bytes)
        },
        onServerClose: (client) => client.end(),
      }),
    ),
  )
  for (const relay of relays) t.teardown(() => relay.close())
  await run(relays.map(({ address }) => address).join())
  t.deepEqual(outside, [])
  t.true(within > 20)
}

async function start(t: ExecutionContext): Promise<readonly number[]> {
  const server = await startServer({
    config: { maxClientCnxns: 0, tickTime: 500, extendedTypesEnabled: true },
  })
  t.teardown(() => server.stop())
  return [server.port]
}

test.serial("written cases and random programs write only in the suite's znode", async (t) =>
  watch(t, await start(t), (target) => {
    const parsed = conformArguments(isNight ? [target] : [target, '--except', 'combination'])
    return runOnTarget({ ...parsed, random: { seed, milliseconds: 5000 } }, { ended: () => {} })
  }),
)

test.serial("combinations on an ensemble write only in the suite's znode", async (t) => {
  const ports = (await Members.serving(t, 3)).addresses.map(({ port }) => port)
  await watch(t, ports, (target) => runConform(target, '--only', 'combination 000', '--only', 'TREE-92'))
})

test.serial("--compare and --configured write only in the suite's znode", async (t) => {
  const flags = ['--configured', 'enforceQuota=true', '--only', 'TREE-92', '--only', 'TREE-49']
  await watch(t, await start(t), (target) => runConform(target, '--compare', target, ...flags))
})
