/** The clients for Node.js, each used in its own style: with callbacks where it has callbacks. */
import { connect } from '../../../src/client/io/connect.js'
import type { ClientName } from './client-loads.js'
import { load } from './installed-clients.js'

type DoneCallback = (error?: unknown) => void

export interface ClientUnderTest {
  getData(path: string, done: DoneCallback): void
  setData(path: string, data: string, done: DoneCallback): void
  /** Shows the data now, and the newest after each change. */
  watch(path: string, shown: (data: string) => void): unknown
  /** Resolves to the function that releases it. */
  lock?(path: string): Promise<() => Promise<void>>
}

const sessionTimeout = 30_000

export const clients: Record<Exclude<ClientName, 'kazoo'>, (server: string) => Promise<ClientUnderTest>> = {
  async zoospec(server) {
    const client = await connect(server, { sessionTimeout })
    return {
      getData: (path, done) => void client.getData(path).then(() => done(), done),
      setData: (path, data, done) => void client.setData(path, data).then(() => done(), done),
      async watch(path, shown) {
        for await (const znode of client.watchData(path)) shown(znode!.data.toString())
      },
      async lock(path) {
        const lock = await client.lock(path)
        return () => lock.release()
      },
    }
  },

  async 'node-zookeeper-client'(server) {
    interface Client {
      connect(): void
      once(event: 'connected', then: () => void): void
      getData(path: string, done: (error: unknown, data: Buffer) => void): void
      getData(path: string, fired: () => void, done: (error: unknown, data: Buffer) => void): void
      setData(path: string, data: Buffer, version: number, done: DoneCallback): void
    }
    const { createClient } = load('node-zookeeper-client') as {
      createClient(server: string, options: object): Client
    }
    const client = createClient(server, { sessionTimeout })
    const connected = new Promise<void>((resolve) => client.once('connected', resolve))
    client.connect()
    await connected
    return {
      getData: (path, done) => client.getData(path, done),
      setData: (path, data, done) => client.setData(path, Buffer.from(data), -1, done),
      watch(path, shown) {
        const read = (): void =>
          client.getData(path, read, (error, data) => {
            if (error) throw error as Error
            shown(data.toString())
          })
        read()
      },
    }
  },

  async zookeeper(server) {
    type Read = (code: number, message: string, stat: unknown, data: Buffer) => void
    interface Client {
      connect(options: object, done: DoneCallback): void
      a_get(path: string, watch: boolean, done: Read): void
      aw_get(path: string, fired: () => void, done: Read): void
      a_set(path: string, data: string, version: number, done: (code: number, message: string) => void): void
    }
    const ZooKeeper = load('zookeeper') as new () => Client
    const client = new ZooKeeper()
    const options = { connect: server, timeout: sessionTimeout, debug_level: 1, data_as_buffer: true }
    await new Promise<void>((resolve, reject) =>
      client.connect(options, (error) => (error ? reject(error as Error) : resolve())),
    )
    const ended = (done: DoneCallback) => (code: number, message: string) =>
      done(code === 0 ? undefined : message)
    return {
      getData: (path, done) => client.a_get(path, false, ended(done)),
      setData: (path, data, done) => client.a_set(path, data, -1, ended(done)),
      watch(path, shown) {
        const read = (): void =>
          client.aw_get(path, read, (code, message, _, data) => {
            if (code !== 0) throw new Error(message)
            shown(data.toString())
          })
        read()
      },
    }
  },
}
