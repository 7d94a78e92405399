/** What captions of elections say, and what their pictures must show then. */
import { logNames, isLooking, canClientsWrite, each, type CaptionCheck, type Scenery } from './scenery.js'

/** Votes that are given, or have led to this leader. */
const hasQuorumOfVotes = ({ voters }: Scenery, leader: string): boolean =>
  voters.filter(
    ({ name, role, vote, ...server }) =>
      vote === leader || server.leader === Number(leader) - 1 || (role === 'leading' && name === leader),
  ).length *
    2 >
  voters.length
export const electionSayings: readonly CaptionCheck[] = [
  [
    /^The servers elect a leader\. Clients can’t write until it has a quorum/,
    ({ picture }) => !canClientsWrite(picture),
  ],
  [
    /^Server (\d) starts\. It knows of no leader, so it votes for itself/,
    ({ server }, name) => server(name!).vote === name,
  ],
  [
    /^Server (\d) votes for server (\d) too/,
    ({ server }, name, vote) => [vote, null].includes(server(name!).vote),
  ],
  [/^Server (\d) votes for itself too/, ({ server }, name) => [name, null].includes(server(name!).vote)],
  [
    /^Server (\d) receives a vote for server (\d), and keeps its own/,
    ({ server }, name, vote) => server(name!).vote !== vote,
  ],
  [/^Server (\d) now votes for server (\d) as well/, ({ server }, name, vote) => server(name!).vote === vote],
  [/^Server (\d) has received nothing new/, isLooking],
  [
    /^Servers (.*) start\. They know of no leader, so each votes for itself/,
    (scenery, names) => each(scenery, names!, ({ name, vote }) => vote === name),
  ],
  [
    /all vote for server (\d): it has the largest number( of those that can vote)?\./,
    ({ picture: { servers } }, name, among) =>
      (among === undefined) === (servers.at(-1)!.name === name) &&
      servers.every(({ role, vote, isSilent }) => role !== 'looking' || isSilent === true || vote === name) &&
      name === servers.findLast(({ role, isSilent }) => role === 'looking' && isSilent !== true)!.name,
  ],
  [
    /all vote for server (\d): it (has later writes|knows a later epoch)/,
    ({ server, picture: { servers } }, name, why) =>
      servers
        .filter(({ role }) => role === 'looking')
        .every(
          ({ vote, epoch, log }) =>
            vote === name &&
            (why === 'has later writes'
              ? log.length <= server(name).log.length
              : epoch <= server(name).epoch),
        ),
  ],
  [
    /^Servers (.*) vote for server (\d)\. They are no majority/,
    (scenery, names, vote) =>
      !canClientsWrite(scenery.picture) && each(scenery, names!, (server) => server.vote === vote),
  ],
  [
    /^More than half of the servers have voted for server (\d)\. It becomes the leader, and servers? (.*) follows? it/,
    (scenery, leader, names) =>
      hasQuorumOfVotes(scenery, leader!) &&
      scenery.server(leader!).role === 'leading' &&
      each(scenery, names!, (server) => server.leader === Number(leader) - 1),
  ],
  [
    /^Servers (.*) elect server (\d)(?:, which opens epoch (\d)|\. Epoch (\d) begins, and clients can write)/,
    (scenery, names, leader, opened, begun) =>
      scenery.server(leader!).role === 'leading' &&
      each(
        scenery,
        names!,
        ({ name, ...server }) => name === leader || server.leader === Number(leader) - 1,
      ) &&
      (begun === undefined
        ? scenery.server(leader!).promised === Number(opened)
        : scenery.server(leader!).isServing && scenery.server(leader!).epoch === Number(begun)),
  ],
  [
    /^Servers? (.*) follows? server (\d)(, and ha(?:s|ve) the same data now)?\.$/,
    (scenery, names, leader, same) =>
      each(
        scenery,
        names!,
        (server) =>
          server.leader === Number(leader) - 1 &&
          (same === undefined || logNames(server) === logNames(scenery.server(leader!))),
      ),
  ],
  [
    /^The others report their leader\. So servers? (.*) follows? server (\d), too/,
    (scenery, names, leader) => each(scenery, names!, (server) => server.leader === Number(leader) - 1),
  ],
  [
    /^More than half of the servers have voted for server (\d), .*: server (\d) becomes the leader/,
    (scenery, vote, name) =>
      hasQuorumOfVotes(scenery, vote!) && vote === name && scenery.server(name!).role === 'leading',
  ],
  [
    /^More than half of the servers have voted for server (\d), .*: server (\d) follows it/,
    (scenery, vote, name) =>
      hasQuorumOfVotes(scenery, vote!) && scenery.server(name!).leader === Number(vote) - 1,
  ],
  [
    /^Server (\d) already has a leader/,
    ({ server }, name) => ['following', 'observing'].includes(server(name!).role),
  ],
  [/^Server (\d) learns from a quorum that it leads/, ({ server }, name) => server(name!).role === 'leading'],
  [/^Server (\d) (?:can't reach|loses) its leader,.* looks for one again/, isLooking],
  [/^Server (\d) has no quorum of followers, and looks/, isLooking],
  [
    /^A quorum has accepted the new epoch, and server (\d) names it/,
    ({ server }, name) => server(name!).role !== 'looking',
  ],
  [
    /^Server \d votes in a later round\. Server (\d) joins it/,
    ({ server }, name) => server(name!).vote === name,
  ],
  [
    /^Servers? (.*) asks? the others who leads/,
    (scenery, names) => each(scenery, names!, ({ role, isServing }) => role === 'looking' || !isServing),
  ],
  [/^(?:Server|Observer) (\d) starts\.$/, isLooking],
  [/^(?:Server|Observer) (\d) takes a notification/, ({ server }, name) => server(name!).role !== 'down'],
  [
    /^The epoch of server (\d) is established/,
    (scenery, name) => scenery.server(name!).role === 'leading' && hasQuorumOfVotes(scenery, name!),
  ],
  // Pictures show no versions, but the mix is chosen before anything happens.
  [
    /^Server 1 is (?:old|new), /,
    ({ picture }) => picture.servers.every(({ role }) => ['down', 'looking'].includes(role)),
  ],
  [/^Server (\d) already leads/, ({ server }, name) => server(name!).role === 'leading'],
  [
    /^Server (\d) starts\. It is an observer/,
    ({ server }, name) => server(name!).role === 'looking' && server(name!).vote === null,
  ],
  [
    /^Server (\d) is an observer, and asks server (\d)/,
    ({ server }, name) => ['looking', 'observing'].includes(server(name!).role),
  ],
  [
    /^Server (\d) says that server (\d) leads/,
    ({ server }, name, leader) => name === leader || server(name!).leader === Number(leader) - 1,
  ],
  [
    /^Server (\d) learns from a quorum that server (\d) leads/,
    ({ server }, name, leader) => server(name!).leader === Number(leader) - 1,
  ],
]
