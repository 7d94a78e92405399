/**
 * Certificates as people put them into trust stores and show them, and whether Java accepts them (TLS-23 to TLS-25).
 * `test/interop/judged-chains.long.test.ts` asks Java.
 */
import {
  Authority,
  type AuthorityOptions,
  basicConstraints,
  der,
  extendedKeyUsage,
  extension,
  keyUsage,
  netscapeType,
} from './certificates.js'
import { type JudgedChain, judgedTable, type Side } from './judged-table.js'

const past = [2001, 2010] as const

/** Makes them in a folder. */
export function judgedChains(folder: string): readonly JudgedChain[] {
  const { chains, add } = judgedTable(folder, 'chains')
  const authority = (name: string, options?: AuthorityOptions) => new Authority(folder, name, options)

  const root = authority('root')
  const issuing = authority('issuing', { issuer: root })
  const other = authority('other')
  const [ann, bob] = [root.issue('ann'), issuing.issue('bob')]
  add(true, 'an authority, and a certificate of it', [root.trusted], [ann])
  add(false, 'another authority', [other.trusted], [ann])
  add(true, 'an authority without the one above it', [issuing.trusted], [bob])
  add(true, 'the same with the whole chain shown', [issuing.trusted], [bob, issuing.trusted, root.trusted])
  add(false, 'an authority below the one that has signed', [issuing.trusted], [ann])
  add(false, 'a chain with a gap', [root.trusted], [bob])
  add(true, 'a chain', [root.trusted], [bob, issuing.trusted])
  add(true, 'a chain in another order', [root.trusted], [bob, root.trusted, issuing.trusted])
  add(true, 'a chain with a stranger in it', [root.trusted], [bob, other.trusted, issuing.trusted])

  add(true, 'a pinned certificate', [ann], [ann])
  add(true, 'a pinned certificate among others', [other.trusted, bob, ann], [ann])
  add(false, 'another certificate of its authority', [ann], [root.issue('anton')])
  add(false, 'another certificate with its subject', [ann], [root.issue('ann', { file: 'ann2' })])
  const own = (name: string, options: AuthorityOptions = {}) =>
    authority(name, { subject: 'zk', extensions: [], ...options })
  const [zk1, zk2, zk3] = [own('zk1'), own('zk2'), own('zk3')]
  add(true, 'a pinned certificate that signs itself', [zk1.trusted], [zk1.own])
  for (const each of [zk1, zk2])
    add(
      true,
      `one of two with one subject that sign themselves, ${each === zk1 ? 1 : 2}`,
      [zk1.trusted, zk2.trusted],
      [each.own],
    )
  add(false, 'a third one that isn’t pinned', [zk1.trusted, zk2.trusted], [zk3.own])
  add(false, 'signed by a pinned certificate without the right', [zk1.trusted], [zk1.issue('x')])

  const [ca1, ca2, ca3] = ['ca1', 'ca2', 'ca3'].map((name) => authority(name, { subject: 'ca' }))
  const two = [ca1!.trusted, ca2!.trusted]
  add(true, 'the first of two authorities with one subject', two, [ca1!.issue('c')])
  add(true, 'the second of two authorities with one subject', two, [ca2!.issue('c')])
  add(false, 'a third authority with their subject', two, [ca3!.issue('c')])
  add(false, 'a third authority with their subject, shown', two, [ca3!.issue('d'), ca3!.trusted])
  const below = authority('below', { issuer: ca2! })
  add(true, 'a chain to the second of two', two, [below.issue('e'), below.trusted])

  const old = authority('old', { years: past })
  add(true, 'an expired authority in the store', [old.trusted], [old.issue('f')])
  add(
    false,
    'an expired authority in the chain',
    [root.trusted],
    [
      ...(() => {
        const expired = authority('expired', { issuer: root, years: past })
        return [expired.issue('g'), expired.trusted]
      })(),
    ],
  )
  const late = root.issue('late', { years: past })
  add(false, 'an expired certificate', [root.trusted], [late])
  add(true, 'an expired certificate that is pinned', [late], [late])
  add(true, 'an expired certificate that is pinned, and its authority', [root.trusted, late], [late])
  add(
    false,
    'a certificate that isn’t valid yet',
    [root.trusted],
    [root.issue('early', { years: [2090, 2100] })],
  )

  const chained = (isAccepted: boolean, name: string, options: AuthorityOptions) => {
    const middle = authority(name.replaceAll(/\W+/g, '-'), { issuer: root, ...options })
    add(isAccepted, `${name}, in a chain`, [root.trusted], [middle.issue('h'), middle.trusted])
    return middle
  }
  chained(false, 'no authority', { extensions: [] })
  chained(false, 'no authority by its constraints', { extensions: [extension('551d13', der(0x30))] })
  chained(false, 'an authority by its key usage alone', { extensions: [keyUsage(0x04)] })
  chained(false, 'an authority that may not sign', { extensions: [basicConstraints(), keyUsage(0x80)] })
  chained(true, 'an authority that may sign', { extensions: [basicConstraints(), keyUsage(0x04)] })
  chained(false, 'an authority with an unknown demand', {
    extensions: [basicConstraints(), extension('2a0304', der(0x05), true)],
  })
  chained(true, 'an authority with an unknown remark', {
    extensions: [basicConstraints(), extension('2a0304', der(0x05))],
  })
  const last = chained(true, 'an authority that allows none below', { extensions: [basicConstraints(0)] })
  const beyond = authority('beyond', { issuer: last })
  add(false, 'one authority too many', [root.trusted], [beyond.issue('i'), beyond.trusted, last.trusted])
  add(true, 'none below, in the store', [last.trusted], [last.issue('j')])
  add(true, 'none below in the store, and one', [last.trusted], [beyond.issue('k'), beyond.trusted])
  for (const [name, extensions] of Object.entries({
    'no authority': [],
    'an authority by its key usage alone': [keyUsage(0x04)],
    'an authority that may not sign': [basicConstraints(), keyUsage(0x80)],
  })) {
    const anchor = authority(`${name.replaceAll(/\W+/g, '-')}-anchor`, { extensions })
    add(false, `${name}, in the store`, [anchor.trusted], [anchor.issue('l')])
  }

  const constrained = (value: string) =>
    extension('551d1e', der(0x30, der(0xa0, der(0x30, der(0x82, Buffer.from(value))))), true)
  for (const [name, isAccepted] of [
    ['localhost', true],
    ['example', false],
  ] as const)
    chained(isAccepted, `an authority for ${name}`, { extensions: [basicConstraints(), constrained(name)] })

  const uses = (accepted: boolean | readonly Side[], name: string, extensions: readonly Buffer[]) => {
    const file = root.issue(`use${chains.length}`, { extensions })
    add(accepted, name, [root.trusted], [file])
    add(true, `${name}, pinned`, [file], [file])
  }
  uses(['client'], 'a certificate for clients', [extendedKeyUsage('clientAuth')])
  uses(['server'], 'a certificate for servers', [extendedKeyUsage('serverAuth')])
  uses(true, 'a certificate for both', [extendedKeyUsage('clientAuth', 'serverAuth')])
  uses(['server'], 'a certificate for servers by Netscape', [netscapeType(0x40)])
  uses(true, 'a key for signatures', [keyUsage(0x80)])
  uses(false, 'a key for certificates', [keyUsage(0x04)])
  uses(false, 'a certificate with an unknown demand', [extension('2a0304', der(0x05), true)])

  const v1 = authority('v1', { version: 1 })
  add(true, 'an authority of version 1 in the store', [v1.trusted], [v1.issue('m')])
  const middle = authority('v1-middle', { version: 1, issuer: root })
  add(false, 'an authority of version 1 in a chain', [root.trusted], [middle.issue('n'), middle.trusted])
  const renewed = authority('renewed', { renews: old })
  add(true, 'an authority that was renewed with its key', [old.trusted, renewed.trusted], [old.issue('o')])
  add(true, 'the same in another order', [renewed.trusted, old.trusted], [old.issue('p')])
  const moved = authority('moved', { renews: issuing, issuer: other })
  add(
    true,
    'an authority that two others have signed',
    [other.trusted],
    [bob, issuing.trusted, moved.trusted],
  )
  const forServers = [basicConstraints(), extendedKeyUsage('serverAuth')]
  chained(true, 'an authority for servers', { extensions: forServers })
  return chains
}
