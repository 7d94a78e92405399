/** The panel of `run-page.tsx` that explains the last transition: its description, its effect on the client, and the text of its clauses. */
import { useLayoutEffect, useState } from 'preact/hooks'
import { isOurs } from '../../../base/rules/apache-marks.js'
import { citedBy } from '../../../diagram/cited-clauses.js'
import { describeStep } from '../../run/describe-step.js'
import type { Move } from '../../run/moves.js'
import type { RunnableDiagram } from '../../run/runnable.js'
import { Mark, RuleLink } from '../explorer/rule-links.js'
import { loadClause } from '../follow-arrows.js'
import { marks } from '../step-marks.js'

export function LastStep({
  runnable,
  move,
  isGoal,
}: {
  runnable: RunnableDiagram
  move: Move
  isGoal: boolean
}) {
  const { title, lines, clauses } = describeStep(runnable, move)
  // A step can follow more clauses than it quotes.
  const marked = [...new Set([...clauses, ...move.taken.flatMap(citedBy)])].filter((id) => isOurs(marks[id]))
  return (
    <>
      <p class="effect">
        {isGoal && <b class="goal-reached">✓ Goal reached</b>} <b>{title}</b>
        {lines.map((line) => ` → ${line}`)}
      </p>
      {marked.map((id) => (
        <p key={`mark of ${id}`}>
          <Mark id={id} isNamed={clauses.join() !== id} isExplained />
        </p>
      ))}
      {clauses.map((id) => (
        <ClauseText key={id} id={id} />
      ))}
    </>
  )
}

function ClauseText({ id }: { id: string }) {
  const [html, setHtml] = useState('')
  useLayoutEffect(() => {
    loadClause(id).then(
      ({ innerHTML }) => setHtml(innerHTML),
      () => setHtml('Its text can’t be loaded.'),
    )
  }, [])
  return (
    <div class="rule-text">
      <span class="rules">
        <RuleLink id={id} />
      </span>{' '}
      <div class="quoted" dangerouslySetInnerHTML={{ __html: html }} />
      {!isOurs(marks[id]) && <Mark id={id} isNamed={false} isExplained />}
    </div>
  )
}
