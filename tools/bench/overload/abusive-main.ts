/** The process of the abusive clients. Its argument is a `AbusiveOrder`. It answers each message with its tallies. */
import { connect } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { type AbusiveKind, abusiveKinds } from './abusive-clients.js'
import { DisconnectedError, emptyTally, AbusiveConnection, type Tally } from './abusive-connection.js'
import type { AbusiveOrder } from './abusive-process.js'
import { paths } from './abusive-tree.js'

const { kinds, ports, size, rests } = JSON.parse(process.argv[2]!) as AbusiveOrder

async function keepVisiting(kind: AbusiveKind, port: number, tally: Tally): Promise<never> {
  for (;;) {
    const connections: AbusiveConnection[] = []
    try {
      await kind.run({
        size,
        prefix: `${paths.scratch}/${port}-`,
        async open(timeOut = 30_000) {
          const connection = new AbusiveConnection(port, tally)
          connections.push(connection)
          await connection.greet(timeOut)
          return connection
        },
        askWord: (word) => askWord(port, word, tally),
        rest: async (seconds) => (rests ? sleep(seconds * 1000) : undefined),
      })
    } catch (error) {
      if (!(error instanceof DisconnectedError)) throw error
      tally.closed++
      await sleep(500)
    }
    for (const connection of connections) connection.drop()
  }
}

function askWord(port: number, word: string, tally: Tally): Promise<void> {
  return new Promise((resolve) => {
    const socket = connect({ port, host: '127.0.0.1' }, () => socket.write(word)).resume()
    socket.on('error', () => {})
    socket.on('close', (hasFailed) => {
      tally.bytes += socket.bytesRead
      tally[hasFailed || socket.bytesRead === 0 ? 'closed' : 'done']++
      resolve()
    })
  })
}

const tallies = Object.fromEntries(kinds.map((name) => [name, emptyTally()]))
process.on('disconnect', () => process.exit())
process.on('message', () => process.send!(tallies))
for (const kind of abusiveKinds.filter(({ name }) => kinds.includes(name)))
  for (const port of ports) void keepVisiting(kind, port, tallies[kind.name]!)
