/** The log and the trace with a full disk or without a reader. */
import { spawn } from 'node:child_process'
import { existsSync, openSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import test from 'ava'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { freePort } from '../../../src/base/io/free-ports.js'
import { LogStream } from '../../../src/server/io/log-stream.js'
import { openTrace } from '../../../src/server/io/trace-file.js'
import { cliPath } from '../../support/cli.js'
import { temporaryFolder } from '../../support/folders.js'
import { skipUnless } from '../../support/skips.js'

/** A file on a disk that is sometimes full, and accepts a limited number of bytes at a time. */
class Device {
  code: string | undefined
  text = ''
  readonly write = (bytes: Buffer): number => {
    if (this.code !== undefined) throw Object.assign(new Error(this.code), { code: this.code })
    this.text += bytes.subarray(0, 70_001).toString()
    return Math.min(70_001, bytes.length)
  }
}

const limits = { records: 1 << 19, lines: 1 << 20, stallMs: 60_000 }

for (const code of ['ENOSPC', 'EPIPE', 'EAGAIN', 'EIO'])
  test(`lines that can't be written (${code}) wait, and too many are counted`, (t) => {
    const device = new Device()
    const lost: [number, string][] = []
    const stream = new LogStream(
      device.write,
      (lines, reason) => void lost.push([lines, reason]),
      undefined,
      limits,
    )
    stream.write('before\n')
    device.code = code
    stream.write('meanwhile\n')
    for (let line = 0; line < 5; line++) stream.write(`${'x'.repeat(300_000)}\n`)
    device.code = undefined
    stream.end()
    t.is(device.text.replaceAll(/x+\n/g, 'x'), 'before\nmeanwhile\nxxx')
    t.deepEqual(lost, [[2, code]])
  })

const records = Array.from({ length: 20_000 }, (_, at) => `${String(at).padStart(99)}\n`)

test('WIRE-84: a burst of audit records reaches a slow reader in order, and few bytes wait', (t) => {
  const device = new Device()
  let attempts = 0
  const slowly = (bytes: Buffer): number => {
    device.code = ++attempts % 4 === 0 ? undefined : 'EAGAIN'
    return device.write(bytes)
  }
  const stream = new LogStream(
    slowly,
    () => t.fail(),
    () => t.fail(),
    limits,
  )
  let maxWaiting = 0
  for (const [at, record] of records.entries()) {
    stream.writeRecord(record)
    maxWaiting = Math.max(maxWaiting, (at + 1) * record.length - device.text.length)
  }
  stream.end()
  t.true(device.text === records.join(''))
  t.true(maxWaiting <= limits.records)
})

test('WIRE-84: a reader that stalls for good does not stop the server, and the loss is reported', (t) => {
  const device = new Device()
  device.code = 'EAGAIN'
  const reported: number[] = []
  const small = { records: 1000, lines: 2000, stallMs: 5 }
  const stream = new LogStream(device.write, undefined, (lines) => void reported.push(lines), small)
  for (const record of records.slice(0, 100)) stream.writeRecord(record)
  t.deepEqual(reported, [1])
  stream.end()
  t.deepEqual(reported, [1, 100])
})

test('a trace that can’t be written ends with a complete event, and the server continues', (t) => {
  const file = join(temporaryFolder(t), 'trace')
  const failures: string[] = []
  let capacity = 100_000
  const trace = openTrace(
    file,
    's',
    (message) => void failures.push(message),
    (_, bytes) => {
      if (capacity === 0) throw new Error('ENOSPC: no space left on device')
      const count = Math.min(capacity, bytes.length)
      capacity -= count
      return count
    },
  )
  for (let time = 0; time < 5000; time++)
    trace.tracer({ time, subsystem: 'service', instance: 'x', input: { type: 'stop' } })
  trace.close()
  t.is(failures.length, 1)
  t.regex(
    failures[0]!,
    /trace: the trace can't be written \(ENOSPC: no space left on device\), and ends here$/,
  )
  // The writer above writes nowhere: the file's length is that of all complete lines.
  const { length } = readFileSync(file)
  t.true(length > 0 && length < 100_000)
})

const full = '/dev/full'
const testFull = skipUnless(existsSync(full), 'this system has no /dev/full', test)
testFull(
  'a server whose log and trace are on a full disk serves, warns, and stops when it is asked',
  async (t) => {
    const port = await freePort()
    const disk = openSync(full, 'w')
    const flags = ['--client-port', String(port), '--data-dir', temporaryFolder(t), '--trace', full]
    const child = spawn(process.execPath, [cliPath, 'serve', ...flags], { stdio: ['ignore', disk, disk] })
    const ended = new Promise((resolve) => child.once('exit', (code, signal) => resolve(code ?? signal)))
    t.teardown(() => child.kill('SIGKILL'))
    const attempt = () => connectClient({ port }).catch(() => undefined)
    let first = await attempt()
    for (; first === undefined; first = await attempt()) await sleep(50)
    const refused = first
    // Worth a warning, and the end of the connection.
    await t.throwsAsync(async () => {
      await refused.request({ op: 'auth', authType: 0, scheme: 'none', auth: null }, -4)
      await refused.request({ op: 'ping' })
    })
    const client = await connectClient({ port })
    t.is((await client.request({ op: 'exists', path: '/', watch: false })).err, 0)
    client.destroy()
    child.kill('SIGTERM')
    t.is(await ended, 0)
  },
)
