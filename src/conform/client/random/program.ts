/** The fast-check generators of `run-programs.ts`: random sequences of API calls, writes by another client, and injected faults. */
import * as fc from 'fast-check'

/** The application creates `/b` as an ephemeral znode. */
const paths = ['/a', '/a/c', '/b'] as const

export const faults = [
  'the connection ends',
  'the next request is lost, and the connection ends',
  'the next answer is lost, and the connection ends',
  'answers are delayed',
  'the client has to use the other server',
  'the server restarts',
  'the session expires',
] as const

export type Fault = (typeof faults)[number]
export type WriteOp = 'create' | 'setData' | 'delete'

export type ProgramStep =
  | {
      readonly type: 'read'
      readonly op: 'exists' | 'getData' | 'getChildren'
      readonly path: string
      readonly watch: boolean
    }
  /** `other`: another client writes. */
  | { readonly type: 'write' | 'other'; readonly op: WriteOp; readonly path: string }
  | { readonly type: 'fault'; readonly fault: Fault }
  /** The application waits for its answers, and until the client works. */
  | { readonly type: 'wait' }

const path = fc.constantFrom(...paths)
const write = (type: 'write' | 'other'): fc.Arbitrary<ProgramStep> =>
  fc.record({
    type: fc.constant(type),
    op: fc.constantFrom<WriteOp>('setData', 'create', 'setData', 'create', 'delete'),
    path,
  })
const read: fc.Arbitrary<ProgramStep> = fc.record({
  type: fc.constant('read'),
  op: fc.constantFrom('getData', 'exists', 'getChildren'),
  path,
  watch: fc.boolean(),
})
// A client may end with its session (CLIENT-80), which leaves nothing of the program. So that fault is rare.
const fault = fc.constantFrom<Fault>(...faults, ...faults.slice(0, -1))

const step = fc.oneof(
  { weight: 8, arbitrary: read },
  { weight: 6, arbitrary: write('write') },
  { weight: 3, arbitrary: write('other') },
  { weight: 3, arbitrary: fault.map((fault): ProgramStep => ({ type: 'fault', fault })) },
  { weight: 3, arbitrary: fc.constant<ProgramStep>({ type: 'wait' }) },
)

export const programs = (minLength = 1): fc.Arbitrary<readonly ProgramStep[]> =>
  fc.array(step, { minLength, maxLength: 30, size: 'max' })
