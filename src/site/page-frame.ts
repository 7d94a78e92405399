/** The frame of every page: header, navigation and search. */
import { escapeMarkup } from '../base/text/escape-markup.js'
import { sidebar } from './sidebar.js'

export interface PageContent {
  readonly title: string
  /** The page's own file name, marked in the navigation. */
  readonly name: string
  /** One or two sentences, for search engines and for previews of a link. */
  readonly about: string
  readonly main: string
  /** Drawings and their width in pixels. They stand beside the content where both fit, and otherwise below it. */
  readonly aside?: { readonly html: string; readonly width: number } | undefined
  /** The links to its sections, as HTML. */
  readonly outline?: string
  readonly scripts?: readonly string[]
}

/** Pixels that the text needs beside drawings, with the sidebar, all margins and scroll bars. */
const narrowestText = 730

/** @param address the published site's address, with a slash at its end; undefined if it isn't known */
export function pageFrame(
  { title, name, about, main, aside, outline = '', scripts = [] }: PageContent,
  address: string | undefined,
): string {
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeMarkup(title)} · zoospec</title>
<link rel="stylesheet" href="site.css">${aside === undefined ? '' : `\n<link rel="stylesheet" href="beside.css" media="screen and (min-width: ${aside.width + narrowestText}px)">`}
<link rel="icon" href="icon.svg" type="image/svg+xml">
<meta name="description" content="${escapeMarkup(about)}">
<meta property="og:title" content="${escapeMarkup(title)}">
<meta property="og:description" content="${escapeMarkup(about)}">
<meta property="og:type" content="website">
<meta property="og:image" content="${escapeMarkup(`${address ?? ''}preview.png`)}">
<meta name="twitter:card" content="summary_large_image">${
    address === undefined
      ? ''
      : `\n<link rel="canonical" href="${escapeMarkup(address + (name === 'index.html' ? '' : name))}">`
  }
${['pages.js', ...scripts].map((script) => `<script type="module" src="${script}"></script>`).join('\n')}
</head>
<body>
<script>if (location.protocol === 'file:') document.write('<p class="remark">These pages need a server. Run <code>npx zoospec explore</code>, or any web server in this directory.</p>')</script>
<a class="skip" href="#main">Skip to content</a>
<header>
<button popovertarget="sidebar">Menu</button>
<a class="home" href="index.html">zoospec</a>
<form class="search" role="search"><input type="search" aria-label="Search all pages" placeholder="Search" autocomplete="off"><div class="found" role="listbox" aria-label="Hits" hidden></div></form>
<nav aria-label="Main pages"><a href="concepts.html">Concepts</a><a href="diagrams.html">Diagrams</a><a href="spec.html">Rules</a><a href="api/index.html">API</a></nav>
</header>
${sidebar(name, outline)}
${aside === undefined ? '<div class="page">' : `<div class="page beside" style="--drawings: ${aside.width}px">`}
<main id="main" tabindex="-1">
${main}</main>
${aside === undefined ? '' : `<aside id="machines" aria-label="State machines" tabindex="0">${aside.html}</aside>`}
</div>
</body>
</html>
`
}
