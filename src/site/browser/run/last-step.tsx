/** The panel of `run-page.tsx` that explains the last transition: its description, its effect on the client, and the text of its clauses. */
import { useLayoutEffect, useState } from 'preact/hooks'
import { describeStep } from '../../run/describe-step.js'
import type { Move } from '../../run/moves.js'
import type { RunnablePoster } from '../../run/runnable.js'
import { pageOfRule, RuleLinks } from '../explorer/rule-links.js'

export function LastStep({
  runnable,
  move,
  isGoal,
}: {
  runnable: RunnablePoster
  move: Move
  isGoal: boolean
}) {
  const { title, lines, clauses } = describeStep(runnable, move)
  return (
    <>
      <p class="effect">
        {isGoal && <b class="goal-reached">✓ Goal reached</b>} <b>{title}</b>
        {lines.map((line) => ` → ${line}`)}
      </p>
      {clauses.map((id) => (
        <ClauseText key={id} id={id} />
      ))}
    </>
  )
}

function ClauseText({ id }: { id: string }) {
  const [html, setHtml] = useState('')
  useLayoutEffect(() => {
    loadClause(id).then(setHtml, () => setHtml('Its text can’t be loaded.'))
  }, [])
  return (
    <div class="rule-text">
      <RuleLinks rules={[id]} /> <div class="quoted" dangerouslySetInnerHTML={{ __html: html }} />
    </div>
  )
}

const pages = new Map<string, Document>()

/** A clause's HTML, with its lists and tables, from its page. */
async function loadClause(id: string): Promise<string> {
  const name = pageOfRule(id)
  const page =
    pages.get(name) ?? new DOMParser().parseFromString(await (await fetch(name)).text(), 'text/html')
  pages.set(name, page)
  const clause = page.querySelector(`#${id}.clause, #${id} .clause`)!
  for (const extra of clause.querySelectorAll('.letter, .class-mark, .drawn')) extra.remove()
  for (const link of clause.querySelectorAll('a')) {
    link.href = link.getAttribute('href')!.replace(/^#/, `${name}#`)
    link.target = '_blank'
  }
  return clause.innerHTML
}
