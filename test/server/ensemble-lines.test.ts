/** Parsing the lines of `zoo.cfg` that define an ensemble. */
// runner: computes
import { configText, hasSameVotes, verifierOf } from '../../src/server/config/ensemble-config.js'
import test from 'ava'
import { ConfigError, readConfig } from '../../src/server/config/read-config.js'

const read = (text: string) => readConfig(`dataDir=/d\n${text}`, 'zoo.cfg')

test('one server.N line is a standalone server on the line’s client port', (t) => {
  const ports = {
    'server.1=localhost:2888:3888;2191': [2191, null],
    'server.7=localhost:2888:3888:participant;2191': [2191, null],
    'server.1=localhost:2888:3888;127.0.0.1:2191': [2191, '127.0.0.1'],
    'server.1=[::1]:2888:3888;[::1]:2191': [2191, '::1'],
    'server.1=a:2888:3888|b:2889:3889;0.0.0.0:2191': [2191, null],
    'server.1=localhost:2888:3888': [2181, null],
    'server.1=localhost:2888:3888;2191\nclientPort=2191': [2191, null],
  }
  for (const [text, [port, address]] of Object.entries(ports)) {
    const { config, warnings } = read(text)
    t.deepEqual([config.clientPort, config.clientPortAddress], [port, address], text)
    t.deepEqual(warnings, [`zoo.cfg:2: ${text.split('=')[0]!} is the only member: the server is standalone`])
  }
  t.throws(() => read('clientPort=2181\nserver.1=a:2888:3888;2191'), {
    message: /^zoo\.cfg:3: server\.1 has client port 2191, and zoo\.cfg:2 has 2181/,
  })
  for (const wrong of [
    'a',
    'a:2888',
    'a:2888:x',
    'a:2888:3888:leader',
    'a:2888:3888;',
    'a:2888:3888;0',
    'a:1:2;1;2;3',
    'a:1:2;1;x',
    'a:1:2;;',
    '::1:1:2',
  ])
    t.throws(
      () => read(`server.1=${wrong}`),
      { message: /^zoo\.cfg:2: server\.1 is .*; expected HOST:PORT:PORT/ },
      wrong,
    )
})

test('RECONFIGURATION-12: with standaloneEnabled=false one server.N line is an ensemble', (t) => {
  const lines = 'initLimit=10\nsyncLimit=5\nstandaloneEnabled=false\n'
  const { ensemble, warnings } = read(`${lines}server.1=a:2888:3888;2191`)
  t.deepEqual([...ensemble!.members.keys()], [1n])
  t.deepEqual(warnings, [])
  t.throws(() => read(lines), {
    message:
      'zoo.cfg: standaloneEnabled is false, but there is no server; expected a line server.N, or no standaloneEnabled',
  })
})

test('QUORUM-10, QUORUM-20: several server.N lines are an ensemble, with roles, groups and weights', (t) => {
  const limits = 'initLimit=10\nsyncLimit=5\n'
  const { ensemble } = read(
    `${limits}server.1=a:2888:3888;2181\nserver.3=[::1]:2889:3889|c:2890:3890;[::1]:2183\nserver.2=b:2888:3888:observer`,
  )
  t.deepEqual([...ensemble!.members.keys()], [1n, 2n, 3n])
  t.is(ensemble!.members.get(2n)!.role, 'observer')
  t.is(
    configText(ensemble!),
    [
      'server.1=a:2888:3888:participant;0.0.0.0:2181',
      'server.2=b:2888:3888:observer',
      'server.3=[::1]:2889:3889|c:2890:3890:participant;[::1]:2183',
      'version=0',
    ].join('\n'),
  )
  t.is(read('server.1=a:2888:3888').ensemble, undefined)
  const weighed = read(
    `${limits}server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\ngroup.1=1:2\ngroup.2=3\nweight.1=3\nweight.2=0`,
  )
  const verifier = verifierOf(weighed.ensemble!)
  t.true(verifier.isQuorum(new Set([1n, 3n])))
  t.false(verifier.isQuorum(new Set([2n, 3n])))
  t.regex(
    configText(weighed.ensemble!),
    /group\.1=1:2\ngroup\.2=3\nweight\.1=3\nweight\.2=0\nweight\.3=1\nversion=0$/,
  )
})

test('an invalid ensemble is rejected with the place and what was expected', (t) => {
  const two = 'server.1=a:1:2\nserver.2=b:1:2\n'
  const wrong: Record<string, RegExp> = {
    [two]: /initLimit is 0; expected 1 tick or more/,
    [`initLimit=5\n${two}`]: /syncLimit is 0; expected 1 tick or more/,
    'server.1=a:1:2:observer': /^zoo\.cfg:2: every server is an observer; expected a participant/,
    'server.1=a:1:2\nserver.2=a:1:3': /server\.1 and server\.2 both have a:1; expected a different address/,
    'server.1=a:1:1\nserver.2=b:1:2': /server\.1 and server\.1 both have a:1/,
    'server.1=a:1:2\nserver.9223372036854775807=b:1:2':
      /^zoo\.cfg:3: .* has the number 9223372036854775807; expected 0 to 9223372036854775806/,
    'server.1=a:1:2\nserver.2=b:1': /^zoo\.cfg:3: server\.2 is "b:1"; expected HOST:PORT:PORT/,
    [`${two}weight.1=2`]: /there are weights but no groups; expected a line group\.N/,
    [`${two}group.1=1`]: /server 2 is in no group; expected every participant in a group/,
    [`${two}group.1=1:2\ngroup.2=2`]: /server 2 is in group\.1 and group\.2; expected it in one group/,
    [`${two}group.1=1:2:7`]: /group\.1 has server 7, .*; expected participants/,
    [`${two}group.1=1:b`]: /^zoo\.cfg:4: group\.1 is "1:b"; expected server numbers/,
    [`${two}group.1=1:2\nweight.1=-1`]: /weight\.1 is -1; expected 0 or more/,
    [`${two}group.1=1:2\nweight.3=1`]: /weight\.3 has no server; expected a line server\.3/,
    [`${two}group.1=1:2\nweight.1=x`]: /^zoo\.cfg:5: weight\.1 is "x"; expected a whole number/,
    'dynamicConfigFile=/etc/zk/zoo.cfg.dynamic':
      /^zoo\.cfg:2: dynamicConfigFile .*expected its server\.N lines in zoo\.cfg/,
  }
  for (const [text, message] of Object.entries(wrong))
    t.throws(() => read(text), { instanceOf: ConfigError, message }, text)
})

test('BROADCAST-105: another weight changes the votes, and another observer does not', (t) => {
  const ensemble = (line: string) =>
    read(`initLimit=5\nsyncLimit=2\nserver.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\ngroup.1=1:2:3\n${line}`)
      .ensemble!
  const lines = ['weight.1=9', 'weight.1=1', 'server.4=d:1:2:observer']
  t.deepEqual(
    lines.map((line) => hasSameVotes(ensemble(''), ensemble(line))),
    [false, true, true],
  )
})
