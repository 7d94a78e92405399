/** Converts a model checker's counterexample to an animation in scenes (a "story"): a preview, the setup, the failure, and the violated rule. */
import type { WorldAction } from '../../../../spec/ensemble/ensemble-world.js'
import type { Variant } from '../../../../spec/variants/variant.js'
import { type Counterexample, nothingBroken } from '../../../check/model/counterexample.js'
import { isSameState } from '../../../check/replay/same-step.js'
import type { Scene, Story } from '../chapters/chapter.js'
import { EnsembleAnimation } from '../ensemble/ensemble-animation.js'
import { endlessModel } from '../ensemble/ensemble-model.js'
import type { EnsembleAction } from '../ensemble/natural-pace.js'
import type { Animator } from '../animator.js'
import { modelForReaders } from '../recipes/recipe-model.js'
import { RecipeAnimation } from '../recipes/recipe-animation.js'
import { tellEnding } from './tell-ending.js'
import { capitalize } from '../../../base/text/capitalize.js'

/** Models whose processes are servers of an ensemble. */
const ensembles = [
  'ensemble',
  'broadcast',
  'composed',
  'election',
  'reconfiguration',
  'restoration',
  'refinement',
]

/**
 * Null for a model that no animation depicts truly: one that is neither an ensemble nor a recipe.
 * @param about what the file says of a path that breaks no rule: `An unanswered write survives: the leader crashes`
 */
export function counterexampleStory(
  counterexample: Counterexample,
  variant?: Variant,
  about = '',
): Story | null {
  const { steps, opening } = counterexample
  const isAllowed = counterexample.violation.rule === nothingBroken.rule
  const [, shown = 'A path that breaks no rule', happens = ''] =
    /^(?![A-Z]+-\d)(.*?): (.*)$/.exec(about) ?? []
  const isEnsemble = ensembles.includes(counterexample.request.model)
  const maker = isEnsemble
    ? animationOfEnsemble(counterexample, variant)
    : animationOfRecipe(counterexample, variant)
  if (maker === null) return null
  const { frames } = maker.animation
  const begins = opening?.steps ?? 0
  const hasBeginning = begins > 0 && begins < steps.length
  const scenes: Scene[] = [
    {
      from: 0,
      title: isAllowed ? shown : titleOf(counterexample, variant),
      text: [
        variant === undefined ? '' : `The bug: ${variant.title}. ${explain(variant.title)}`.trim(),
        isAllowed
          ? `${capitalize(happens)} This takes ${steps.length} steps.`.trim()
          : `${steps.length} steps lead there.`,
        isAllowed
          ? ''
          : `Each is allowed${variant === undefined ? '' : ' by the rules with this bug'}. Together, they break a promise.`,
        hasBeginning ? 'First, the servers elect a leader, as usual.' : '',
        isAnyTieWon(counterexample) && !isAllowed
          ? 'The search ignores server numbers, so between equal data any can win here. That is not the bug.'
          : '',
      ]
        .filter(Boolean)
        .join(' '),
      detail: hasBeginning ? 'brief' : 'steps',
    },
    ...(hasBeginning
      ? [
          {
            from: frames[begins]!.at,
            title: 'What happens',
            text: 'Now each step counts.',
            detail: 'steps',
          } as const,
        ]
      : []),
    isAllowed
      ? { from: maker.end, title: shown, text: capitalize(happens), outcome: 'This breaks no rule.' }
      : {
          from: maker.end,
          ...verdictOf(counterexample, isEnsemble ? tellEnding(counterexample.violation.rule, maker) : null),
        },
  ]
  return { maker, scenes }
}

/** Whether symmetry reduction applies to a one-step election, so that any server can win a tie, not only the highest sid. */
const isAnyTieWon = ({ request, steps }: Counterexample): boolean =>
  request.bounds['symmetry'] !== false &&
  steps.some(
    ({ action }) => (action as Partial<EnsembleAction & { action: WorldAction }>).action?.do === 'elect',
  )

/** `ZOOKEEPER-4643: a committed write disappears`. */
function titleOf({ violation: { rule, name } }: Counterexample, variant: Variant | undefined): string {
  const wrong = whatGoesWrong(rule, name)
  // Bugs have the numbers of their projects; other variants are named for their cause.
  const isNumbered = variant !== undefined && /^[a-z0-9]+-\d+$/.test(variant.id)
  return isNumbered ? `${variant.id.toUpperCase()}: ${wrong}` : capitalize(wrong)
}

