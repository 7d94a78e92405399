import test from 'ava'
import * as fc from 'fast-check'
import { request } from '../../../src/conform/suite/random-programs.js'
import { formatRequest } from '../../../src/compare/traces/format-request.js'
import { parseRequest } from '../../../src/compare/scenario/scenario-command.js'

test('a request is formatted as a command of scenario files', async (t) => {
  await fc.assert(
    fc.property(request, (text) => {
      const asked = parseRequest(text)
      t.deepEqual(parseRequest(formatRequest(asked)), asked, text)
    }),
    { numRuns: 2000 },
  )
})

test('default values are omitted, and ambiguous words are quoted', (t) => {
  const again = (text: string) => formatRequest(parseRequest(text))
  t.is(again('create /x data= mode=persistent acl=world:anyone:cdrwa'), 'create /x')
  t.is(again('delete /x version=-1'), 'delete /x')
  t.is(again('create "/a b" data="x y" mode=9 acl=null'), 'create "/a b" data="x y" mode=9 acl=null')
  t.is(again('setData /x data=\\u0022\\u0001'), 'setData /x data=\\u0022.')
  t.is(again(`setData /x data=${'a'.repeat(100)}`), `setData /x data="${'a'.repeat(64)}... (100 bytes)"`)
})
