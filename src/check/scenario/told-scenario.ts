/**
 * Converts a scenario file to steps with messages, for the site's animations and diagrams. Scenarios of ensembles and elections
 * are run on the spec. A scenario of clients already contains the server's answers.
 */
import { parseScenario, type Block, type Scenario } from '../../compare/scenario/scenario-file.js'
import type { PathStep } from '../model/counterexample.js'
import type { AnyModel } from '../model/space.js'
import { type ElectionStep, playElection } from './run-election.js'
import { playEnsemble } from './run-ensemble.js'

export interface ScenarioDescription {
  readonly processes: readonly string[]
  readonly blocks: readonly BlockDescription[]
  /** The model that allows its steps; undefined for a scenario of clients or of an election. */
  readonly model: AnyModel | undefined
  /** The steps of an election, with the states around them. */
  readonly election?: readonly ElectionStep[]
}

/** The steps of a block, with the comment above it. */
interface BlockDescription {
  readonly about: string
  readonly steps: readonly PathStep[]
  /** All of its commands begin with `quietly`. */
  readonly isQuiet?: boolean
}

/** Throws a ScenarioError or an InputError for an invalid file. */
export function tellScenario(text: string, file: string): ScenarioDescription {
  const scenario = parseScenario(text)
  if (scenario.blocks.some(({ commands }) => commands.some((command) => clientLine.test(command))))
    return tellClients(scenario)
  if (scenario.blocks[0]?.commands[0]?.startsWith('ensemble ') === true) return tellElection(scenario)
  const { processes, blocks, model } = playEnsemble(scenario, file)
  const told = blocks.map((steps, at) => ({
    about: commentOf(scenario.blocks[at]!),
    steps: steps.map(({ step }) => step),
    isQuiet: scenario.blocks[at]!.commands.every((command) => command.startsWith('quietly ')),
  }))
  return { processes, blocks: told, model }
}

function tellElection(scenario: Scenario): ScenarioDescription {
  const { processes, blocks } = playElection(scenario)
  const told = blocks.map(({ steps }, at) => ({
    about: commentOf(scenario.blocks[at]!),
    steps: steps.map((step) => step.told),
  }))
  return { processes, blocks: told, model: undefined, election: blocks.flatMap(({ steps }) => steps) }
}

/** `a: create /b`, `a: create: /b zxid=2` */
const clientLine = /^(\w+): (.*)$/

function tellClients({ blocks }: Scenario): ScenarioDescription {
  const lines = blocks.flatMap(({ commands }) => commands)
  const clients = [...new Set(lines.flatMap((line) => clientLine.exec(line)?.[1] ?? []))]
  const server = clients.length
  const stepOf = (line: string, isAnswer: boolean): PathStep => {
    const [, client = '', words = line] = clientLine.exec(line) ?? []
    const process = clients.indexOf(client)
    if (process === -1)
      return { action: line, text: line, rules: [], messages: [], changes: [], process: server }
    const [from, to] = isAnswer ? [server, process] : [process, server]
    const text = isAnswer ? `server to ${client}: ${words}` : `${client}: ${words}`
    return {
      action: line,
      text,
      rules: [],
      process: from,
      changes: [],
      messages: [{ from, to, text: shortOf(words), as: 'sent' }],
    }
  }
  return {
    processes: [...clients.map((name) => `client ${name}`), 'server'],
    blocks: blocks.map((block) => ({
      about: commentOf(block),
      steps: [
        ...block.commands.map((line) => stepOf(line, false)),
        ...(block.recorded ?? []).map((line) => stepOf(line, true)),
      ],
    })),
    model: undefined,
  }
}

/** What fits at an arrow: the whole line, or its first word. */
const shortOf = (words: string): string => (words.length <= 24 ? words : words.replace(/[: ].*/, ''))

const commentOf = ({ above }: Block): string =>
  above
    .map((line) => line.replace(/^#\s*/, ''))
    .join(' ')
    .trim()
