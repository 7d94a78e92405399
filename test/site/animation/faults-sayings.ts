/** What captions of faults say, and what their pictures must show then. */
import { isLooking, each, type CaptionCheck } from './scenery.js'

export const faultsSayings: readonly CaptionCheck[] = [
  [
    /^Server (\d) loses its network/,
    ({ server, picture: { servers } }, name) =>
      server(name!).isSilent === true &&
      servers.every(({ leader, countdown: timeout }) => leader !== Number(name) - 1 || timeout !== undefined),
  ],
  [
    /^Servers (.*) have heard nothing of their leader/,
    (scenery, names) => each(scenery, names!, ({ role }) => role === 'looking'),
  ],
  [/^Server (\d) crashes/, ({ server }, name) => server(name!).role === 'down'],
  [/^Servers (.*) crash\./, (scenery, names) => each(scenery, names!, ({ role }) => role === 'down')],
  [/^Server (\d) (?:has lost|has no quorum|hears nothing|leaves)/, isLooking],
  [
    /^Servers (.*) have lost the connection to their leader/,
    (scenery, names) => each(scenery, names!, ({ role }) => role === 'looking'),
  ],
  [
    /^Server (\d) can(.*) reach servers (.*) (?:any more|again)/,
    ({ picture }, name, not, others) =>
      others!.match(/\d/g)!.every(
        (other) =>
          picture.cut.some(
            (pair) =>
              pair.join() ===
              [name!, other]
                .map((sid) => Number(sid) - 1)
                .sort()
                .join(),
          ) ===
          (not !== ''),
      ),
  ],
  [
    /^The leader has lost the connection to server (\d)/,
    ({ picture }) => picture.servers.some(({ role }) => role === 'leading'),
  ],
  [
    /^Servers (\d) and (\d) can't reach/,
    ({ picture }, a, b) => picture.cut.some((each) => each.join() === `${Number(a) - 1},${Number(b) - 1}`),
  ],
  [
    /^Servers (\d) and (\d) reach/,
    ({ picture }, a, b) => !picture.cut.some((each) => each.join() === `${Number(a) - 1},${Number(b) - 1}`),
  ],
]
