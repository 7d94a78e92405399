/** Makes the clocks and the sources of randomness report their calls to `outside-reads.ts`. They still work as before. */
import crypto from 'node:crypto'
import { syncBuiltinESMExports } from 'node:module'
import { noteOutsideRead } from '../values/outside-reads.js'

const sources: readonly (readonly [name: string, owner: object, functions: readonly string[]])[] = [
  ['Math', Math, ['random']],
  ['Date', Date, ['now']],
  ['performance', performance, ['now']],
  ['process', process, ['hrtime', 'uptime']],
  ['process.hrtime', process.hrtime, ['bigint']],
  ['crypto', crypto, ['randomBytes', 'randomFillSync', 'randomInt', 'randomUUID']],
  ['crypto', globalThis.crypto, ['getRandomValues', 'randomUUID']],
]

/** To be called once in each thread, before a user's file can keep a reference to one of the functions. */
export function watchGlobals(): void {
  for (const [name, owner, functions] of sources)
    for (const key of functions) {
      const apply = (target: () => unknown, _: unknown, args: readonly unknown[]): unknown => {
        noteOutsideRead(`${name}.${key}()`)
        return Reflect.apply(target, owner, args)
      }
      Reflect.set(owner, key, new Proxy(Reflect.get(owner, key) as () => unknown, { apply }))
    }
  globalThis.Date = new Proxy(Date, {
    construct(target, args, newTarget): object {
      if (args.length === 0) noteOutsideRead('new Date()')
      return Reflect.construct(target, args, newTarget) as object
    },
    apply(target): string {
      noteOutsideRead('Date()')
      return target()
    },
  })
  syncBuiltinESMExports()
}
