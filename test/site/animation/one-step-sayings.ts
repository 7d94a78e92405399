/** What captions of the steps say that only the checker's models have, and what their pictures must show then. */
import { each, leaderOf, onDisk, type CaptionCheck } from './scenery.js'

export const oneStepSayings: readonly CaptionCheck[] = [
  [/^Server (\d) starts, and looks for a leader/, ({ server }, name) => server(name!).role === 'looking'],
  [
    /^Servers? (.*) elects? server (\d)\.$/,
    (scenery, names, leader) =>
      scenery.server(leader!).role === 'leading' &&
      each(scenery, names!, ({ name, ...server }) => name === leader || server.leader === Number(leader) - 1),
  ],
  [
    /^(?:Server|Observer) (\d) learns that server (\d) leads/,
    ({ server }, name, leader) => server(name!).leader === Number(leader) - 1,
  ],
  [
    /^Server (\d) leads, and the other members follow it/,
    ({ server }, leader) =>
      server(leader!)
        .members!.split(' ')
        .every((name) =>
          name === leader ? server(name).role === 'leading' : server(name).leader === Number(leader) - 1,
        ),
  ],
  [
    /^Server (\d) leads, and all others follow it/,
    ({ server, picture: { servers } }, leader) =>
      server(leader!).role === 'leading' &&
      servers.every(
        ({ name, role, ...other }) =>
          name === leader || role === 'down' || other.leader === Number(leader) - 1,
      ),
  ],
  [
    /^Server (\d) receives (?:write|reconfig) (\d+), which it has on disk/,
    ({ server }, name, write) => onDisk(server(name!), write!),
  ],
  [
    /^Server (\d) (?:acknowledges|receives) (?:write|reconfig) (\d+), (?:and acknowledges it, )?but its disk lacks it/,
    ({ server }, name, write) => !onDisk(server(name!), write!),
  ],
  [
    /^Server (\d) writes to its log again/,
    ({ server }, name) => server(name!).log.every(({ isOnDisk }) => isOnDisk),
  ],
  [
    /^Server (\d) lacks write (\d), and its leader doesn't send it/,
    ({ server, picture }, name, write) =>
      !onDisk(server(name!), write!) &&
      leaderOf(picture, server(name!)).log.some((entry) => entry.write === write),
  ],
  [
    /^Server (\d) (?:has written to its disk, which|begins to write to its log, but its disk) still lacks write (\d)/,
    ({ server }, name, write) => !onDisk(server(name!), write!),
  ],
  [
    /^Server (\d) must remove write (\d) from its log, (?:and gets it again|though its leader has it)/,
    ({ server, picture }, name, write) =>
      onDisk(server(name!), write!) &&
      leaderOf(picture, server(name!)).log.some((entry) => entry.write === write),
  ],
  [/^A client asks server (\d) for a change of the members/, ({ server }, name) => server(name!).isServing],
  [
    /^Server (\d) uses the new list of members: it counts only votes of servers? ([\d, ]+)/,
    ({ server }, name, members) => server(name!).members === members!.match(/\d/g)!.join(' '),
  ],
  [
    /^Server (\d) replaces its data by a backup \(write (\d)\)/,
    ({ server }, name, write) => server(name!).log.some((entry) => entry.write === write),
  ],
  [
    /^Server (\d) can't write to its log/,
    ({ server }, name) => server(name!).log.some(({ isOnDisk }) => !isOnDisk),
  ],
  [
    /^The servers begin with what earlier leaders have left/,
    ({ picture: { servers } }) => servers.some(({ log }) => log.length > 0),
  ],
  [
    /^Server (\d) learns that the new list of members is committed/,
    ({ server }, name) => server(name!).members !== undefined,
  ],
  [/^The leader commits (?:write|reconfig) (\d)/, ({ picture }, write) => picture.committed.includes(write!)],
  // What a server does not do is in no picture.
  [/^Server \d writes nothing new/, () => true],
]
