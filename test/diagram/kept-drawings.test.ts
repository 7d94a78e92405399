/** Kept drawings are used only for the machines that they show. */
// runner: computes
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { createMachine } from 'xstate'
import { chartOf } from '../../src/diagram/chart.js'
import {
  drawChanged,
  drawChangedFullDiagram,
  indexName,
  keptIndex,
} from '../../src/diagram/io/kept-drawings.js'
import { machines } from '../../src/diagram/machines.js'
import { temporaryFolder } from '../support/folders.js'

const lamp = (event: string) => ({
  ...machines[0]!,
  machine: createMachine({ id: 'lamp', initial: 'off', states: { off: { on: { [event]: 'on' } }, on: {} } }),
})

test('a machine is laid out again only if it has changed', async (t) => {
  const folder = temporaryFolder(t)
  const file = { name: 'lamp.svg', part: '', text: 'as it was drawn' }
  writeFileSync(join(folder, file.name), file.text)
  writeFileSync(join(folder, indexName), keptIndex(new Map([[lamp('PRESS'), [file]]])))
  t.deepEqual(await drawChanged(lamp('PRESS'), folder), [file])
  t.regex((await drawChanged(lamp('PULL'), folder))[0]!.text, /<svg[^]*PULL/)
})

test('a poster is drawn again only if its machine has changed', async (t) => {
  const folder = temporaryFolder(t)
  const fullDiagram = (event: string) => ({
    name: 'lamp.svg',
    charts: [chartOf(lamp(event).machine)],
    draw: () => 'new',
  })
  writeFileSync(join(folder, 'lamp.svg'), 'kept')
  writeFileSync(join(folder, indexName), keptIndex(new Map(), [fullDiagram('PRESS')]))
  t.is(await drawChangedFullDiagram(fullDiagram('PRESS'), folder), 'kept')
  t.is(await drawChangedFullDiagram(fullDiagram('PULL'), folder), 'new')
})
