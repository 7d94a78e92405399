/** A chart of the last minutes, updated every second: a line, and an area behind it. */
import { useState } from 'preact/hooks'
import type { Sample } from '../../../server/admin/overview.js'
import { clock } from './words.js'

/** The size of the SVG's coordinate system, in which one unit of x is a second. */
const seconds = 300
const height = 100

interface ChartProps {
  readonly title: string
  readonly samples: readonly Sample[]
  readonly line: (sample: Sample) => number
  /** Larger values of the same kind, drawn faintly. */
  readonly area?: (sample: Sample) => number
  readonly format: (value: number) => string
  readonly legend: string
}

export function Chart({ title, samples, line, area = line, format, legend }: ChartProps) {
  const [pointed, point] = useState<number | null>(null)
  const last = samples.at(-1)
  if (last === undefined) return <section class="chart" />
  const top = niceTop(Math.max(...samples.map((sample) => Math.max(line(sample), area(sample)))))
  const x = ({ at }: Sample) => seconds - (last.at - at) / 1000
  const y = (value: number) => height - (value / top) * height
  const path = (value: (sample: Sample) => number) =>
    samples.map((sample) => `${x(sample).toFixed(1)},${y(value(sample)).toFixed(1)}`).join(' ')
  const shown = pointed === null ? last : nearest(samples, x, pointed)
  return (
    <section class="chart">
      <h2>
        {title} <b>{format(line(shown))}</b>{' '}
        <small>
          {area === line ? '' : `${legend} ${format(area(shown))}`} {pointed === null ? '' : clock(shown.at)}
        </small>
      </h2>
      <div class="plot">
        <span>{format(top)}</span>
        <svg
          viewBox={`0 0 ${seconds} ${height}`}
          preserveAspectRatio="none"
          role="img"
          aria-label={`${title}: ${format(line(last))} now, over the last 5 minutes`}
          onPointerMove={({ currentTarget, clientX }) => {
            const { left, width } = currentTarget.getBoundingClientRect()
            point(((clientX - left) / width) * seconds)
          }}
          onPointerLeave={() => point(null)}
        >
          <polygon points={`${x(samples[0]!)},${height} ${path(area)} ${seconds},${height}`} />
          <polyline points={path(line)} />
          {pointed !== null && <line x1={x(shown)} x2={x(shown)} y1={0} y2={height} />}
        </svg>
      </div>
      <div class="times">
        <span>5 min ago</span>
        <span>now</span>
      </div>
    </section>
  )
}

/** 1, 2 or 5 times a power of ten. */
function niceTop(value: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(value, 1)))
  return [1, 2, 5, 10].map((factor) => factor * power).find((top) => top >= value)!
}

function nearest(samples: readonly Sample[], x: (sample: Sample) => number, at: number): Sample {
  return samples.reduce((best, each) => (Math.abs(x(each) - at) < Math.abs(x(best) - at) ? each : best))
}
