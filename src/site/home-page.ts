/** The site's first page: the films, a door for each kind of reader, the posters, and links to the guides and rules. */
import { escape } from '../diagram/svg.js'
import type { SpecIndex } from '../base/rules/spec-index.js'
import type { Framed } from './page-frame.js'
import { programPages, sitePages } from './site-pages.js'

/** The ways in, each for a kind of reader. The first one starts the film on the page itself. */
const doors: readonly (readonly [who: string, address: string])[] = [
  ['Explain it to me', '#chapter=election'],
  ['Show me the diagrams', 'diagrams.html'],
  ['I know Raft', 'if-you-know-raft.html'],
  ['I run ZooKeeper', 'if-you-run-zookeeper.html'],
]

/** Reading orders, each for a task. */
const orders: readonly (readonly [who: string, guide: string, pages: readonly string[]])[] = [
  ['Write a client', 'writing-a-client.html', ['wire', 'session', 'tree', 'watcher', 'acl']],
  [
    'Write a server',
    'writing-a-server.html',
    ['tree', 'acl', 'session', 'watcher', 'wire', 'service', 'election', 'broadcast'],
  ],
  [
    'Change the protocol',
    'changing-the-protocol.html',
    ['quorum', 'election', 'broadcast', 'ensemble', 'variants', 'known-bugs'],
  ],
]

/** @param abstracts a description of each subsystem @param diagrams the machines with drawings @param posters HTML */
export function homePage(
  { rules }: SpecIndex,
  abstracts: ReadonlyMap<string, string>,
  diagrams: readonly string[],
  posters: readonly string[],
): Framed {
  const counts = sitePages
    .filter(({ subsystem }) => subsystem !== undefined)
    .map(({ name, title, subsystem }) => {
      const count = rules.filter((rule) => rule.subsystem === subsystem).length
      return `<li><a href="${name}">${title}</a>: ${escape(abstracts.get(title)!)} <span class="count">${count} rules</span></li>`
    })
  return {
    title: 'How ZooKeeper works',
    name: 'index.html',
    about:
      'Watch servers elect a leader, commit a write and survive a crash. Every step is decided by a specification of Apache ZooKeeper that runs in this page.',
    scripts: ['watch.js'],
    main: `<div class="welcome">
<h1>How ZooKeeper works</h1>
<nav class="doors" aria-label="Ways in">
${doors.map(([who, address]) => `<a href="${address}">${who}</a>`).join('\n')}
</nav>
<p>ZooKeeper is a small, replicated store in which distributed systems keep locks, leaders and configuration.</p>
</div>
<div id="watch" data-diagrams="${diagrams.join(' ')}"><noscript><div class="still" tabindex="0"><img src="preview.png" alt="A still of the film: servers with their leader, their logs, and messages between them"></div><p>The film needs JavaScript to play.</p></noscript></div>
<h2 id="diagrams">Diagrams</h2>
<p>A server consists of five state machines: election, broadcast, session, watcher and ACL. These pictures are generated from the machines that run the film.
<a href="diagrams.html">All diagrams</a> adds the other machines, and those of the implementation.</p>
<div class="drawings">${posters.join('\n')}</div>
<h2>Next</h2>
<ul>
<li><a href="how-servers-agree.html">How servers agree</a>: elections and writes, on one page.</li>
<li><a href="lost-writes.html">How ZooKeeper lost data</a>: its worst bugs, each as a film.</li>
${programPages.map(({ name, title, about }) => `<li><a href="${name}.html">${title}</a>${title.endsWith('?') ? '' : ':'} ${escape(about)}</li>`).join('\n')}
${orders
  .map(
    ([who, guide, pages]) =>
      `<li><a href="${guide}">${who}</a>: a guide through ${pages.map((page) => `<a href="${page}.html">${page}</a>`).join(', ')}.</li>`,
  )
  .join('\n')}
</ul>
<h2>The rules</h2>
<p>zoospec is an exact specification of Apache ZooKeeper that runs: ${rules.length} rules. Each has an id, a state machine, and tests that compare servers with it.
<a href="spec.html">How to read them</a></p>
<ol class="subsystems">${counts.join('\n')}</ol>
<h2>Use it in a program</h2>
<p><a href="importing.html">Importing</a> lists the modules, and <a href="api/index.html">the API</a> documents their exports.</p>
`,
  }
}
