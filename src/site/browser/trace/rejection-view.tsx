/** The event that no rule allows, and the allowed values. */
import type { DifferingField } from '../../../compare/traces/differing-fields.js'
import type { Rejection } from '../../../compare/traces/rejection.js'
import { RuleLinks } from '../explorer/rule-links.js'

export function RejectionView({ rejection }: { rejection: Rejection }) {
  const { event, rule, fields = [] } = rejection
  return (
    <div class="violation" role="alert">
      <b>{event === undefined ? 'The end' : `Event ${event.seq}`}</b> breaks <RuleLinks rules={[rule]} />
      {fields.length === 0 ? (
        <Records {...rejection} />
      ) : (
        <>
          <FieldTable fields={fields} />
          <details>
            <summary>the complete event, and everything that is allowed</summary>
            <Records {...rejection} />
          </details>
        </>
      )}
    </div>
  )
}

const FieldTable = ({ fields }: { fields: readonly DifferingField[] }) => (
  <table>
    <thead>
      <tr>
        <th>field</th>
        <th>recorded</th>
        <th>allowed</th>
      </tr>
    </thead>
    <tbody>
      {fields.map(({ path, found, due }) => (
        <tr key={path}>
          <th scope="row">{path}</th>
          <td>{found}</td>
          <td>{due}</td>
        </tr>
      ))}
    </tbody>
  </table>
)

const Records = ({ why, allowed }: Rejection) => (
  <>
    <p>{why}</p>
    {allowed.length > 0 && (
      <>
        <p>Allowed instead:</p>
        <ul>
          {allowed.map((text) => (
            <li key={text}>{text}</li>
          ))}
        </ul>
      </>
    )}
  </>
)
