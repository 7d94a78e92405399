/** Ports for processes that start later. */
// runner: large
import { createServer } from 'node:net'
import test from 'ava'
import { firstOfFreePorts, freePorts } from '../../../src/base/io/free-ports.js'
import { printedBy } from '../../support/cli.js'

const module = new URL('../../../src/base/io/free-ports.js', import.meta.url).href

/** Ports that another process gets, started as if it had this one's number. */
async function portsOfAnother(count: number): Promise<number[]> {
  const script = `
    Object.defineProperty(process, 'pid', { value: ${process.pid} })
    const { freePorts } = await import('${module}')
    console.log(JSON.stringify(await freePorts(${count})))`
  return JSON.parse(await printedBy(script)) as number[]
}

test.serial('a port in use is skipped', async (t) => {
  const [port] = await freePorts(1)
  const taken = createServer()
  await new Promise<void>((resolve) => taken.listen(port! + 1, '127.0.0.1', resolve))
  t.teardown(() => taken.close())
  t.false((await freePorts(3)).includes(port! + 1))
})

test.serial(
  'no port is returned twice, in one process or two, and none of the range for outgoing connections',
  async (t) => {
    const [first, second, other] = [await freePorts(60), await freePorts(60), await portsOfAnother(60)]
    const all = [...first, ...second, ...other]
    t.is(new Set(all).size, 180)
    t.true(Math.max(...all) < 32_768)
  },
)

test.serial('consecutive ports are found after a port in use', async (t) => {
  const first = await firstOfFreePorts(3, (await freePorts(1))[0]!)
  const taken = createServer()
  await new Promise<void>((resolve) => taken.listen(first + 1, '127.0.0.1', resolve))
  t.teardown(() => taken.close())
  t.true((await firstOfFreePorts(3, first)) > first + 1)
})
