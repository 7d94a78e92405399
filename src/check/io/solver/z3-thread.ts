/** The worker thread in which `solvers.ts` runs SMT-LIB scripts on Z3's WebAssembly build. `workerData` is the path of `z3-solver`. */
import { createRequire } from 'node:module'
import { parentPort, workerData } from 'node:worker_threads'

/** The part of the package that is used. It is optional, so its own types may be missing. */
interface Z3Package {
  init(): Promise<{
    readonly Z3: {
      mk_config(): number
      mk_context(config: number): number
      del_config(config: number): void
      del_context(context: number): void
    }
    readonly em: {
      readonly HEAPU8: Uint8Array
      _malloc(bytes: number): number
      _free(address: number): void
      ccall(name: string, returns: 'string', types: readonly string[], values: readonly number[]): string
    }
  }>
}

const { Z3, em } = await (createRequire(import.meta.url)(workerData as string) as Z3Package).init()

// The package's own eval_smtlib2_string passes its text on a stack that is reused before Z3 has read it.
parentPort!.on('message', (script: string) => {
  const bytes = Buffer.from(`${script}\0`)
  const address = em._malloc(bytes.length)
  em.HEAPU8.set(bytes, address)
  const config = Z3.mk_config()
  const context = Z3.mk_context(config)
  parentPort!.postMessage(
    em.ccall('Z3_eval_smtlib2_string', 'string', ['number', 'number'], [context, address]),
  )
  Z3.del_context(context)
  Z3.del_config(config)
  em._free(address)
})
