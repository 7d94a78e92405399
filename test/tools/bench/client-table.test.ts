/** The table of `npm run bench -- clients`. */
import test from 'ava'
import { clientLoads } from '../../../tools/bench/clients/client-loads.js'
import { clientRow, clientTable } from '../../../tools/bench/clients/client-table.js'

const load = (name: string) => clientLoads.find((each) => each.name.startsWith(name))!

test('a client that answers more, or needs less memory, has the greater ratio', (t) => {
  const requests = clientRow(
    load('getData, 256'),
    new Map([
      ['zoospec', [100, 400, 200]],
      ['node-zookeeper-client', [50]],
      ['kazoo', [100]],
    ]),
  )
  t.deepEqual(requests.ratios, { 'node-zookeeper-client': 4, kazoo: 2 })
  t.deepEqual(requests.missed, ['node-zookeeper-client'])

  const memory = clientRow(load('memory'), new Map([['zoospec', [2e6]], ['zookeeper', [1e6]], ['kazoo', [3e6]]])) // prettier-ignore
  t.deepEqual(memory.ratios, { zookeeper: 0.5, kazoo: 1.5 })
  t.deepEqual(memory.missed, ['zookeeper'])

  const table = clientTable([requests, memory])
  t.regex(
    table,
    /getData, 256 outstanding +200\/s ±75 % +50\/s +4\.0x +- +100\/s +2\.0x +MISSED: node-zookeeper-client/,
  )
  t.regex(table, /memory .* 2 MB +- +1 MB +0\.5x +3 MB +1\.5x +MISSED: zookeeper/)
})

test('a difference that may be noise is not worse', (t) => {
  const at = (rate: number) => clientRow(load('getData, 1 '), new Map([['zoospec', [rate]], ['kazoo', [100]]])) // prettier-ignore
  t.deepEqual(at(96).missed, [])
  t.deepEqual(at(90).missed, ['kazoo'])
})
