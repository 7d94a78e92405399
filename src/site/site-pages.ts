/** The pages of the site in reading order, with their sources. */
import { builtInRecipes } from '../check/models/recipes/built-in-recipes.js'
import { capitalize } from '../base/text/capitalize.js'

export interface SitePage {
  /** The file of the site. */
  readonly name: string
  /** Its name in the navigation. */
  readonly title: string
  /** Markdown, relative to the checkout. */
  readonly source: string
  /** Its kind, by which the search ranks it. `sidebar.ts` has its place in the navigation. */
  readonly group: 'basics' | 'rules' | 'guides' | 'advanced' | 'diagrams' | 'reference'
  /** The subsystem in `src/diagram/machines.ts` whose machines are shown beside the page. */
  readonly subsystem?: string
}

const subsystems = [
  'tree',
  'acl',
  'authentication',
  'session',
  'watcher',
  'wire',
  'tls',
  'service',
  'files',
  'quorum',
  'election',
  'broadcast',
  'ensemble',
  'answers',
  'reconfiguration',
  'restoration',
  'history',
  'proof',
  'client',
]

/** Folders in `spec/recipes`. Several models can share one. */
export const recipes = [...new Set(builtInRecipes.map(({ machine }) => machine))]

/** A guide has a page name of its own where a page of rules has its name. */
const guides: readonly (readonly [name: string, title: string, page?: string])[] = [
  ['README', 'All guides', 'guides'],
  ['concepts', 'Concepts'],
  ['shell', 'The shell'],
  ['how-servers-agree', 'How servers agree'],
  ['zab-on-one-sheet', 'Zab on one sheet'],
  ['running', 'Run a server'],
  ['configuration', 'Configure a server'],
  ['backup', 'Back up and recover'],
  ['upgrading', 'Upgrade'],
  ['changing-members', 'Change members'],
  ['client', 'Use the client', 'using-the-client'],
  ['writing-a-client', 'Write a client'],
  ['writing-a-server', 'Write a server'],
  ['changing-the-protocol', 'Change the protocol'],
  ['more-changes', 'Other kinds of change'],
  ['importing', 'Import modules'],
  ['check', 'Check'],
  ['prove', 'Prove'],
  ['testing-a-server', 'Test a server'],
  ['conform', 'The conformance suites'],
  ['testing-a-client', 'Test a client'],
  ['simulation', 'Simulate'],
  ['architecture', 'Architecture and tests'],
  ['deviations', 'Where Apache deviates'],
  ['known-bugs', 'Known bugs'],
  ['client-libraries', 'Client libraries'],
]

/** Folders of `src` whose READMEs have the details behind a guide. */
const internals: readonly (readonly [folder: string, title: string])[] = [
  ['check', 'Inside the checker'],
  ['conform', 'Inside the conformance suites'],
  ['postmortem', 'Inside the post-mortem'],
  ['server', 'Inside the server'],
  ['simulate', 'Inside the simulation'],
]

const advanced = /^(writing|testing|check|prove|sim|arch|changing-the|more|conform|dev|known|client-)/

/** Basics assume no knowledge of ZooKeeper. Guides for implementers and for the checker mention most topics, but introduce none. */
function guideGroup(name: string): SitePage['group'] {
  if (['concepts', 'how-servers-agree'].includes(name)) return 'basics'
  return advanced.test(name) ? 'advanced' : 'guides'
}

const folderTitle = (name: string): string =>
  ['acl', 'tls'].includes(name) ? name.toUpperCase() : capitalize(name)

export const sitePages: readonly SitePage[] = [
  ...subsystems.map((name): SitePage => ({
    name: `${name}.html`,
    title: folderTitle(name),
    source: `spec/${name}/README.md`,
    group: 'rules',
    subsystem: name,
  })),
  { name: 'recipes.html', title: 'Recipes', source: 'spec/recipes/README.md', group: 'rules' },
  ...recipes.map((name): SitePage => ({
    name: `${name}.html`,
    title: folderTitle(name),
    source: `spec/recipes/${name}/README.md`,
    group: 'rules',
    subsystem: name,
  })),
  { name: 'bytes.html', title: 'Bytes', source: 'spec/wire/bytes.md', group: 'reference' },
  { name: 'file-bytes.html', title: 'Bytes of files', source: 'spec/files/bytes.md', group: 'reference' },
  { name: 'packets.html', title: 'Packets', source: 'docs/machines/ensemble.md', group: 'reference' },
  { name: 'variants.html', title: 'Variants', source: 'spec/variants/README.md', group: 'advanced' },
  ...guides.map(([name, title, page = name]): SitePage => ({
    name: `${page}.html`,
    title,
    source: `docs/${name}.md`,
    group: guideGroup(name),
  })),
  { name: 'log-messages.html', title: 'Log messages', source: 'docs/data/log-messages.md', group: 'guides' },
  ...internals.map(([folder, title]): SitePage => ({
    name: `inside-${folder}.html`,
    title,
    source: `src/${folder}/README.md`,
    group: 'reference',
  })),
  { name: 'commands.html', title: 'Commands', source: 'docs/commands.md', group: 'reference' },
  { name: 'traceability.html', title: 'Checklist', source: 'dist/traceability.md', group: 'reference' },
  { name: 'diagrams.html', title: 'Diagrams', source: 'docs/diagrams.md', group: 'diagrams' },
  { name: 'spec.html', title: 'How to read', source: 'spec/README.md', group: 'rules' },
]

/** An interactive page. Its script has the same name. */
interface ProgramPage {
  readonly name: string
  readonly title: string
  readonly about: string
}

export const programPages: readonly ProgramPage[] = [
  {
    name: 'run',
    title: 'Run a diagram',
    about: 'Click through a state machine: expire a session, lose a watch, or be refused by an ACL.',
  },
  {
    name: 'explorer',
    title: 'Explore',
    about: 'All values of an ensemble, all allowed steps, and the model checker.',
  },
]

/** The explorer's other tabs. */
export const explorerTabs: readonly ProgramPage[] = [
  {
    name: 'play-election',
    title: 'Play an election',
    about: 'Give each server its data, and see which one wins.',
  },
  {
    name: 'lose-a-write',
    title: 'Can you lose a write?',
    about: 'Switch on an old bug, and the model checker finds the shortest way to lose data.',
  },
  {
    name: 'play-trace',
    title: 'Play a trace',
    about: 'A server’s recorded events, checked against the rules.',
  },
]

/** Each tab keeps its own state behind the `#`. */
export const tabAddress = (name: string): string => `explorer.html?tab=${name}`

/** The interactive pages and tabs, for links and for the search. */
export const programLinks = [
  ...programPages.map((page) => ({ ...page, address: `${page.name}.html` })),
  ...explorerTabs.map((tab) => ({ ...tab, address: tabAddress(tab.name) })),
]
