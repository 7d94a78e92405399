/** A Preact hook that runs the model checker in a Web Worker, and reports its progress and verdict. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { Counterexample } from '../../../check/model/counterexample.js'
import type { CheckAnswer, CheckRequest } from './check-request.js'
import type { Setup } from './setup.js'

/** The maximum of distinct states in a page: some seconds, and some 100 MB. */
const maxStates = 2_000_000

interface RunningCheck {
  /** Null before the first check. */
  readonly answer: CheckAnswer | null
  readonly isRunning: boolean
  start(): void
  stop(): void
}

/** @param show is called with the counterexample, if there is one */
export function useCheck(setup: Setup, show: (found: Counterexample) => void): RunningCheck {
  const worker = useRef<Worker | null>(null)
  const [answer, setAnswer] = useState<CheckAnswer | null>(null)
  const end = () => {
    worker.current?.terminate()
    worker.current = null
  }
  // The verdict belongs to one setup.
  useLayoutEffect(() => {
    setAnswer(null)
    return end
  }, [JSON.stringify(setup)])
  return {
    answer,
    isRunning: answer !== null && answer.verdict === undefined && worker.current !== null,
    start() {
      end()
      const running = new Worker('check-worker.js', { type: 'module' })
      worker.current = running
      setAnswer({ generated: 0, distinct: 0, depth: 0 })
      running.onmessage = ({ data }: MessageEvent<CheckAnswer>) => {
        setAnswer(data)
        if (data.verdict !== undefined) end()
        if (data.found !== undefined) show(data.found)
      }
      running.onerror = ({ message }) => {
        setAnswer({ generated: 0, distinct: 0, depth: 0, verdict: 'failed', why: message })
        end()
      }
      running.postMessage({ setup, maxStates } satisfies CheckRequest)
    },
    stop() {
      end()
      setAnswer(answer && { ...answer, verdict: 'unfinished' })
    },
  }
}
