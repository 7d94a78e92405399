/** The syntax of `zoo.cfg` in later releases: times with units, and TLS client ports in `server.N`. */
// runner: computes
import test from 'ava'
import { configText } from '../../src/server/config/ensemble-config.js'
import { ConfigError, readConfig } from '../../src/server/config/read-config.js'

const read = (...lines: string[]) =>
  readConfig(['dataDir=/d', 'clientPort=2181', ...lines].join('\n'), 'zoo.cfg')

test('autopurge.purgeInterval is in hours, or has a unit', (t) => {
  const hours = { 1: 1, '30m': 0.5, '90S': 0.025, '3600000ms': 1, '2d': 48, '12h': 12, 0: 0, '-1': 0 }
  for (const [written, interval] of Object.entries(hours))
    t.is(read(`autopurge.purgeInterval=${written}`).config.purgeInterval, interval, written)
  for (const wrong of ['1.5h', '30min', 'm', ''])
    t.throws(() => read(`autopurge.purgeInterval=${wrong}`), {
      instanceOf: ConfigError,
      message:
        /^zoo\.cfg:3: autopurge\.purgeInterval is .*; expected a whole number of hours, or one with the unit ms, s/,
    })
})

test('a member’s TLS client port follows the other one, and is passed on', (t) => {
  const lines = ['server.1=a:1:2;2181;2281', 'server.2=b:1:2:observer;;[::1]:2281', 'server.3=c:1:2;2183']
  const { ensemble } = read('initLimit=5', 'syncLimit=2', ...lines)
  t.deepEqual(configText(ensemble!).split('\n').slice(0, 3), [
    'server.1=a:1:2:participant;0.0.0.0:2181;0.0.0.0:2281',
    'server.2=b:1:2:observer;;[::1]:2281',
    'server.3=c:1:2:participant;0.0.0.0:2183',
  ])
})
