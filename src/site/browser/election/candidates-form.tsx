/** The table of servers: editable data, state, vote, and a button to start or crash each. */
import { formatZxid } from '../../../../spec/election/format-election.js'
import type { ShownState } from '../../../check/model/shown.js'
import { type Candidate, limits, readZxid, withEpoch, withZxid, zxidPattern } from './election-setup.js'

interface CandidatesProps {
  readonly candidates: readonly Candidate[]
  readonly state: ShownState
  /** The state before the last step, whose changes are marked. */
  readonly before: ShownState | undefined
  change(candidates: readonly Candidate[]): void
  /** Starts a stopped server, or crashes a running one. By index, from 0. */
  toggle(server: number): void
}

export function CandidatesForm({ candidates, state, before, change, toggle }: CandidatesProps) {
  const put = (server: number, candidate: Candidate) => change(candidates.with(server, candidate))
  return (
    <>
      <table class="candidates">
        <thead>
          <tr>
            <th>sid</th>
            <th>zxid</th>
            <th>epoch</th>
            <th>state</th>
            <th>votes for</th>
            <th>
              <span class="unseen">start or crash</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {candidates.map((candidate, server) => {
            const { election, vote } = standing(state, server)
            const was = standing(before ?? state, server)
            return (
              <tr key={server}>
                <th scope="row">{server + 1}</th>
                <td>
                  <ZxidField
                    label={`zxid of server ${server + 1}`}
                    zxid={candidate.zxid}
                    change={(zxid) => put(server, withZxid(candidate, zxid))}
                  />
                </td>
                <td>
                  <input
                    type="number"
                    min={0}
                    max={limits.epoch}
                    aria-label={`epoch of server ${server + 1}`}
                    aria-describedby="about-candidates"
                    value={candidate.peerEpoch}
                    onChange={({ currentTarget: field }) => {
                      const changed = withEpoch(candidate, field.valueAsNumber)
                      field.value = String(changed.peerEpoch)
                      put(server, changed)
                    }}
                  />
                </td>
                <td class={election}>{marked(election, was.election)}</td>
                <td>{marked(vote, was.vote)}</td>
                <td>
                  <button onClick={() => toggle(server)}>
                    {election === 'stopped' ? 'Start' : 'Crash'} {server + 1}
                  </button>
                </td>
              </tr>
            )
          })}
        </tbody>
      </table>
      <p class="about" id="about-candidates">
        The zxid of the last write in the server's log: <code>0x200000009</code>, or the same as epoch and
        counter, <code>2,9</code>, or a small number. The epoch is the last whose history the server has. A
        vote shows the server and its last write: (sid, zxid).
      </p>
    </>
  )
}

interface ZxidProps {
  readonly label: string
  readonly zxid: number
  change(zxid: number): void
}

const ZxidField = ({ label, zxid, change }: ZxidProps) => (
  <input
    class="zxid"
    aria-label={label}
    aria-describedby="about-candidates"
    pattern={zxidPattern}
    title="0x200000009, or 2,9, or 9"
    autocomplete="off"
    spellcheck={false}
    value={formatZxid(zxid)}
    onChange={({ currentTarget: field }) => {
      const given = readZxid(field.value)
      // The browser explains the error, and keeps the input.
      if (given === null) field.reportValidity()
      else change(given)
    }}
  />
)

function standing(state: ShownState, server: number): Record<'election' | 'vote', string> {
  const { election = '', vote = '' } = state[`server ${server + 1}`] as Record<string, string>
  return { election, vote }
}

const marked = (text: string, was: string) => (text === was ? text : <mark>{text}</mark>)
