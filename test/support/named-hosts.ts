/** Certificates, and the hosts that they name for Apache's verifier (TLS-27). */
import { Authority } from './certificates.js'

type Row = readonly [commonName: string, names: string[], named: string[], others: string[]]

const table: readonly Row[] = [
  ['127.0.0.1', [], ['127.0.0.1'], ['127.0.0.2', 'localhost']],
  ['127.0.0.*', [], ['127.0.0.1'], ['127.0.1.1']],
  ['0:0:0:0:0:0:0:1', [], ['::1'], ['::2']],
  ['Zk1', [], ['zk1', 'ZK1'], ['zk1.example', 'zk']],
  ['*.zk-hs', [], ['zk-0.zk-hs'], ['zk-hs']],
  ['first/last', [], ['last'], ['first']],
  ['zk1', ['IP:192.0.2.1'], ['192.0.2.1'], ['zk1', '192.0.2.2']],
  ['127.0.0.1', ['DNS:zk1'], ['zk1'], ['127.0.0.1']],
  ['zk1', ['URI:spiffe://example/zk2'], ['zk1'], ['zk2']],
  ['any', ['DNS:*.zk-hs'], ['zk-0.zk-hs'], ['any', 'zk-hs', 'a.b.zk-hs']],
  ['any', ['DNS:*.My_net.example'], ['zk1.my_net.example', 'zk_1.MY_NET.example'], ['zk1.my-net.example']],
  ['any', ['DNS:zk-*.example'], ['zk-1.example', 'zk-.example'], ['kz-1.example', 'zk-1.a.example']],
  ['any', ['DNS:zk.*.example'], ['zk.a.example'], ['zk.example', 'zk.a.b.example']],
  ['any', ['DNS:*'], ['zk1'], ['zk1.example', '::1']],
  ['any', ['DNS:*.*.example'], [], ['a.b.example']],
  ['any', ['DNS:127.0.0.1', 'DNS:a, DNS:b'], [], ['127.0.0.1', 'b']],
  ['any', ['DNS:a', 'IP:2001:0db8:0000:0000:0000:0000:0000:0001'], ['2001:db8::1', 'a'], ['2001:db8::2']],
]

/** Writes the certificates to a folder. */
export function namedHosts(folder: string) {
  const authority = new Authority(folder)
  return table.flatMap(([commonName, names, named, others], at) => {
    const file = authority.issue(commonName, {
      file: `${at}`,
      ...(names.length > 0 ? { names } : { extensions: [] }),
    })
    return [...named, ...others].map((host) => {
      return { about: `CN=${commonName} ${names.join()} for ${host}`, file, host, fits: named.includes(host) }
    })
  })
}
