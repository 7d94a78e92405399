/** The selected message: what it asks for, and its fields. */
import type { Flight, Picture, Place } from '../../animation/picture.js'

interface MessageDetailsProps {
  readonly message: Flight
  readonly picture: Picture
  /** Holds it back, or releases it; undefined if that isn't possible. */
  readonly hold: (() => void) | undefined
}

export function MessageDetails({ message, picture, hold }: MessageDetailsProps) {
  const { from, to, label, content, isHeld, isLost } = message
  const nameOf = (place: Place): string => {
    const [kind, at] = place.split(' ')
    const { name } = (kind === 'server' ? picture.servers : picture.clients)[Number(at)] ?? { name: '' }
    return `${kind} ${name}`
  }
  return (
    <section class="details" aria-label="Selected">
      <h3>
        {label}, from {nameOf(from)} to {nameOf(to)}
      </h3>
      {content !== undefined && content.meaning !== '' && <p>“{content.meaning}”</p>}
      {content !== undefined && content.fields.length > 0 && (
        <dl>
          {content.fields.map(([name, value]) => (
            <div key={name}>
              <dt>{name}</dt>
              <dd>{value}</dd>
            </div>
          ))}
        </dl>
      )}
      {isLost === true && <p>It is lost.</p>}
      {hold !== undefined && (
        <div class="actions">
          <button onClick={hold}>{isHeld === true ? 'Release it' : 'Hold it back'}</button>
        </div>
      )}
    </section>
  )
}

/** What the messages of this moment say, for readers who meet their names for the first time. */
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
