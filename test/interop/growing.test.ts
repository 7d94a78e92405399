/** An ensemble of three grows to four, server by server, while clients write: it never stands still for long. */
import test from 'ava'
import { CreateMode } from '../../spec/vocabulary/index.js'
import type { Client } from '../../src/client/recording-client.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { create } from '../support/requests.js'
import { isApacheInstalled } from './apache.js'
import { MixedEnsemble } from './mixed-ensemble.js'
import { skipMissing } from '../support/skips.js'

/** Creates one znode after the other on any server, and measures the longest pause between two. */
class Writer {
  longest = 0
  written = 0
  private isOver = false
  private readonly done: Promise<void>

  constructor(private readonly ports: readonly number[]) {
    this.done = this.write()
  }

  async stop(): Promise<void> {
    this.isOver = true
    await this.done
  }

  private async write(): Promise<void> {
    let last = performance.now()
    let client: Client | undefined
    for (let turn = 0; !this.isOver; turn++) {
      try {
        client ??= await connectClient({ port: this.ports[turn % this.ports.length]!, timeOut: 10_000 })
        const flags = CreateMode.persistentSequential
        const { err } = await client.request(create('/w-', flags))
        if (err !== 0) throw new Error(`create gave ${err}`)
        this.longest = Math.max(this.longest, performance.now() - last)
        last = performance.now()
        this.written++
      } catch {
        client = undefined
      }
      await new Promise((resolve) => setTimeout(resolve, 20))
    }
    await client?.close()
  }
}

const title = 'ELECTION-62, BROADCAST-68: three servers grow to four, and writes go on'

if (!isApacheInstalled) skipMissing(title, 'zookeeper')
else
  test(title, async (t) => {
    t.timeout(300_000)
    const ensemble = await MixedEnsemble.of(['apache', 'zoospec', 'zoospec', 'zoospec'])
    t.teardown(() => ensemble.stop())
    const list = [1, 2, 3]
    for (const sid of list) ensemble.start(sid, { list })
    await ensemble.untilServing(...list)
    const writer = new Writer(list.map((sid) => ensemble.clientPort(sid)))
    t.teardown(() => writer.stop())
    ensemble.start(4)
    await ensemble.untilServing(...ensemble.sids)
    for (const sid of list) {
      await ensemble.kill(sid)
      ensemble.start(sid)
      // A server that was not restarted yet can't follow server 4, which its configuration doesn't contain.
      while ((await ensemble.mode(sid)) === undefined) await new Promise((resolve) => setTimeout(resolve, 50))
    }
    await ensemble.untilServing(...ensemble.sids)
    await writer.stop()
    t.log(`${writer.written} writes, the longest pause ${Math.round(writer.longest)} ms`)
    t.true(writer.longest < 15_000)
  })
