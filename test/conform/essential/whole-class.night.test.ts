/** The guide's first command completes the class Essential on working servers, and misses no Essential failure of a default run. */
import test, { type ExecutionContext } from 'ava'
import { combinationMutants } from '../../../tools/mutants/list/combinations.js'
import { outsideMutants } from '../../../tools/mutants/list/outside.js'
import { isApacheInstalled, releaseCommand } from '../../interop/apache.js'
import { cliPath } from '../../support/cli.js'
import { temporaryFile } from '../../support/folders.js'
import { ifInstalled } from '../../support/skips.js'
import { mutatedServer } from '../mutated-server.js'
import { runConform } from '../suite/run-conform.js'

const essential = ['--class', 'essential']

async function expectConformant(t: ExecutionContext, command: string, ...flags: string[]): Promise<void> {
  t.timeout(30 * 60_000)
  const { code, text } = await runConform(
    '--launch',
    command,
    '--servers',
    '3',
    ...essential,
    '--reply-timeout',
    '30',
    ...flags,
  )
  t.regex(
    text,
    flags.length === 0 ? /the class Essential is conformant$/m : /the class Essential is conformant/,
  )
  t.is(code, 0, text)
}

ifInstalled(
  isApacheInstalled,
  'zookeeper',
  test.serial,
)('Apache 3.9.6 conforms to Essential, except for its reaping', (t) => {
  const waivers = temporaryFile(t, 'waivers.txt', 'SERVICE-61 as "replacement-reaped": ZOOKEEPER-5129')
  return expectConformant(t, releaseCommand('3.9.6'), '--waive', waivers)
})

test.serial("a server that reads only the guide's keys, and hides its files, conforms to Essential", (t) => {
  const keys = 'dataDir|clientPort=|server|tickTime|snapCount|znode.container'
  const own = 'maxClientCnxns=0 initLimit=10 syncLimit=5 preAllocSize=64 admin.enableServer=false'
  const wrapper = [
    'grep -q :observer {config} && exit 1',
    'mkdir -p {dir}/own; echo {sid} >{dir}/own/myid',
    `(grep -E '^(${keys})' {config} | sed 's,^dataDir=.*,dataDir='{dir}/own,; printf '%s\\n' ${own}) >{dir}/own.cfg`,
    `exec "${process.execPath}" "${cliPath}" serve {dir}/own.cfg`,
  ]
  return expectConformant(t, wrapper.join('; '))
})

const trials = [
  ...outsideMutants.flatMap((mutant) =>
    mutant.foundBy.launch ? [{ mutant, only: mutant.foundBy.launch[0] }] : [],
  ),
  ...combinationMutants.flatMap((mutant) => (mutant.servers === 1 ? [{ mutant, only: mutant.pair[1] }] : [])),
]

for (const { mutant, only } of trials)
  test.serial(
    `--class essential fails for ${mutant.id} exactly if a default run finds it Essential`,
    async (t) => {
      t.timeout(30 * 60_000)
      const args = ['--launch', await mutatedServer(t, mutant), '--only', only]
      const isEssential = /^Essential +not conformant/m.test((await runConform(...args)).text)
      const { code, text } = await runConform(...args, ...essential)
      t.is(code === 1, isEssential, text)
    },
  )
