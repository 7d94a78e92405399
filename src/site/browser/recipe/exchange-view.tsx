/** The connection between a client and the service: the step's request down, and its answer up. Lost ones end half way. */
import type { Exchange, ExchangedMessage } from '../../../check/model/recipe-picture.js'

interface ExchangeProps {
  readonly name: string
  readonly isOver: boolean
  /** Of the last step; null if it sent nothing here. */
  readonly exchange: Exchange | null
}

export function ExchangeView({ name, isOver, exchange }: ExchangeProps) {
  if (exchange === null)
    return <div class={`exchange is-idle${isOver ? ' is-cut' : ''}`}>{isOver && <span>no session</span>}</div>
  const { request, answer } = exchange
  return (
    <div class="exchange" role="group" aria-label={`${name} and the service`}>
      {request !== null && <Message kind="request" message={request} />}
      {answer !== null && <Message kind="answer" message={answer} />}
    </div>
  )
}

interface MessageProps {
  readonly kind: 'request' | 'answer'
  readonly message: ExchangedMessage
}

const Message = ({ kind, message: { text, isLost } }: MessageProps) => (
  <p class={`${kind}${isLost ? ' is-lost' : ''}`}>
    <i aria-hidden="true" />
    <span>
      <span class="unseen">{kind}: </span>
      {isLost && <b>lost: </b>}
      {text}
    </span>
  </p>
)
