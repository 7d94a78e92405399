/** A short notation for configurations. */
import { makeZxid } from '../../src/core/tree/zxid.js'
import { readConfigText } from '../../src/server/config/dynamic-config.js'

const hosts: Record<string, (sid: number) => string> = {
  x: (sid) => `other${sid}`,
  w: () => '0.0.0.0',
  l: (sid) => `127.0.0.${sid}`,
  s: (sid) => `[FD00::${sid}]`,
  f: (sid) => `[fd00:0:0:0:0:0:0:${sid}]`,
  z: () => '[0:0:0:0:0:0:0:0]',
}

/**
 * In `1 2o 3x @1.5`, server 2 observes, server 3 has another host, and the version has epoch 1 and counter 5. In `1w` the host is the
 * wildcard, and in `1l` a loopback address. `1s` and `1f` have one IPv6 address, short and in full, and `1z` has the wildcard in full.
 */
export function list(text: string) {
  const [servers, version = '0.0'] = text.split(' @')
  const [epoch, counter] = version.split('.').map(Number)
  const lines = servers!.split(' ').map((server) => {
    const sid = parseInt(server)
    const host = hosts[/[xwlsfz]/.exec(server)?.[0] ?? '']?.(sid) ?? `server${sid}`
    return `server.${sid}=${host}:2888:3888:${server.includes('o') ? 'observer' : 'participant'};0.0.0.0:2181`
  })
  return readConfigText([...lines, `version=${makeZxid(epoch!, counter).toString(16)}`].join('\n'), text)
}
