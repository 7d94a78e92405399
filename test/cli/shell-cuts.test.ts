/** Cuts the connection at every frame of the shell's commands that need several writes, and then repeats the command. */
// runner: large
import { createServer } from 'node:net'
import test from 'ava'
import { Printer } from '../../src/cli/shell/printer.js'
import { RemoteBackend } from '../../src/cli/shell/remote-backend.js'
import { Shell } from '../../src/cli/shell/shell.js'
import { terminal } from '../../src/cli/terminal/output.js'
import { type Client, connect } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { eachFrame, framed, Relay } from '../support/relay.js'

function openShell(address: string) {
  const nowhere = { write: () => {} }
  const backend = new RemoteBackend(address, { tls: undefined, timeout: 60_000, session: {}, report() {} })
  const shell = new Shell(backend, new Printer({ out: nowhere, err: nowhere, look: terminal().look }))
  return {
    run: (line: string, signal?: AbortSignal) => shell.run(line, signal),
    [Symbol.asyncDispose]: () => backend.close(),
  }
}

/** Runs a line, and interrupts it at a response, which is lost or not. @returns whether it has got that far */
async function interrupt(port: number, line: string, frame: number, isDelivered: boolean): Promise<boolean> {
  const cut = new AbortController()
  let count = -1 // The handshake doesn't count.
  await using relay = await Relay.to(port, {
    listener: createServer({ noDelay: true }),
    answersTo: (client) =>
      eachFrame(
        (bytes) => {
          const isLast = ++count === frame
          if (!isLast || isDelivered) client.write(framed(bytes))
          if (!isLast) return
          cut.abort()
          relay.cut()
        },
        () => {},
        2 ** 20,
      ),
  })
  await using shell = openShell(relay.address)
  await shell.run(line, cut.signal)
  return cut.signal.aborted
}

/** How many of three children a subtree admits. */
async function countAdmitted(client: Client, path: string): Promise<number> {
  for (const name of [1, 2, 3]) await client.create(`${path}/${name}`).catch(() => {})
  return (await client.getChildren(path)).children.length - 1
}

const quotaOf = async (client: Client, path: string) =>
  (await client.getChildren(`/zookeeper/quota${path}`).catch(() => ({ children: [] }))).children

/** `%` stands for a new subtree with the znodes `a` and `a/b`. */
const commands: Readonly<
  Record<
    string,
    { before?: string[]; result: (client: Client, path: string) => Promise<unknown>; expected: unknown }
  >
> = {
  'setquota -N 4 %': { result: countAdmitted, expected: 1 },
  // What an interrupted zkCli.sh leaves.
  'setquota -N 5 %': {
    before: ['setquota -N 9 %', 'delete /zookeeper/quota%/zookeeper_stats'],
    result: countAdmitted,
    expected: 2,
  },
  'delquota %': { before: ['setquota -N 4 %'], result: quotaOf, expected: [] },
  'deleteall -b 1 %': { result: (client, path) => client.exists(path), expected: null },
  // Afterwards, nobody may list the children.
  'setAcl -R % world:anyone:a': {
    result: (client, path) =>
      Promise.all(['', '/a', '/a/b'].map(async (below) => (await client.getACL(path + below)).acl[0]!.perms)),
    expected: [16, 16, 16],
  },
}

for (const [command, { before = [], result, expected }] of Object.entries(commands))
  test(`${command}: a repetition completes the command, wherever it was cut`, async (t) => {
    await using server = await startServer({ config: { enforceQuota: 'true' } })
    await using client = await connect(server.address)
    await using shell = openShell(server.address)
    let isCut = true
    for (let frame = 1; isCut; frame++)
      for (const isDelivered of [false, true]) {
        const path = `/t${frame}${isDelivered}`
        await client.create(`${path}/a/b`, '', { parents: true })
        for (const line of before) t.is(await shell.run(line.replace('%', path)), undefined)
        const line = command.replace('%', path)
        isCut = await interrupt(server.port, line, frame, isDelivered)
        t.true(isCut || frame > 2)
        await shell.run(line)
        t.deepEqual(await result(client, path), expected, `cut at ${frame}`)
      }
  })
