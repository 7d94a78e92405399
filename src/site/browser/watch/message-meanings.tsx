/** What the messages of this moment say, for readers who meet their names for the first time. */
import type { Flight } from '../../film/picture.js'

export function MessageMeanings({ messages }: { readonly messages: readonly Flight[] }) {
  const told = messages.filter(({ content }) => content?.meaning !== '')
  if (told.length === 0) return null
  return (
    <dl class="meanings" aria-label="What the messages say">
      {told.map(({ id, label, content }) => (
        <div key={id}>
          <dt>{label}</dt>
          <dd>{content!.meaning}</dd>
        </div>
      ))}
    </dl>
  )
}
