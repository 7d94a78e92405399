/** Asks the server every second, and keeps the last minutes. */
import { useEffect, useState } from 'preact/hooks'
import type { Overview, Sample } from '../../../server/admin/overview.js'

const longest = 300

export interface Watched {
  readonly overview: Overview | null
  readonly samples: readonly Sample[]
  /** Since when the server doesn't answer, in milliseconds since 1970. */
  readonly silentSince: number | null
}

export function useOverview(): Watched {
  const [watched, setWatched] = useState<Watched>({ overview: null, samples: [], silentSince: null })
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    let since = 0
    const next = async () => {
      if (!document.hidden) {
        const overview = await ask(since)
        since = overview?.samples.at(-1)?.at ?? since
        setWatched((before) => after(before, overview))
      }
      timer = setTimeout(() => void next(), 1000)
    }
    void next()
    return () => clearTimeout(timer)
  }, [])
  return watched
}

async function ask(since: number): Promise<Overview | null> {
  try {
    const response = await fetch(`overview?since=${since}`, { signal: AbortSignal.timeout(5000) })
    return response.ok ? ((await response.json()) as Overview) : null
  } catch {
    return null
  }
}

function after(before: Watched, overview: Overview | null): Watched {
  if (overview === null) return { ...before, silentSince: before.silentSince ?? Date.now() }
  return { overview, samples: [...before.samples, ...overview.samples].slice(-longest), silentSince: null }
}
