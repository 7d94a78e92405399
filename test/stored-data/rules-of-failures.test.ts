/** Waivers of 5ab5cf12 accept a failure that is reported under another rule today. */
import test from 'ava'
import { parseCases } from '../../src/conform/suite/case-file.js'
import { fails, report, waive } from '../conform/report/runs.js'

for (const [earlier, today, code] of [
  ['WATCHER-39', 'WATCHER-67', 'notification-unexpected NodeDataChanged'],
  ['WATCHER-63', 'SERVICE-47', 'notification-unexpected NodeDataChanged'],
  ['WATCHER-61', 'WATCHER-31', 'notification-missing NodeDataChanged'],
] as const)
  test(`${earlier} stands for ${today} only at setWatches, and not in that rule's own cases`, (t) => {
    const exitCodes = (tested: string, command: string) => {
      const [own] = parseCases(`# ${tested}: a case\na: ${command}`, 'own.txt')
      const failed = (rule: string) => [
        { ...fails(own!.name, 'wrong', { rule, code, line: 2, isDetail: true }), case: own! },
      ]
      const waivers = ['', ' in "a case"', ` as "${code}"`].map((scope) =>
        waive(t, `${earlier}${scope}: known`),
      )
      return waivers.map((args) => report(failed(today), args).code)
    }
    t.deepEqual(exitCodes('WATCHER-60', 'setWatches data=/x'), [0, 0, 0])
    t.deepEqual(exitCodes('WATCHER-60', 'setData /x'), [1, 1, 1])
    t.deepEqual(exitCodes(today, 'setWatches data=/x'), [1, 1, 1])
  })
