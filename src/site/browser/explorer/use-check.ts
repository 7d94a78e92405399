/** A Preact hook that runs the model checker in a Web Worker, and reports its progress and verdict. */
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { canonical } from '../../../check/values/canonical.js'
import type { CheckAnswer } from '../../explorer/check-setup.js'
import { type JudgedPath, openFound } from '../../explorer/judged-path.js'
import type { Setup } from '../../explorer/setup.js'

interface RunningCheck {
  /** Null before the first check. */
  readonly answer: CheckAnswer | null
  readonly isRunning: boolean
  start(): void
  stop(): void
}

/** @param show is called with the counterexample, if there is one */
export function useCheck(setup: Setup, show: (found: JudgedPath) => void): RunningCheck {
  const worker = useRef<Worker | null>(null)
  const [answer, setAnswer] = useState<CheckAnswer | null>(null)
  const end = () => {
    worker.current?.terminate()
    worker.current = null
  }
  // A verdict belongs to one setup, and to that of its counterexample, which may have no symmetry.
  const foundWith = useRef('')
  useLayoutEffect(() => {
    if (canonical(setup) !== foundWith.current) setAnswer(null)
    foundWith.current = ''
    return end
  }, [canonical(setup)])
  return {
    answer,
    isRunning: answer !== null && answer.verdict === undefined,
    start() {
      end()
      const running = new Worker('check-worker.js', { type: 'module' })
      worker.current = running
      setAnswer({ distinct: 0 })
      running.onmessage = ({ data }: MessageEvent<CheckAnswer>) => {
        setAnswer(data)
        if (data.verdict !== undefined) end()
        if (!data.found) return
        const found = openFound(data.found)
        if (canonical(found.setup) !== canonical(setup)) foundWith.current = canonical(found.setup)
        show(found)
      }
      running.onerror = ({ message }) => {
        setAnswer({ distinct: 0, verdict: 'failed', words: `failed: ${message}` })
        end()
      }
      running.postMessage(setup)
    },
    stop() {
      end()
      setAnswer(answer && { ...answer, verdict: 'unfinished' })
    },
  }
}
