/** Which waivers accept a failure that they don't name exactly, and the codes by which they do. */
import test from 'ava'
import type { Deviation } from '../../../src/conform/suite/oracle/deviation.js'
import { differingKeys, hashCode, masked, placesIn } from '../../../src/conform/suite/oracle/failure-code.js'
import type { Result } from '../../../src/conform/suite/result.js'
import { fails, report, waive } from './runs.js'

const name = 'SERVICE-22: a program'
const written = fails('TREE-49: a case', 'wrong', { code: 'known' })
const sequential = (more: Partial<Deviation> = {}) => fails(name, 'wrong', { ...written.deviation, ...more })
const generated = (of: Result): Result => ({ ...of, case: { ...of.case, isGenerated: true } })

test('a code has no numbers of a run, but tells paths, fields and lost writes apart', (t) => {
  t.is(masked('/zoospec-k3x/7/a/n-0000000012 0x1f'), '/#/#/a/n# #')
  t.deepEqual([placesIn([5n, 6n, 7n], [5n, 7n, 9n]), placesIn([5n, 6n, 7n], [5n, 6n])], ['1,3,0/3', '1,2/3'])
  t.is(
    differingKeys({ path: '/a', stat: { version: 1 } }, { path: '/a', stat: { version: 2 } }),
    'stat.version',
  )
})

test('waivers that name the symptom of a failure still accept it', (t) => {
  const now = sequential({ rule: 'ACL-61', code: 'cause', symptoms: [written.deviation!] })
  t.is(report([now], waive(t, 'TREE-49: known')).code, 0)
})

test('a waiver without a code covers generated programs that fail like its case', (t) => {
  const others = [generated(sequential()), generated(sequential({ code: 'other' })), sequential()]
  const codes = (line: string) => others.map((each) => report([written, each], waive(t, line)).code)
  t.deepEqual(codes('TREE-49 in "a case": known'), [0, 1, 1])
  t.deepEqual(codes('TREE-49 in "a case" as "known": known'), [1, 1, 1])
})

for (const code of ['notification-missing NodeDeleted', 'not-refused Ok', 'wrong-zxid'])
  test(`the hashed code "${code}" of earlier waivers accepts its longer forms`, (t) => {
    const waiver = waive(t, `TREE-49 as "${hashCode(code)}": known`)
    t.deepEqual(
      [`${code} one`, 'other'].map((each) => report([sequential({ code: each })], waiver).code),
      [0, 1],
    )
  })
