/** One measurement of a client: starts its process, and changes what it watches. */
import { spawn } from 'node:child_process'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import type { Client } from '../../../src/client/recording-client.js'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { root } from '../../checkout.js'
import { type ClientOrder, type ClientReport, folder, maxZnodes, target, znodeAt } from './client-loads.js'
import { python } from '../../install/client-libraries.js'

/** A client that takes longer has stopped, in milliseconds. */
const timeout = 120_000
const open = [{ perms: 31, id: { scheme: 'world', id: 'anyone' } }]

/** Creates the znodes of all loads. */
export async function prepare(port: number, znodes = maxZnodes): Promise<void> {
  const client = await connectClient({ port })
  const create = (path: string) =>
    client.request({ op: 'create', path, data: Buffer.from('0'), acl: open, flags: 0 })
  await Promise.all([folder, target].map(create))
  for (let from = 0; from < znodes; from += 1000) {
    const some = Array.from({ length: Math.min(1000, znodes - from) }, (_, at) => create(znodeAt(from + at)))
    await Promise.all(some)
    client.events.length = 0
  }
  await client.close()
}

/** @returns how many a second, or how many bytes */
export async function measure(port: number, order: Omit<ClientOrder, 'server'>): Promise<number> {
  const client = await connectClient({ port, timeOut: timeout })
  if (order.load.kind === 'changes' || order.load.kind === 'memory')
    await change(client, order.load.znodes, '0')
  const script = order.client === 'kazoo' ? join(root, 'tools/bench/clients/kazoo_client.py') : undefined
  const program = script ?? fileURLToPath(new URL('./run-client.js', import.meta.url))
  const whole: ClientOrder = { ...order, server: `127.0.0.1:${port}` }
  const child = spawn(
    script === undefined ? process.execPath : python,
    [...(script === undefined ? ['--expose-gc'] : []), program, JSON.stringify(whole)],
    { stdio: ['ignore', 'pipe', 'pipe'] },
  )
  let complaint = ''
  child.stderr.on('data', (bytes: Buffer) => (complaint = (complaint + bytes.toString()).slice(-2000)))
  const ended = new Promise((resolve) => child.once('close', resolve))
  const timer = setTimeout(() => child.kill('SIGKILL'), timeout)
  try {
    return await result(order, client, createInterface({ input: child.stdout }))
  } catch (error) {
    throw new Error(`${(error as Error).message}\n${complaint}`.trim(), { cause: error })
  } finally {
    clearTimeout(timer)
    child.kill('SIGKILL')
    await ended
    await client.close()
  }
}

async function result(
  { load, warmUpMs, measureMs }: Omit<ClientOrder, 'server'>,
  writer: Client,
  lines: AsyncIterable<string>,
): Promise<number> {
  let began = Infinity
  let first = 0
  for await (const line of lines) {
    const report = JSON.parse(line) as ClientReport
    if ('count' in report) return report.count / (report.ms / 1000)
    if ('bytes' in report) return report.bytes
    if (load.kind !== 'changes') continue
    const now = performance.now()
    if (report.shown === 0) began = now + warmUpMs
    else if (now < began) first = report.shown
    else if (now >= began + measureMs) return ((report.shown - first) * load.znodes) / ((now - began) / 1000)
    await change(writer, load.znodes, String(report.shown + 1))
  }
  throw new Error('the client ended without a result')
}

async function change(writer: Client, znodes: number, text: string): Promise<void> {
  const data = Buffer.from(text)
  const changes = Array.from({ length: znodes }, (_, at) =>
    writer.request({ op: 'setData', path: znodeAt(at), data, version: -1 }),
  )
  await Promise.all(changes)
  writer.events.length = 0
}
