/** An interactive election: users set each server's zxid, start and crash servers, and see the votes. */
import { render } from 'preact'
import { isValue, type ShownPart, type ShownState, type ShownValue } from '../../../check/model/shown.js'
import { PathPanes, usePosition } from '../explorer/path-panes.js'
import { StateView } from '../explorer/state-view.js'
import {
  cutAt,
  type Position,
  readPosition,
  startOf,
  type WalkedPath,
  writePosition,
} from '../../explorer/walked-path.js'
import { CandidatesForm } from './candidates-form.js'
import {
  type Candidate,
  electionOf,
  having,
  limits,
  readCandidates,
  writeCandidates,
} from './election-setup.js'
import { doTo, runElection } from './run-election.js'
import { emptied } from '../dom.js'

interface ElectionPosition extends Position {
  readonly candidates: readonly Candidate[]
  readonly about: string | null
}

function playedAt(hash: string): ElectionPosition {
  const fields = new URLSearchParams(hash.replace(/^#/, ''))
  const candidates = readCandidates(fields.get('zxids') ?? '0.0.0')
  return { candidates, ...readPosition(electionOf(candidates), fields), about: null }
}

const writeAddress = (played: ElectionPosition): string =>
  writePosition(played, new URLSearchParams({ zxids: writeCandidates(played.candidates) }))

function ElectionPage({ first }: { first: ElectionPosition }) {
  const { shown: played, setShown: setPlayed, go, state, before } = usePosition(first, playedAt, writeAddress)
  const { candidates, walked, at, about } = played
  const here = cutAt(walked, at)
  const goOn = (next: WalkedPath) => setPlayed({ ...played, walked: next, at: next.steps.length })
  const begin = (next: readonly Candidate[]) =>
    setPlayed({ candidates: next, walked: startOf(electionOf(next)), at: 0, about: begunAnew })
  return (
    <>
      <h1>Play an election</h1>
      <p>
        The example with five servers is also a short animation:{' '}
        <a href="index.html#chapter=better-vote">The better vote</a>.
      </p>
      <div class="tools">
        {examples.map((example) => (
          <button
            key={example.title}
            onClick={() => setPlayed({ ...example, walked: playExample(example), at: 0 })}
          >
            {example.title}
          </button>
        ))}
        <label>
          servers{' '}
          <input
            type="number"
            min={1}
            max={limits.servers}
            value={candidates.length}
            required
            onChange={({ currentTarget: field }) => {
              if (field.reportValidity())
                begin(
                  Array.from({ length: field.valueAsNumber }, (_, server) => candidates[server] ?? having(0)),
                )
            }}
          />
        </label>
      </div>
      <PathPanes
        walked={walked}
        at={at}
        go={go}
        hint="Start some servers."
        extend={goOn}
        stateButton={
          <button
            onClick={() => (at < walked.steps.length ? go(walked.steps.length) : goOn(runElection(here)))}
            title="Take all steps that happen by themselves"
          >
            To the end
          </button>
        }
      >
        <CandidatesForm
          candidates={candidates}
          state={state}
          before={before}
          change={begin}
          toggle={(server) => {
            const started = doTo(here, 'start', server)
            goOn(started === here ? doTo(here, 'crash', server) : started)
          }}
        />
        {/* Above the table, it would move the button that the reader is about to click. */}
        {about !== null && <p class="remark">{about}</p>}
        <StateView state={heardIn(state)} before={before && heardIn(before)} />
      </PathPanes>
    </>
  )
}

const begunAnew = 'The servers’ data has changed, so the election starts again.'

/** Fields that the table of servers already shows. */
const inTable = ['election', 'vote']

/** The other fields: received votes, and messages in transit. */
const heardIn = (state: ShownState): ShownState =>
  Object.fromEntries(
    Object.entries(state)
      .map(([name, part]): [string, ShownPart] => [name, isValue(part) ? part : withoutTable(part)])
      .filter(([, part]) => Object.keys(part).length > 0),
  )

const withoutTable = (part: Exclude<ShownPart, ShownValue>) =>
  Object.fromEntries(Object.entries(part).filter(([field]) => !inTable.includes(field)))

// The worked examples of the election's rules, as commands to the servers.

interface Example {
  readonly title: string
  readonly about: string
  readonly candidates: readonly Candidate[]
  /** Servers that start or crash together, by sid. The election then runs until nothing more happens. */
  readonly done: readonly (readonly ['start' | 'crash', ...sids: number[]])[]
}

const examples: readonly Example[] = [
  {
    title: 'Two of three start empty',
    about:
      'Neither has data, so the larger sid decides: server 1 votes (1, 0), and changes to (2, 0). Two of three are a quorum, and 2 leads. Server 3 starts later, and follows.',
    candidates: [0, 0, 0].map(having),
    done: [
      ['start', 1, 2],
      ['start', 3],
    ],
  },
  {
    title: 'Five servers, and the leader fails',
    about:
      'Server 2 leads. Then 1 and 2 crash. Servers 3, 4 and 5 vote (3, 9), (4, 8) and (5, 8): the largest zxid wins, whatever the sid.',
    candidates: [9, 9, 9, 8, 8].map(having),
    done: [
      ['start', 1, 2, 4],
      ['start', 3, 5],
      ['crash', 1, 2],
    ],
  },
]

function playExample({ candidates, done }: Example): WalkedPath {
  return done.reduce(
    (walkedPath, [type, ...sids]) =>
      runElection(sids.reduce((path, sid) => doTo(path, type, sid - 1), walkedPath)),
    startOf(electionOf(candidates)),
  )
}

render(<ElectionPage first={playedAt(location.hash)} />, emptied())
