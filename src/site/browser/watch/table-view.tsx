/** The centre of the animation's ring of servers (the "table"): shows the committed writes, or the tree that clients share. */
import type { Layout } from '../../animation/layout.js'
import { lostWrites } from '../../animation/lost-writes.js'
import type { Picture, Znode } from '../../animation/picture.js'

interface TableProps {
  readonly picture: Picture
  readonly layout: Layout
}

/** In pixels: the height of a line of text, and the side of a write's box. */
const line = 19
const block = 20

export function TableView({
  picture: { tree, hidesData, committed, servers },
  layout: { table },
}: TableProps) {
  return (
    <g class="table" transform={`translate(${table.x} ${table.y})`}>
      <ellipse rx={table.width / 2} ry={table.height / 2} />
      {hidesData ? null : tree !== undefined ? (
        <Tree tree={tree} />
      ) : (
        <Committed writes={committed} lost={lostWrites({ committed, servers })} />
      )}
    </g>
  )
}

interface CommittedProps {
  readonly writes: readonly string[]
  readonly lost: readonly string[]
}

/** A write that no server has any more is crossed out. */
function Committed({ writes, lost }: CommittedProps) {
  const shown = writes.slice(-6)
  const isLost = (write: string): boolean => lost.includes(write)
  const title = lost.length === 0 ? 'committed' : `committed; lost: ${lost.join(', ')}`
  return (
    <>
      <text class="title" y="-14">
        {writes.length === 0 ? 'no commits yet' : title}
      </text>
      {shown.map((write, at) => (
        <g
          class={`entry on-disk ${isLost(write) ? 'is-lost' : 'is-applied'}`}
          key={write}
          transform={`translate(${(at - shown.length / 2) * (block + 3)} -4)`}
        >
          <rect width={block} height={block} rx="3" />
          <text x={block / 2} y={block / 2} dy="0.35em">
            {write}
          </text>
          {isLost(write) && <path d={`M${block + 3} -3l${-block - 6} ${block + 6}`} />}
        </g>
      ))}
    </>
  )
}

function Tree({ tree }: { readonly tree: readonly Znode[] }) {
  // An ACL takes a line of its own.
  const each = tree.some(({ acl }) => acl !== undefined) ? 2 : 1
  const top = (-tree.length * each * line) / 2
  return (
    <>
      <text class="title" y={top} dy="0.35em">
        {tree.length === 0 ? 'no znodes' : 'znodes'}
      </text>
      {tree.map(({ path, data, version, owner, acl }, at) => (
        <text class="znode" key={path} y={top + (at * each + 1) * line} dy="0.35em">
          <tspan class="path">{path}</tspan>
          {data === '' ? '' : ` = ${data}`}
          <tspan class="more">
            {owner !== null ? ` of session ${owner}` : version === undefined ? '' : ` v${version}`}
          </tspan>
          {acl !== undefined && (
            <tspan class="more" x={0} dy={line * 0.8}>
              {acl}
            </tspan>
          )}
        </text>
      ))}
    </>
  )
}
