/** Renders the landing page: an introduction, an entry link ("door") for each audience, the animations, and the contents. */
import { escapeMarkup } from '../base/text/escape-markup.js'
import type { SpecIndex } from '../base/rules/spec-index.js'
import { mainSubsystems } from './drawn-machines.js'
import type { PageContent } from './page-frame.js'
import { programPages, sitePages } from './site-pages.js'

/** The second one starts the animation on the page itself. */
const doors: readonly (readonly [who: string, address: string])[] = [
  ['Start with the concepts', 'concepts.html'],
  ['Explain it to me', '#chapter=election'],
  ['Run a diagram', 'run.html'],
  ['Show me the diagrams', 'diagrams.html'],
  ['I know Raft', 'how-servers-agree.html#if-you-know-raft'],
  ['I run ZooKeeper', 'deviations.html'],
]

type Card = readonly [title: string, address: string, about: string]

const uses: readonly Card[] = [
  ['Read the rules', 'spec.html', 'Each has an id, and links to its state machine, code and tests.'],
  [
    'Change the protocol',
    'changing-the-protocol.html',
    'The model checker tries your idea, and shows the shortest way to break it.',
  ],
  [
    'Test a server',
    'testing-a-server.html',
    'Conformance suites name the rules that an implementation violates.',
  ],
  [
    'How ZooKeeper lost data',
    'deviations.html#how-zookeeper-lost-data',
    'Its worst bugs, with animations and advice for operators.',
  ],
]

const cards = (all: readonly Card[]): string =>
  `<div class="cards">${all.map(([title, address, about]) => `<a href="${address}"><b>${escapeMarkup(title)}</b> ${escapeMarkup(about)}</a>`).join('\n')}</div>`

/** @param abstracts a description of each page of rules @param diagrams the machines with drawings @param full diagram the server's, as HTML */
export function homePage(
  { rules }: SpecIndex,
  abstracts: ReadonlyMap<string, string>,
  diagrams: readonly string[],
  fullDiagram: string,
): PageContent {
  const machines = mainSubsystems.map((subsystem): Card => {
    const { name, title } = sitePages.find((page) => page.subsystem === subsystem)!
    return [title, name, abstracts.get(name)!]
  })
  return {
    title: 'How ZooKeeper works',
    name: 'index.html',
    about:
      'Watch servers elect a leader, commit a write and survive a crash. Every step is decided by a specification of Apache ZooKeeper that runs in this page.',
    scripts: ['watch.js'],
    main: `<div class="welcome">
<h1>How ZooKeeper works</h1>
<p>Apache ZooKeeper is a small, replicated store for locks, leaders and configuration.
<b>zoospec is its executable specification</b>: ${rules.length} rules, state machines that run them, and a server that follows them.</p>
<nav class="doors" aria-label="Ways in">
${doors.map(([who, address]) => `<a href="${address}">${who}</a>`).join('\n')}
</nav>
</div>
<div id="watch" data-diagrams="${diagrams.join(' ')}"><noscript><div class="still" tabindex="0"><img src="preview.png" alt="A still of the animation: servers with their leader, their logs, and messages between them"></div><p>The animation needs JavaScript to play.</p></noscript></div>
<h2 id="uses">What you can do with zoospec</h2>
${cards(uses)}
<h2 id="getting-started">Getting started</h2>
<p>In a clone of zoospec, with Node.js 26 or newer, install it and start a server on 127.0.0.1:2181:</p>
<pre tabindex="0"><code>npm ci &amp;&amp; npm start</code></pre>
<h2 id="diagrams">Five state machines</h2>
<p>A server consists of five state machines around <a href="tree.html">the tree</a>. Each has a page with its diagrams and rules, and <a href="diagrams.html">Diagrams</a> shows them together.</p>
${cards(machines)}
<div class="drawings">${fullDiagram}</div>
<h2 id="try-it">Try it</h2>
${cards(programPages.map(({ name, title, about }) => [title, `${name}.html`, about]))}
`,
  }
}