/** As the checker says it, with a capital letter and a full stop. */
const sentence = (text: string): string => `${capitalize(text)}${text.endsWith('.') ? '' : '.'}`

function animationOfEnsemble(
  { request, start, steps }: Counterexample,
  variant: Variant | undefined,
): Animator {
  const model = endlessModel(request.model, request.bounds, variant)
  const first = model.initial().find((state) => isSameState(model.show(state), start))
  const animation = new EnsembleAnimation(model, first)
  for (const { action } of steps) animation.take(action as EnsembleAction)
  return animation
}

/** Null for other models, and for steps that aren't possible any more. */
function animationOfRecipe(
  { request, steps }: Counterexample,
  variant: Variant | undefined,
): Animator | null {
  const model = modelForReaders(request, variant)
  if (model === null) return null
  const animation = new RecipeAnimation(model)
  return steps.every(({ action }) => animation.takes(action)) ? animation : null
}

function verdictOf(
  { violation: { kind, rule, name, found } }: Counterexample,
  meaning: string | null,
): Omit<Scene, 'from'> {
  const title = kind === 'deadlock' ? 'No step is possible' : capitalize(whatGoesWrong(rule, name))
  // Some invariants report only their own name, which the outcome has.
  const text = found.includes(name) ? 'The rules forbid the state after this step.' : sentence(found)
  return { title, text: meaning ?? text, outcome: `This breaks ${rule}: ${name}.` }
}

/** Explains the protocol's own words where a text needs them. */
const meanings: Readonly<Record<string, string>> = {
  learner: 'A learner is a server that follows a leader.',
  currentEpoch: 'currentEpoch is a server’s note on disk that it has all data of an epoch.',
  DIFF: 'With DIFF, a server gets the writes that it lacks.',
  TRUNC: 'With TRUNC, a leader makes a server remove writes.',
  SNAP: 'With SNAP, a server gets a copy of all data.',
  NEWLEADER: 'NEWLEADER tells a server that it has received everything, and has to confirm that.',
  UPTODATE: 'UPTODATE tells a server that it can serve clients.',
}

/** One sentence for each word that a text contains. */
const explain = (text: string): string =>
  Object.entries(meanings)
    .flatMap(([word, meaning]) => (new RegExp(`\\b${word}s?\\b`).test(text) ? [meaning] : []))
    .join(' ')

/** What a reader sees when a rule is broken, in plain words. */
const consequences: Readonly<Record<string, string>> = {
  'BARRIER-30': 'a gate opens too early',
  'BROADCAST-35': 'a server keeps a write that it must remove',
  'BROADCAST-41': 'a server can’t continue after a write is removed',
  'BROADCAST-74': 'two servers have different data',
  'BROADCAST-77': 'a committed write can get lost',
  'BROADCAST-80': 'a server can’t start again',
  'BROADCAST-81': 'a server restarts with data that never existed',
  'BROADCAST-82': 'a server gets a message that it can’t handle',
  'BROADCAST-87': 'working servers get no leader',
  'COUNTER-20': 'an addition counts twice',
  'ELECTION-87': 'a server never finds a leader',
  'LOCK-41': 'two clients can hold the same lock',
  'LOCK-44': 'nobody can get the lock any more',
  'LOCK-45': 'a client waits for its own lock',
  'MEMBERSHIP-30': 'a member isn’t listed',
  'MEMBERSHIP-31': 'a member that has left stays listed',
  'QUEUE-30': 'two clients handle the same item',
  'QUEUE-32': 'an item is never handled',
  'RECONFIGURATION-24': 'a server uses an old list of members',
  'RECONFIGURATION-41': 'a server forgets a change that its log has',
  'RECONFIGURATION-80': 'servers disagree about who is a member',
  'RECONFIGURATION-83': 'a server counts votes by the wrong lists',
  'RECONFIGURATION-85': 'the new members can never serve',
  'RESTORATION-31': 'a backup is restored after it was reported as failed',
  'RESTORATION-80': 'a server misses the restored data',
  'SEMAPHORE-30': 'more clients have a lease than may',
  'SEMAPHORE-33': 'a client takes two leases',
  'VALUE-21': 'a client never learns the newest value',
}

/** @param name of the rule's invariant, for a rule without plain words */
const whatGoesWrong = (rule: string, name: string): string =>
  consequences[rule] ?? `${rule} is violated: ${name}`
