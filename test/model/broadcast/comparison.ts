/** Drives a role of the implementation beside its model, along generated commands or along all paths through the model. */
import assert from 'node:assert/strict'
import { fromTransition } from 'xstate'
import { adjacencyMapToArray, getAdjacencyMap } from 'xstate/graph'
import { isSameValue } from '../../../src/core/machine/same-value.js'

/** A state of the spec's machine, with its timers and connections. It never changes. */
export interface Model<Input, Self> {
  /** The inputs that led here. */
  readonly inputs: readonly Input[]
  /** The state of the machine. */
  readonly value: string
  after(input: Input): Self
  /** The effects of the last input, and the state after it. `actual` settles the choices that the spec leaves open. */
  expected(actual: object): object
}

/** The implementation with a host that records its effects. */
export interface Subject<Input> {
  feed(input: Input): void
  /** The counterpart of {@link Model.expected}. */
  observe(): object
  /** What the last input made it send, close and report, and its disk afterwards. */
  effects(): object
}

export interface Role<Setup, Command, Input, State extends Model<Input, State>> {
  model(setup: Setup): State
  subject(setup: Setup): Subject<Input>
  /** A command is an intention, such as "acknowledge the next proposal". It has no input in a state where it makes no sense. */
  resolve(model: State, command: Command): Input | undefined
}

/** A part of a model's graph that is small enough to be walked completely. */
export interface Scope<Setup, Command, State> {
  readonly setup: Setup
  /** The commands that lead to the first state. */
  readonly prefix: readonly Command[]
  /** Each of them is tried in each state. */
  readonly commands: readonly Command[]
  /** The commands after each path. They reveal a wrong step that has no effect of its own, such as a forgotten reset. */
  readonly suffix: readonly Command[]
  /** States of the same kind count as one. */
  kind(model: State): string
}

/** Compares after each command. @throws AssertionError at the first difference */
export function compareCommands<Setup, Command, Input, State extends Model<Input, State>>(
  role: Role<Setup, Command, Input, State>,
  setup: Setup,
  commands: readonly Command[],
): State {
  return continueWith(role, role.subject(setup), role.model(setup), commands)
}

/** Takes the shortest path to each state of a scope, and from there each command. @returns the number of paths */
export function comparePaths<Setup, Command, Input, State extends Model<Input, State>>(
  role: Role<Setup, Command, Input, State>,
  scope: Scope<Setup, Command, State>,
): number {
  const { setup, suffix } = scope
  const ends = listPaths(role, scope)
  for (const model of ends) {
    const subject = role.subject(setup)
    // The earlier steps are the last steps of shorter paths, and were compared there.
    for (const input of model.inputs) subject.feed(input)
    compare(subject, model)
    continueWith(role, subject, model, suffix)
  }
  return ends.length
}

/** @returns the model at the end of each path */
export function listPaths<Setup, Command, Input, State extends Model<Input, State>>(
  role: Role<Setup, Command, Input, State>,
  { setup, prefix, commands, kind }: Scope<Setup, Command, State>,
): readonly State[] {
  const logic = fromTransition(
    (model: State, { input }: { readonly type: string; readonly input: Input }) => model.after(input),
    compareCommands(role, setup, prefix),
  )
  const graph = getAdjacencyMap(logic, {
    events: ({ context }) =>
      commands.flatMap((command) => {
        const input = role.resolve(context, command)
        return input === undefined ? [] : [{ type: 'input', input }]
      }),
    serializeState: ({ context }) =>
      context.value === 'left' ? 'left' : `${context.value} ${kind(context)}`,
    stopWhen: ({ context }) => context.value === 'left',
  })
  return adjacencyMapToArray(graph).map(({ nextState }) => (nextState as { context: State }).context)
}

function continueWith<Command, Input, State extends Model<Input, State>>(
  role: Pick<Role<never, Command, Input, State>, 'resolve'>,
  subject: Subject<Input>,
  first: State,
  commands: readonly Command[],
): State {
  let model = first
  for (const command of commands) {
    if (model.value === 'left') break
    const input = role.resolve(model, command)
    if (input === undefined) continue
    model = model.after(input)
    subject.feed(input)
    compare(subject, model)
  }
  return model
}

function compare<Input>(subject: Subject<Input>, model: Model<Input, unknown>): void {
  const actual = subject.observe()
  const expected = model.expected(actual)
  if (isSameValue(actual, expected)) return
  const differing = (of: object, other: object) =>
    Object.fromEntries(
      Object.entries(of).filter(([key, part]) => !isSameValue(part, Reflect.get(other, key))),
    )
  assert.fail(
    [
      'the implementation differs from the spec after these inputs:',
      ...model.inputs.map((input) => `  ${JSON.stringify(input)}`),
      `found    ${JSON.stringify(differing(actual, expected))}`,
      `expected ${JSON.stringify(differing(expected, actual))}`,
    ].join('\n'),
  )
}

/** An item of a list for any number, so that a generated number shrinks towards the first item. */
export const choose = <Item>(items: readonly Item[], pick: number): Item => items[pick % items.length]!

/** A pattern that some line of the log must match. */
export type Fact = string | RegExp

/** The wording of a log is free. @returns the log if it states all facts, and otherwise the missing ones */
export function requireFacts(log: readonly string[], facts: readonly Fact[]): readonly string[] {
  const missing = facts.filter((fact) => !log.some((line) => line.match(fact) !== null))
  return missing.length === 0 ? log : missing.map(String)
}
